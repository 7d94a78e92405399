/** The report's section for `zoospec conform --variant`: how many cases have exercised the user's protocol change, and what is untested. */
import type { Variant } from '../../../../spec/variants/variant.js'
import { numbered } from '../../../base/text/format-numbers.js'
import { type Case, hasCommand } from '../case.js'
import type { Result } from '../result.js'

export interface VariantSummary {
  readonly id: string
  readonly title: string
  /** The number of executed cases in which the variant differs from the spec. */
  readonly changedCases: number
  /** The number of executed cases whose expected answers are written out, and so are the spec's. */
  readonly fixedCases: number
  /** The variant's new requests, which have no wire format. */
  readonly notSent: readonly string[]
}

const hasFixedAnswers = (each: Case): boolean =>
  each.kind === 'bytes' ||
  each.kind === 'files' ||
  hasCommand(each, 'racing', 'refilling', 'replacing', 'readingSlowly')

export function summarizeVariant(
  { id, title, requests = {} }: Variant,
  results: readonly Result[],
): VariantSummary {
  const executed = results.filter(({ outcome }) => outcome !== 'skipped')
  return {
    id,
    title,
    changedCases: executed.filter((each) => each.differsFromSpec).length,
    fixedCases: executed.filter((each) => hasFixedAnswers(each.case)).length,
    notSent: Object.keys(requests),
  }
}

/** An unchanged server would have passed too. With new requests that is expected, and the report names them. */
export const isUnexercised = ({ changedCases, notSent }: VariantSummary): boolean =>
  changedCases === 0 && notSent.length === 0

/** The lines of a report; none without a variant. */
export function formatVariant(summary: VariantSummary | undefined): readonly string[] {
  if (summary === undefined) return []
  const { id, title, changedCases, fixedCases, notSent } = summary
  const lines = [
    `variant ${id}: ${title}`,
    isUnexercised(summary)
      ? 'not exercised: the variant differs from the spec in no case that was played; write one for --case FILE'
      : `the variant differs from the spec in ${numbered(changedCases, 'case')}`,
  ]
  if (fixedCases > 0)
    lines.push(
      `${numbered(fixedCases, 'case')} of bytes, files or races expected the spec's answers, not the variant's`,
    )
  if (notSent.length > 0)
    lines.push(
      `not sent, ${numbered(notSent.length, 'new request')}: ${notSent.join(', ')} (use zoospec traces --variant)`,
    )
  return lines
}
