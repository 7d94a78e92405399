/** The default output of `zoospec check`, for the author of a change. `format-result.ts` has the details of `--verbose`. */
import { joinWords } from '../../base/text/join-words.js'
import type { Look } from '../../base/text/colors.js'
import { amount } from '../../base/text/format-numbers.js'
import { formatSequence } from '../../diagram/sequence/sequence-text.js'
import { sequenceOf } from '../../diagram/sequence/sequence.js'
import type { CoverageSummary } from '../coverage/coverage.js'
import { formatTransition } from '../coverage/format-transition.js'
import type { CheckResult } from '../engine/check-result.js'
import { type Bounds, keyOfBounds } from '../larger-bounds/raise-bounds.js'
import type { LargerBoundsResult } from '../larger-bounds/reached-bounds.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import { describeRequest, listBounds } from './bounds-in-words.js'
import { formatConclusion, formatHead, formatState, formatSteps } from './format-counterexample.js'
import {
  formatRows,
  paintVerdict,
  type ResultAdditions,
  summaryRows,
  type SummaryRow,
} from './format-result.js'

/** The result for one model. */
export interface ModelRun {
  readonly request: ModelRequest
  readonly result: CheckResult
  readonly additions: ResultAdditions
}

/** The rows of the summary that qualify a violation. */
const limitsOfViolation = ['limit', 'undecided', 'quorums', 'spec', 'skipped', 'elsewhere']
/** The rows that qualify any other verdict. */
const limitsOfPass = [...limitsOfViolation, 'not judged', 'assumed', 'untested', 'try', 'fixed', 'excused']

/** More lifelines than this are illegible. */
const maxLifelines = 9
const maxListedTransitions = 2

export const fitsDiagram = ({ processes }: Counterexample): boolean =>
  processes.length > 0 && processes.length <= maxLifelines

/** The verdict with its bounds, and below it the given rows. */
export function formatBrief(
  { request, result, additions }: ModelRun,
  rows: readonly SummaryRow[],
  look: Look,
): string {
  const { paint } = look
  const place = describeRequest(additions.ahead?.broken?.request ?? request)
  const head = `${paintVerdict(result.verdict, paint)(`${result.verdict}:`)} ${paint.strong(place)}`
  return `${[head, ...formatRows(rows, look)].join('\n')}\n`
}

/** The rows that limit a verdict. They stay visible without `--verbose`. */
export function listWarnings({ request, result, additions }: ModelRun): readonly SummaryRow[] {
  // The advice for an upgrade also rests on the runs that have passed.
  const shown = result.violations.length > 0 && !additions.upgrade ? limitsOfViolation : limitsOfPass
  return summaryRows(request, result, additions).filter(([name]) => shown.includes(name))
}

/** What a run without a violation has explored exhaustively, and what it has only sampled or left out. */
export function listExplored({ request, result, additions }: ModelRun): readonly SummaryRow[] {
  const { ahead, beyond } = additions
  if (!result.exhausted && ahead === undefined)
    return summaryRows(request, result).filter(([name]) => name === 'explored')
  const own = `all ${amount(result.distinct)} states within these bounds`
  if (ahead !== undefined) {
    const rest: SummaryRow = ['not checked', `the rest of the search at larger bounds: ${result.stopped}`]
    return [
      ['exhaustive', `${own}${describeComplete(ahead)}`],
      result.exhausted ? describeSampled(ahead, request.bounds) : rest,
    ]
  }
  const flags = (beyond?.leftOut ?? []).map((name) => `--${name}`)
  const unchecked = `larger bounds${flags.length === 0 ? '' : `, and anything that needs ${joinWords(flags, 'or')}`}`
  return [['exhaustive', own], ...(beyond ? [['not checked', unchecked] as const] : [])]
}

function describeComplete({ small, explored, corners }: LargerBoundsResult): string {
  const complete = [...small, ...explored, ...corners.flatMap((each) => (each.complete ? [each.bounds] : []))]
  const count = new Set(complete.map(keyOfBounds)).size
  if (count === 0) return ''
  // The product prefers an example that combines elections, writes and crashes.
  const sizeOf = ({ epochs = 1, transactions = 1, crashes = 1 }: Bounds) =>
    Number(epochs) * Number(transactions) * Number(crashes)
  const example = joinWords(listBounds(complete.reduce((a, b) => (sizeOf(b) > sizeOf(a) ? b : a))))
  return count === 1 ? `, and with ${example}` : `, and within ${count} others, such as ${example}`
}

function describeSampled({ tried, begun, corners }: LargerBoundsResult, own: Bounds): SummaryRow {
  const sampled = corners.length > 0 ? corners.map(({ bounds }) => bounds) : [...tried, ...begun]
  if (sampled.length === 0) return ['not checked', 'any other bounds']
  const largest = Object.entries(own)
    .map(([name, value]) => [name, Math.max(...sampled.map((each) => Number(each[name]))), value] as const)
    .filter(([, max, value]) => typeof value === 'number' && max > value)
  const limits = listBounds(Object.fromEntries(largest.map(([name, max]) => [name, max])))
  const range = limits.length === 0 ? '' : `, with up to ${joinWords(limits, 'or')}`
  return ['sampled', `larger bounds${range}. A violation there can be missed`]
}

/** Warns of changed transitions that no run has taken. */
export function listUntaken({ transitions }: CoverageSummary): readonly SummaryRow[] {
  const untaken = transitions
    .filter(({ change, taken, differs }) => change && change !== 'gone' && taken === 0 && !differs)
    .map(formatTransition)
  if (untaken.length === 0) return []
  const more = untaken.length - maxListedTransitions
  const rest = more > 0 ? `, and ${more} more changed ${more === 1 ? 'transition' : 'transitions'}` : ''
  return [['never ran', `${untaken.slice(0, maxListedTransitions).join('; ')}${rest}`]]
}

/**
 * The steps of a counterexample, once, and what is wrong after them. Steps that exchange messages are drawn as a sequence diagram.
 * @param variantSteps the steps, from 1, in which the variant differs from the spec
 */
export function formatBriefCounterexample(
  counterexample: Counterexample,
  variantSteps: readonly number[],
  look: Look,
): string {
  const { start, end, opening, loop } = counterexample
  const steps = counterexample.steps.map((step, at) =>
    variantSteps.includes(at + 1) ? { ...step, text: `★ ${step.text}` } : step,
  )
  const isDrawn = fitsDiagram(counterexample) && steps.some(({ messages }) => messages.length > 0)
  const legend = [
    ...(variantSteps.length > 0 ? ['★ the variant differs from the spec in this step'] : []),
    ...(isDrawn && loop !== undefined ? ['↻ this step repeats for ever'] : []),
  ].map(look.paint.faint)
  const titled = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [look.paint.strong(title), ...lines]
  const parts = isDrawn
    ? [
        [drawSteps({ ...counterexample, steps }, variantSteps, look), ...legend],
        titled('the last state', formatState(end ?? {}, look)),
      ]
    : [
        titled('the first state', formatState(start, look)),
        [...formatSteps({ ...counterexample, steps }, opening, look), ...legend],
      ]
  const paragraphs = [...parts, formatConclusion(counterexample, look)].filter(({ length }) => length > 0)
  return `${look.paint.strong(`${formatHead(counterexample)}:`)}\n\n${paragraphs.map((lines) => lines.join('\n')).join('\n\n')}\n`
}

/** Only the variant's steps cite their rules. Messages that are still under way are listed in the last state. */
function drawSteps(counterexample: Counterexample, variantSteps: readonly number[], look: Look): string {
  const steps = counterexample.steps.map((step, at) =>
    variantSteps.includes(at + 1) ? step : { ...step, rules: [] },
  )
  const sequence = sequenceOf({ ...counterexample, steps, violation: null })
  const messages = sequence.messages.filter(({ ends }) => ends !== undefined)
  return formatSequence({ ...sequence, messages }, look).trimEnd()
}
