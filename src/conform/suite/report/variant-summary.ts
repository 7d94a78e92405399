/** The report's section for `--variant`: how many cases have exercised the user's protocol change, and what is untested. */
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
  /** Only in the peer suite, whose `changedCases` are the schedules in which the server has passed a step that the spec would fail. */
  readonly transitions?: readonly ObservedTransition[]
}

/** A transition that the variant changes. */
interface ObservedTransition {
  readonly name: string
  /** The number of schedules in which the server has passed a step that it would fail without this change. */
  readonly observedIn: number
  /** Whether a difference was tolerated, because a real server chooses which proposals it logs together. */
  readonly dependsOnBatches: boolean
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
  const { id, title, transitions } = summary
  return [
    `variant ${id}: ${title}`,
    ...(transitions ? formatSchedules(summary, transitions) : formatCases(summary)),
  ]
}

function formatSchedules(
  { changedCases, fixedCases }: VariantSummary,
  transitions: readonly ObservedTransition[],
): readonly string[] {
  return [
    changedCases === 0
      ? 'not shown: the server has passed no step that the unchanged spec would fail'
      : `in ${numbered(changedCases, 'schedule')}, the server has passed a step that the unchanged spec would fail`,
    ...transitions.map(({ name, observedIn, dependsOnBatches }) => {
      if (observedIn > 0) return `  observed      ${name}, in ${numbered(observedIn, 'schedule')}`
      const why = dependsOnBatches
        ? 'it depends on how the server batches its log'
        : 'no schedule has shown its effect'
      return `  not observed  ${name}: ${why}`
    }),
    ...(fixedCases > 0
      ? [`${numbered(fixedCases, 'hand-written case')} expected the spec, not the variant`]
      : []),
  ]
}

function formatCases(summary: VariantSummary): readonly string[] {
  const { changedCases, fixedCases, notSent } = summary
  const lines = [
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
