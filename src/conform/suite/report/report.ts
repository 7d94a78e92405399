/** The data of a report, whatever its format. */
import type { Result } from '../result.js'
import type { Verdict, Waivers } from '../verdict.js'
import { numbered } from '../../../base/text/format-numbers.js'
import type { Cause } from '../causes.js'

export interface Report {
  /** The server under test as its user named it: an address or a command. */
  readonly subject: string
  /** Properties of the server, for the JSON report. */
  readonly target: Readonly<Record<string, unknown>>
  readonly results: readonly Result[]
  readonly verdict: Verdict
  readonly waivers: Waivers
  readonly seconds: number
}

/**
 * The first line of a report: the mistake that affects most cases.
 * Undefined if no case failed and at least one was played.
 */
export function headlineOf({ subject, results }: Report, causes: readonly Cause[]): string | undefined {
  const [first, ...others] = causes.filter(({ waived }) => waived === undefined)
  if (first !== undefined) {
    const rest = others.length === 0 ? '' : `, ${numbered(others.length, 'other problem')} below`
    return `${subject}: ${first.text} (${first.rule}). ${first.cost} of ${numbered(results.length, 'case')} affected${rest}`
  }
  if (results.some(({ outcome }) => outcome !== 'skipped')) return undefined
  const [why, count] = mostFrequent(results.map((each) => each.why ?? ''))
  return `${subject}: no case was played. ${count} of ${results.length}: ${why}`
}

function mostFrequent(texts: readonly string[]): readonly [string, number] {
  const counts = new Map<string, number>()
  for (const text of texts) counts.set(text, 1 + (counts.get(text) ?? 0))
  return [...counts].reduce((one, other) => (other[1] > one[1] ? other : one), ['', 0])
}
