/** The data of a report, whatever its format. */
import type { Result } from '../result.js'
import { isWorse, type Verdict, type Waivers } from '../verdict.js'
import { numbered } from '../../../base/text/format-numbers.js'
import type { Cause } from '../causes.js'
import type { BehavioursBySuite } from './behaviours.js'
import type { NotTested } from './not-tested.js'
import type { VariantSummary } from './variant-summary.js'

export interface Report {
  /** The server under test as its user named it: an address or a command. */
  readonly subject: string
  /** Properties of the server, for the JSON report. */
  readonly target: Readonly<Record<string, unknown>>
  /** What the suite has detected about the server, for a later run's baseline. */
  readonly behaviours?: BehavioursBySuite | undefined
  /** Present if the expected answers are a variant's. */
  readonly variant?: VariantSummary | undefined
  readonly results: readonly Result[]
  /** `worse than the baseline`: no MUST is newly violated, but a case or a choice has changed for the worse. */
  readonly verdict: Verdict | 'worse than the baseline'
  readonly waivers: Waivers
  readonly seconds: number
  /** The run was interrupted. */
  readonly isPartial?: boolean
  readonly notTested?: NotTested
  /** With a baseline: the number of its cases that this run lacks. */
  readonly absent?: number
}

/** Results that are worse than the baseline without a deviation, by what has changed: a skipped case, another choice or behaviour. */
export function otherChanges(results: readonly Result[]): ReadonlyMap<string, readonly Result[]> {
  const changed = results.filter((each) => isWorse(each) && each.deviation === undefined)
  const texts = new Set(changed.map(({ baseline }) => baseline!.text))
  return new Map([...texts].map((text) => [text, changed.filter(({ baseline }) => baseline!.text === text)]))
}

/**
 * The first line of a report: the mistake that affects most cases.
 * Undefined if nothing counts against the target and at least one case was played.
 */
export function headlineOf({ subject, results }: Report, causes: readonly Cause[]): string | undefined {
  const [first, ...others] = causes.filter(({ isExcused }) => !isExcused)
  if (first !== undefined) {
    const rest = others.length === 0 ? '' : `, ${numbered(others.length, 'other problem')} below`
    return `${subject}: ${first.text} (${first.rule}). ${first.cost} of ${numbered(results.length, 'case')} affected${rest}`
  }
  const [change] = otherChanges(results).keys()
  if (change !== undefined) return `${subject}: ${change}`
  if (results.some(({ outcome }) => outcome !== 'skipped')) return undefined
  if (results.length === 0) return `${subject}: no case was played`
  const [why, count] = mostFrequent(results.map((each) => each.why ?? ''))
  return `${subject}: no case was played. ${count} of ${results.length}: ${why}`
}

function mostFrequent(texts: readonly string[]): readonly [string, number] {
  const counts = new Map<string, number>()
  for (const text of texts) counts.set(text, 1 + (counts.get(text) ?? 0))
  return [...counts].reduce((one, other) => (other[1] > one[1] ? other : one), ['', 0])
}
