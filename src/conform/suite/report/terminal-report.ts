/**
 * Formats a conformance report for the terminal. A failed run gets the verdict, what has changed since the baseline, one line for each
 * problem, and the transcripts of the most harmful ones. A run that passes gets a few lines. `--details` adds everything else.
 *
 * A `Cause` groups the cases that fail in the same way. A `Problem` is a main cause with its related ones. A failure is "excused"
 * if the user has waived it, or if the baseline expects it.
 */
import { readSpecEdition } from '../../../base/io/read-rules.js'
import type { Look, Paint } from '../../../base/text/colors.js'
import { duration, numbered } from '../../../base/text/format-numbers.js'
import { alignColumns, cutTo } from '../../../base/text/wrap-lines.js'
import { causesOf } from '../causes.js'
import { hidesEssential } from '../essential-run.js'
import { choicesOf } from '../result.js'
import { unmatchedWaivers, unusedWaivers } from '../verdict.js'
import { formatCounts } from './case-counts.js'
import { formatChanges } from './format-changes.js'
import { formatCoverage, formatSkips } from './format-coverage.js'
import { formatProblem, listed } from './format-problem.js'
import { adviseNextRun, casesInFlight } from './lost-server.js'
import {
  countOutages,
  formatEssential,
  formatOutage,
  formatReason,
  formatVerdict,
  limited,
  namesShown,
  shortenSubject,
} from './phrases.js'
import { countCases, findProblems, type Problem, suitesOf } from './problems.js'
import { exitCodeOf, isThroughClients, otherChanges, type Report } from './report.js'
import {
  buildClassTable,
  buildProblemTable,
  buildSubsystemTable,
  formatKnown,
  type TableRow,
} from './scorecard.js'
import { formatVariant } from './variant-summary.js'

const maxTranscripts = 3
const maxTolerated = 2
const maxUnchecked = 8

/** @param showsDetails whether all problems are shown in full, and what was not tested */
export function formatReport(report: Report, look: Look, showsDetails = false): string {
  const { paint } = look
  const all = findProblems(report.results, report.waivers)
  // With `--class`, a line in the table suffices for a problem of another class.
  const problems = all.filter(
    ({ results }) =>
      showsDetails ||
      results.some((each) => each.isOutsideClass !== true || hidesEssential(each, report.waivers)),
  )
  const reason = formatReason(report, problems)
  const headline = reason === undefined ? [] : [`${paintVerdict(report, paint)}: ${paint.strong(reason)}`]
  const changes = formatChanges(report, showsDetails)
  const blocks = isBrief(report, showsDetails)
    ? [...headline, ...changes, ...formatTolerated(report, all, problems, paint)]
    : [
        headline,
        changes,
        formatTable(buildProblemTable(all, report), paint),
        ...formatTranscripts(report, problems, look, showsDetails),
      ].flatMap((block) => (block.length === 0 ? [] : [...block, '']))
  return blocks.map((line) => `${line}\n`).join('') + formatSummary(report, look, showsDetails)
}

const isBrief = (report: Report, showsDetails: boolean): boolean => exitCodeOf(report) === 0 && !showsDetails

/** The first problems that don't fail the run, without the one in the headline. */
function formatTolerated(
  report: Report,
  all: readonly Problem[],
  candidates: readonly Problem[],
  paint: Paint,
): readonly string[] {
  const inHeadline = candidates.find(({ main }) => !main.isExcused)
  const rows = buildProblemTable(all, report).filter(
    ({ problem }, at) => at === 0 || (problem !== undefined && problem !== inHeadline),
  )
  return rows.length < 2 ? [] : formatTable(rows, paint).slice(1, 1 + maxTolerated)
}

/** Returns blocks of lines. */
function formatTranscripts(
  report: Report,
  problems: readonly Problem[],
  look: Look,
  showsDetails: boolean,
): readonly (readonly string[])[] {
  const { paint } = look
  const layout = { ...look, showsDetails, namesSuites: suitesOf(report.results).length > 1 }
  const open = problems.filter(({ main }) => !main.isExcused)
  const shown = showsDetails
    ? problems.flatMap((each) => [each, ...each.related.map((main) => ({ ...each, main, related: [] }))])
    : open.slice(0, maxTranscripts)
  const omitted = showsDetails ? 0 : open.length - shown.length
  const inFlight = casesInFlight(report)
  return [
    ...shown.map((each) => formatProblem(each, layout)),
    omitted === 0
      ? []
      : [`--details and --html FILE show the transcripts of ${numbered(omitted, 'more problem')}`],
    ...[...otherChanges(report.results)].map(([text, results]) => [
      `${paint.bad('WORSE')} ${paint.strong(text)}`,
      ...listed('in', results),
    ]),
    inFlight.length > 1
      ? ['in flight when the server was lost:', ...inFlight.map((name) => `  ${name}`)]
      : [],
  ]
}

/** The end of a report: what doesn't count, what wasn't tested, and the verdict. */
export function formatSummary(report: Report, { paint, width }: Look, showsDetails = false): string {
  const { results, waivers, subject, seconds, notTested, variant } = report
  const problems = findProblems(results, waivers)
  const brief = isBrief(report, showsDetails)
  const outside = results.filter(({ isOutsideClass }) => isOutsideClass).length
  const unchecked = (notTested?.unchecked ?? []).map((each) => `not checked in ${each}`)
  const inventory = () => [
    ...formatWaived(report, width),
    ...(outside === 0
      ? []
      : [`${numbered(outside, 'failure')} outside the class Essential (--details shows them)`]),
    ...(showsDetails
      ? formatCoverage(report, width)
      : report.verdict === 'incomplete'
        ? formatSkips(report)
        : []),
    ...limited(unchecked, brief ? 1 : maxUnchecked),
    ...choicesOf(results).map(({ rule, text }) => `${paint.rule(rule)} leaves a choice: ${text}`),
    ...formatIdleWaivers(report, brief ? 1 : namesShown),
    ...formatVariant(variant),
    `tested against edition ${readSpecEdition()} of the spec${showsDetails ? '' : '; --details lists what was skipped or not tested'}`,
    ...(brief ? formatEssential(report) : formatScorecard(report, paint, showsDetails)),
  ]
  // With a baseline, only what has changed is news.
  const showsInventory = report.fixed === undefined || showsDetails || report.verdict === 'incomplete'
  const lines = [
    ...(showsInventory || !brief ? formatOutages(report) : []),
    ...(showsInventory ? inventory() : []),
    ...formatKnown(problems, report),
    ...(report.repeats === 1 ? ['--repeat ended after the first run, because the server stayed down'] : []),
    ...adviseNextRun(report),
    `${shortenSubject(subject)}: ${paintVerdict(report, paint)}${variant ? ` (variant ${variant.id})` : ''}. ${formatCounts(report)}, ${duration(seconds)}`,
  ]
  return `${lines.join('\n')}\n`
}

/** The peer and client suites each test one class of rules, so their verdict suffices. */
function formatScorecard(report: Report, paint: Paint, showsDetails: boolean): readonly string[] {
  if (!isThroughClients(report)) return []
  const classes = buildClassTable(report)
  // The header and the row of Essential come first.
  const tables = showsDetails
    ? [buildSubsystemTable(report), classes]
    : [
        classes.flatMap((row, at) =>
          at < 2 ? row : row.cells[2] === '0' && row.cells[3] === '0' ? [] : { cells: row.cells },
        ),
      ]
  return ['', ...tables.flatMap((rows) => [...formatTable(rows, paint), ''])]
}

function formatTable(rows: readonly TableRow[], paint: Paint): readonly string[] {
  if (rows.length === 0) return []
  const table = rows.map(({ cells }) => cells)
  const [header, ...rest] = alignColumns(table, (column) => /^\d+$/.test(table[1]![column]!)).flatMap(
    (line, at) => [line.trimEnd(), ...(rows[at]!.notes ?? []).map((note) => `  ${note}`)],
  )
  return [paint.strong(header!), ...rest]
}

const paintVerdict = (report: Report, { good, bad, old }: Paint): string =>
  ([good, bad, old] as const)[exitCodeOf(report)](formatVerdict(report))

function formatOutages({ outages = [] }: Report): readonly string[] {
  const lines = limited(outages.map(formatOutage), namesShown)
  return outages.length === 0 ? [] : [`${countOutages(outages)}:`, ...lines.map((line) => `  ${line}`)]
}

function formatWaived({ results, waivers }: Report, width: number): readonly string[] {
  const own = causesOf(results, waivers).filter(({ waived }) => waived !== undefined)
  const rules = [...new Set(own.map(({ rule }) => rule))].sort().join(', ')
  const line = `${numbered(countCases(own.flatMap((each) => each.results)), 'failure')} waived (--details shows them): ${rules}`
  return own.length === 0 ? [] : [cutTo(line, width)]
}

/** @param max more waivers than this are only counted */
function formatIdleWaivers({ results, waivers }: Report, max: number): readonly string[] {
  const [unused, unmatched] = [unusedWaivers(results, waivers), unmatchedWaivers(results, waivers)]
  return [
    ...(unused.length > max
      ? [`${unused.length} waivers are not needed in this run (--json has them)`]
      : unused.map((key) => `the waiver for ${key} is not needed: its cases pass`)),
    ...(unmatched.length > max
      ? [`${unmatched.length} waivers name no case of this run (--json has them)`]
      : unmatched.map((key) => `the waiver for ${key} names no case of this run`)),
  ]
}
