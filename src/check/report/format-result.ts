/** Formats the result of a model-checking run for `zoospec check`, as a summary or as JSON. */
import { joinWords } from '../../base/text/join-words.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import type { CheckResult, ClusterEffort } from '../engine/check-result.js'
import type { Verdict } from '../engine/verdict.js'
import { type ExcusedDifference, formatDecisions } from '../coverage/excused.js'
import { explainUnexercised, findUntested } from '../coverage/untested-parts.js'
import { formatRequest } from './format-counterexample.js'
import { formatCovered, formatMissingEvents } from './format-covered.js'
import {
  cornerTable,
  formatAhead,
  formatSmallCorners,
  formatBeyond,
  formatDifference,
  type Hint,
} from '../larger-bounds/format-larger-bounds.js'
import type { LargerBounds } from '../larger-bounds/reached-bounds.js'
import { alignColumns, wrapWords } from '../../base/text/wrap-lines.js'
import { amount, bytes, formatProbability, duration } from '../../base/text/format-numbers.js'
import { formatWithinProof, type ProofComparison } from '../proof/within-proof.js'
import type { UncheckedParts } from '../model/model-options.js'
import { type Exemption, exemptedStates } from '../coverage/exemptions.js'
import type { Look } from '../../base/text/colors.js'
import { flagsBeyond } from '../larger-bounds/raise-bounds.js'
import { formatAdvice, type UpgradeAdvice } from '../upgrade/upgrade-advice.js'

/** The field names are those of `--json`. */
export interface ResultAdditions extends LargerBounds {
  /** The parts of a variant that the model doesn't check. */
  readonly elsewhere?: UncheckedParts
  /** The run without faults, which comes first for a model of one's own. */
  readonly withoutFaults?: Pick<CheckResult, 'verdict' | 'distinct'>
  readonly proof?: ProofComparison
  readonly upgrade?: UpgradeAdvice
  /** Rules that only one of two mixed versions promises. */
  readonly notJudged?: readonly string[]
  /** The invariants of a user's model that may be violated too, because the run has stopped at another one. */
  readonly undecided?: readonly string[]
  /** Why the verdict is `not exercised`. */
  readonly cause?: string
  /** What the model takes for granted. */
  readonly assumes?: string
  /** Models that run the variant's machines too, and were not asked to check it. */
  readonly notRun?: readonly string[]
  /** The first of them that `--model` accepts for the variant. */
  readonly runnable?: string
  /** The model's bounds with `--model`. Present if hints at other bounds work only with that flag. */
  readonly byName?: ModelRequest['bounds']
  /** Models in which no event occurs that the variant handles differently. */
  readonly untested?: readonly string[]
  /** Decisions with the variant's own quorums, and those that majorities still make. */
  readonly halfQuorums?: { readonly own: readonly string[]; readonly usual: readonly string[] }
}

/** A line of the summary. A row without a name continues the one before. The row `corners` is a table of several lines. */
export type SummaryRow = readonly [name: string, value: string]

/** The colour of a verdict. */
export const paintVerdict = (verdict: Verdict, paint: Look['paint']): ((text: string) => string) =>
  verdict === 'holds' ? paint.good : verdict === 'violated' || verdict === 'failed' ? paint.bad : paint.old

/** The summary of `--verbose`, without the counterexamples. */
export function formatResult(
  request: ModelRequest,
  result: CheckResult,
  look: Look,
  additions: ResultAdditions = {},
): string {
  const { paint } = look
  const dye = paintVerdict(result.verdict, paint)
  const repeat = additions.ahead?.repeat
  const isOutside = additions.proof?.verdict === 'leaves' && result.violations.length === 0
  const head = repeat === undefined ? formatRequest(request) : `${request.model} with ${repeat}`
  const rows = summaryRows(request, result, additions)
  const lines = [
    `${dye(`${result.verdict}:`)} ${paint.strong(head)}${isOutside ? paint.old('; it leaves the proof') : ''}`,
    ...formatRows(rows, look),
  ]
  return `${lines.join('\n')}\n`
}

export const formatRows = (rows: readonly SummaryRow[], { width, paint }: Look): readonly string[] =>
  rows.flatMap(([name, value]) =>
    (name === 'corners' ? value.split('\n') : wrapWords(value, width - 15)).map(
      (line, at) => `  ${paint.faint((at === 0 ? name : '').padEnd(11))}  ${line}`,
    ),
  )

/** One line instead of the summary, for a model that has not exercised the variant. */
export function formatUnexercised(
  request: ModelRequest,
  { paint }: Look,
  { cause, exercise, byName, notRun = [] }: ResultAdditions,
): string {
  const advice = exercise ? `; try ${hintFor(request, byName)(exercise.bounds)}` : ''
  const others = notRun.length > 0 ? `; not run: ${notRun.join(', ')}` : ''
  return `${paint.old('not exercised:')} ${paint.strong(request.model)}: ${cause}${advice}${others}`
}

const hintFor =
  ({ model, bounds: own }: ModelRequest, byName: ResultAdditions['byName']): Hint =>
  (bounds) =>
    byName ? `--model ${model} ${flagsBeyond(bounds, byName)}`.trim() : flagsBeyond(bounds, own)

/** The content of the summary, for the terminal and for the report. */
export function summaryRows(
  request: ModelRequest,
  result: CheckResult,
  {
    beyond,
    ahead,
    fixed,
    secondsBeyond,
    exercise,
    tried = [],
    elsewhere,
    halfQuorums,
    assumes,
    cause,
    proof,
    upgrade,
    notJudged = [],
    undecided = [],
    withoutFaults,
    notRun = [],
    runnable,
    byName,
    untested = [],
  }: ResultAdditions = {},
): readonly SummaryRow[] {
  const {
    generated,
    distinct,
    depth,
    seconds,
    reductions,
    collision,
    memoryBytes,
    replaced = [],
    inSpec = [],
  } = result
  // Walks don't know which states they saw before.
  const counted = distinct === 0 ? '' : `, ${amount(distinct)} distinct, depth ${depth}`
  const rate = seconds > 0 ? Math.round(generated / seconds) : generated
  const later = secondsBeyond === undefined ? '' : `; then ${duration(secondsBeyond)} at larger bounds`
  const corners = alignColumns(cornerTable(ahead?.corners ?? [], request)).join('\n')
  // `repeat` has the flags that reproduce a violation at larger bounds. Without one, the result is of the run's own bounds.
  const repeat = ahead?.repeat
  const isOwn = repeat === undefined
  const hint = hintFor(request, byName)
  const waived = [...new Set([...(result.covered.waived ?? []), ...(ahead?.waived ?? [])])]
  const isStuck = result.violations.some(({ violation }) => violation.kind === 'goal')
  const rows: readonly (readonly [name: string, value: string | false | undefined])[] = [
    ['repeat', !isOwn && `add ${repeat} to the command`],
    ['states', `${amount(generated)} generated${counted}`],
    ['time', `${duration(seconds)}, ${amount(rate)} states a second, ${bytes(memoryBytes)}${later}`],
    [
      'explored',
      isOwn ? formatCoverage(result) : `larger bounds, after no violation in ${formatRequest(request)}`,
    ],
    ['proof', proof && formatWithinProof(proof)],
    ['upgrade', upgrade && formatAdvice(upgrade)],
    [
      'not judged',
      notJudged.length > 0 && `${notJudged.join(', ')} across versions, since they don't promise the same`,
    ],
    ['faults', withoutFaults && formatWithoutFaults(withoutFaults)],
    ['cluster', result.cluster && formatEffort(result.cluster)],
    ['assumed', assumes],
    ...(result.covered.sent ?? []).map((line) => ['requests', line] as const),
    ...(beyond === undefined || !isOwn ? [] : formatBeyond(beyond, request.bounds, hint)),
    ['corners', corners !== '' && corners],
    ...(ahead === undefined ? [] : formatSmallCorners(ahead, request.model)),
    ['fixed', fixed],
    ...(ahead === undefined ? [] : formatAhead(ahead, request.bounds, hint)),
    ['variant', isOwn && result.covered.exercised !== undefined && formatExercised(result)],
    ...(isOwn && result.verdict === 'not exercised' ? listReasons(result, cause) : []).map(
      (line) => ['untested', line] as const,
    ),
    ['try', isOwn && exercise !== undefined && formatDifference({ exercise, tried }, request.bounds, hint)],
    ...((isOwn ? formatCovered(result.covered) : undefined) ?? []).map(
      (line, at) => [at === 0 ? 'transitions' : '', line] as const,
    ),
    ['limit', isOwn && isStuck && formatMissingEvents(result.covered)],
    [
      'undecided',
      undecided.length > 0 &&
        `${undecided.join(', ')}: the search stops at a violation, unless you raise --max-violations`,
    ],
    ['quorums', halfQuorums && formatHalfQuorums(halfQuorums)],
    ['spec', inSpec.length > 0 && formatInSpec(inSpec)],
    ['skipped', replaced.length > 0 && `${replaced.join(', ')}: replaced by the variant`],
    [
      'skipped',
      result.verdict === 'found nothing' &&
        'goals in most states: walks check them only where they halt or circle',
    ],
    ['waived', waived.length > 0 && formatWaived(waived)],
    ...(result.covered.excused ?? []).map((each) => ['excused', formatExcused(each)] as const),
    ['elsewhere', elsewhere && formatElsewhere(elsewhere)],
    ['not run', notRun.length > 0 && formatNotRun(notRun, runnable)],
    ['not run', untested.length > 0 && `${untested.join(', ')}: the events of the change never occur there`],
    ['reductions', reductions.length === 0 ? 'none' : reductions.join('; ')],
    ['collisions', `${formatProbability(collision)} (probability that two states were counted as one)`],
  ]
  return rows.filter((row): row is SummaryRow => typeof row[1] === 'string')
}

function formatWithoutFaults({ verdict, distinct }: NonNullable<ResultAdditions['withoutFaults']>): string {
  return verdict === 'violated' || verdict === 'failed'
    ? 'not explored yet: this happens without any'
    : `explored first without: ${verdict}, ${amount(distinct)} states; then with them`
}

const formatWaived = (waived: readonly Exemption[]): string =>
  `the goal is not required where ${waived.map((each) => exemptedStates[each]).join('; nor where ')}`

const formatExcused = (difference: ExcusedDifference): string =>
  `${difference.rule}: ${formatDecisions(difference)}. Example: ${difference.example}`

/** Violations that are no fault of the variant. */
function formatInSpec(inSpec: readonly Counterexample[]): string {
  const rules = inSpec.map(({ violation }) => violation.rule).join(', ')
  return `the unchanged spec does this too: the same steps violate ${rules} without the variant. So the variant isn't to blame, and at these bounds ${rules} can't judge it`
}

function formatEffort({ processes, travelled, bytes: sent, waiting }: ClusterEffort): string {
  const each = travelled === 0 ? '' : `, ${Math.round(sent / travelled)} bytes each`
  return `${processes} processes; ${amount(travelled)} states travelled${each}; ${Math.round(100 * waiting)} % of the time waiting`
}

function listReasons({ covered }: CheckResult, cause = explainUnexercised(covered)): readonly string[] {
  const parts = findUntested(covered)
  return parts.length > 0 ? parts : [cause]
}

/** Whether a variant was put to the test. */
function formatExercised({ covered, exhausted }: CheckResult): string {
  if (covered.exercised) return 'differs from the spec in some of these states'
  return exhausted
    ? 'no state shows a difference from the spec, so the variant was not tested'
    : 'no state explored so far shows a difference from the spec'
}

/** Warns that a variant changes the quorums of only some decisions, so the verdict is about a mixture. */
function formatHalfQuorums({ own, usual }: NonNullable<ResultAdditions['halfQuorums']>): string {
  return `partly changed: the variant has its own quorums for ${joinWords(own)}; majorities still decide ${joinWords(usual)}. The field quorums changes all of them`
}

const formatNotRun = (models: readonly string[], runnable: string | undefined): string =>
  `${models.join(', ')}, which ${models.length === 1 ? 'runs' : 'run'} the changed machines too${runnable ? `: --model ${runnable}` : ''}`

/** What the verdict does not cover. */
function formatElsewhere({ machines, rules, whole }: UncheckedParts): string {
  const left = [
    ...(machines.length === 0 ? [] : [`the change of ${machines.join(', ')}`]),
    ...(rules.length === 0 ? [] : [`the variant's ${rules.join(', ')}`]),
  ].join(' and ')
  return `${left}: ${whole === null ? 'no model runs all of the variant' : `--model ${whole} runs all of the variant`}`
}

function formatCoverage({ verdict, exhausted, violations, bounds, stopped }: CheckResult): string {
  const all = 'every state reachable within the bounds'
  const limits = bounds.length === 0 ? '' : ` (limits: ${bounds.join(', ')})`
  if (verdict === 'violated') {
    const found = violations.length === 1 ? '1 violation' : `${violations.length} different violations`
    return exhausted ? `${all}; ${found}` : `stopped after ${found}${limits}`
  }
  if (verdict === 'found nothing')
    return `${bounds.join(', ')}; states that they missed may violate something`
  if (exhausted) return all
  return stopped === null
    ? `not every reachable state${limits}`
    : `part of the reachable states: ${stopped}${limits}`
}

/** The same as one JSON object, `zoospec-check/1`. */
export function summaryJson(
  request: ModelRequest,
  result: CheckResult,
  additions: ResultAdditions = {},
): string {
  const upgrade = additions.upgrade && { verdict: additions.upgrade.verdict, says: additions.upgrade.says }
  return JSON.stringify({ format: 'zoospec-check/1', request, ...result, ...additions, upgrade })
}
