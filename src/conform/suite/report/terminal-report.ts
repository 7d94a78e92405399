/**
 * Formats a conformance report for the terminal: the verdict, each problem with one example case, and then the summary tables.
 *
 * A `Cause` groups the cases that fail in the same way. A `Problem` is a main cause with its related ones. A failure is "excused"
 * if the user has waived it, or if the baseline (the report of an earlier run) has it too.
 */
import { readSpecEdition } from '../../../base/io/read-rules.js'
import type { Look, Paint } from '../../../base/text/colors.js'
import { duration, numbered } from '../../../base/text/format-numbers.js'
import { alignColumns, cutTo } from '../../../base/text/wrap-lines.js'
import { groupBy } from '../../../base/collections/group-by.js'
import { type Cause, causesOf } from '../causes.js'
import { hidesEssential } from '../essential-run.js'
import { levelOf, quoteClause } from '../oracle/clauses.js'
import { choicesOf, lackedFeatures, notOffered, type Result } from '../result.js'
import { isWorse, unmatchedWaivers, unusedWaivers } from '../verdict.js'
import { findStatuses, formatCounts } from './case-counts.js'
import { buildClassTable, buildProblemTable, buildSubsystemTable, formatKnown } from './scorecard.js'
import { adviseNextRun, casesInFlight } from './lost-server.js'
import type { UntestedParts } from './not-tested.js'
import { countOutages, formatOutage, formatReason, shortenSubject } from './phrases.js'
import { formatShare } from './pair-coverage.js'
import { findProblems, type Problem, suitesOf } from './problems.js'
import { exitCodeOf, otherChanges, type Report } from './report.js'
import { formatVariant } from './variant-summary.js'
import { suggestWaivers } from '../suggest-waivers.js'

/** The number of lines that are quoted from a rule. */
const ruleLines = 6
/** The number of cases, waivers or outages that a list names. */
const namesShown = 3
/** Generated programs have transcripts of thousands of lines. */
const maxTranscriptLines = 24
/** A request can list thousands of paths. */
const maxLineLength = 400
const maxSkipLines = 5
const maxRelated = 8

/** @param showsDetails whether waived and known failures, related causes and long transcripts are shown in full */
export function formatReport(report: Report, look: Look, showsDetails = false): string {
  const { paint } = look
  // With `--class`, the scorecard's line suffices for a problem of another class.
  const problems = findProblems(report.results, report.waivers).filter(
    ({ results }) =>
      showsDetails ||
      results.some((each) => each.isOutsideClass !== true || hidesEssential(each, report.waivers)),
  )
  const reason = formatReason(report, problems)
  const lines = reason === undefined ? [] : [`${paintVerdict(report, paint)}: ${paint.strong(reason)}`, '']
  const layout = { ...look, showsDetails, namesSuites: suitesOf(report.results).length > 1 }
  for (const problem of problems) {
    if (showsDetails || !problem.main.isExcused) lines.push(...formatProblem(problem, layout), '')
    for (const main of showsDetails ? problem.related : [])
      lines.push(...formatProblem({ ...problem, main, related: [] }, layout), '')
  }
  for (const [text, results] of otherChanges(report.results))
    lines.push(`${paint.bad('WORSE')} ${paint.strong(text)}`, ...listed('in', results), '')
  const inFlight = casesInFlight(report)
  if (inFlight.length > 1)
    lines.push('in flight when the server was lost:', ...inFlight.map((name) => `  ${name}`), '')
  return lines.map((line) => `${line}\n`).join('') + formatSummary(report, look)
}

/** The end of a report: what doesn't count, what wasn't tested, and the verdict. */
export function formatSummary(report: Report, { paint, width }: Look): string {
  const { results, waivers, subject, seconds, notTested, variant } = report
  const causes = causesOf(results, waivers)
  const lines = [...outageLines(report), ...excusedLines(causes, width), ...baselineLines(report)]
  for (const each of report.pairs ?? []) {
    const rest = each.notRun.length === 0 ? '' : `; not run (--json has all): ${each.notRun.join(', ')}`
    lines.push(cutTo(formatShare(each) + rest, 2 * width))
  }
  const outside = results.filter(({ isOutsideClass }) => isOutsideClass).length
  if (outside > 0)
    lines.push(`${numbered(outside, 'failure')} outside the class Essential (--details shows them)`)
  lines.push(...skippedLines(report))
  if (report.leftOut !== undefined) lines.push(`--quick leaves out ${report.leftOut}`)
  const omissions = results.flatMap(({ omitted }) => (omitted ? [omitted] : []))
  if (omissions.length > 0)
    lines.push(
      `${numbered(omissions.length, 'case')} ran without the requests of ${[...new Set(omissions.flat())].join(', ')}`,
    )
  for (const { rule, text } of choicesOf(results)) lines.push(`${paint.rule(rule)} leaves a choice: ${text}`)
  const unused = unusedWaivers(results, waivers)
  if (unused.length > namesShown)
    lines.push(`${unused.length} waivers are not needed in this run (--json has them)`)
  else for (const key of unused) lines.push(`the waiver for ${key} is not needed: its cases pass`)
  const unmatched = unmatchedWaivers(results, waivers)
  if (unmatched.length > namesShown)
    lines.push(`${unmatched.length} waivers name no case of this run (--json has them)`)
  else for (const key of unmatched) lines.push(`the waiver for ${key} names no case of this run`)
  lines.push(`tested against edition ${readSpecEdition()} of the spec`)
  if (notTested !== undefined) lines.push(...notTestedLines(notTested, width))
  const problems = findProblems(results, waivers)
  lines.push(
    ...formatVariant(variant),
    ...scorecardLines(report, problems, paint),
    ...formatKnown(problems, report),
    ...adviseNextRun(report),
  )
  lines.push(
    `${shortenSubject(subject)}: ${paintVerdict(report, paint)}${variant ? ` (variant ${variant.id})` : ''}. ${formatCounts(report)}, ${duration(seconds)}`,
  )
  return `${lines.join('\n')}\n`
}

/**
 * Only the server and ensemble suites get tables. The peer and client suites each test one class of rules, so the verdict
 * suffices.
 */
function scorecardLines(report: Report, problems: readonly Problem[], paint: Paint): readonly string[] {
  if (!report.results.some(({ suite }) => suite === 'server' || suite === 'ensemble')) return []
  const tables = [buildProblemTable(problems, report), buildSubsystemTable(report), buildClassTable(report)]
  const lines = tables.flatMap((rows) => {
    if (rows.length === 0) return []
    const table = rows.map(({ cells }) => cells)
    const [header, ...rest] = alignColumns(table, (column) => /^\d+$/.test(table[1]![column]!)).flatMap(
      (line, at) => [line.trimEnd(), ...(rows[at]!.notes ?? []).map((note) => `  ${note}`)],
    )
    return [paint.strong(header!), ...rest, '']
  })
  return ['', ...lines]
}

/** The most frequent reasons. Missing features share one line. */
function skippedLines(report: Report): readonly string[] {
  const statuses = findStatuses(report)
  const reasons = report.results.flatMap(({ why }, at) => (statuses[at] === 'skipped' ? why! : []))
  const lacking = reasons.flatMap((why) => lackedFeatures({ why }))
  const ofFeatures = `${notOffered} ${[...new Set(lacking)].join(', ')}`
  const groups = [...groupBy(reasons, (why) => (why.startsWith(notOffered) ? ofFeatures : why))].sort(
    ([, a], [, b]) => b.length - a.length,
  )
  const rest = groups.length > maxSkipLines ? groups.splice(maxSkipLines - 1) : []
  if (rest.length > 0)
    groups.push([`${rest.length} other reasons (--json has all)`, rest.flatMap(([, own]) => own)])
  return groups.map(([why, own]) => `${numbered(own.length, 'case')} skipped: ${why}`)
}

const paintVerdict = (report: Report, { good, bad, old }: Paint): string =>
  ([good, bad, old] as const)[exitCodeOf(report)](report.verdict)

function outageLines({ outages = [] }: Report): readonly string[] {
  if (outages.length === 0) return []
  return [
    `${countOutages(outages)}:`,
    ...limited(outages.map(formatOutage), namesShown).map((line) => `  ${line}`),
  ]
}

function excusedLines(causes: readonly Cause[], width: number): readonly string[] {
  const excused = causes.filter(({ isExcused }) => isExcused)
  const kinds = {
    waived: excused.filter(({ waived }) => waived !== undefined),
    'as in the baseline': excused.filter(({ waived }) => waived === undefined),
  }
  return Object.entries(kinds).flatMap(([kind, own]) => {
    const failures = own.flatMap(({ results }) => results)
    const rules = [...new Set(own.map(({ rule }) => rule))].sort().join(', ')
    const line = `${numbered(failures.length, 'failure')} ${kind} (--details shows them): ${rules}`
    return failures.length === 0 ? [] : [cutTo(line, width)]
  })
}

function baselineLines({ results, absent = 0 }: Report): readonly string[] {
  const count = (standing: string) => results.filter(({ baseline }) => baseline?.standing === standing).length
  const counted = (cases: number, text: string) => (cases === 0 ? [] : [`${numbered(cases, 'case')} ${text}`])
  const advice = 'if the server has a race, add its line "to waive" to the file of --waive'
  return [
    ...(results.some((each) => isWorse(each) && each.outcome === 'broken') ? [advice] : []),
    ...counted(
      count('better'),
      'failed in the baseline and passed now: renew the baseline, or it accepts a relapse',
    ),
    ...counted(count('new'), 'judged without the baseline, for lack of an earlier result'),
    ...counted(count('added'), 'new since the baseline: renew it, or their failures never fail a run'),
    ...counted(absent, 'of the baseline not in this run'),
  ]
}

function notTestedLines(
  { of, rules, features, unchecked = [] }: UntestedParts,
  width: number,
): readonly string[] {
  const pages = rules.map((id) => id.replace(/-\d+$/, ''))
  const counts = [...new Set(pages)].map(
    (page) => [page, pages.filter((each) => each === page).length] as const,
  )
  const byPage = counts.sort((a, b) => b[1] - a[1]).map(([page, count]) => `${count} ${page}`)
  const line = (count: string, names: readonly string[]) =>
    names.length === 0 ? [] : [cutTo(`not tested, ${count}: ${names.join(', ')}`, width)]
  return [
    ...line(`${rules.length} of ${of} rules (--json has all)`, counts.length > 1 ? byPage : rules),
    ...line(numbered(features.length, 'feature'), features),
    ...limited(
      unchecked.map((each) => `not checked in ${each}`),
      maxRelated,
    ),
  ]
}

interface Layout extends Look {
  readonly showsDetails: boolean
  readonly namesSuites: boolean
}

function formatProblem({ standing, main, related, suites }: Problem, layout: Layout): readonly string[] {
  const { paint, width, showsDetails, namesSuites } = layout
  const { text, rule, example, results, unreached, waived, isExcused } = main
  const { name, file, source } = example.case
  const { why, allowed, line } = example.deviation!
  const label = !isExcused ? levelOf(example).toUpperCase() : waived === undefined ? 'KNOWN' : 'WAIVED'
  const waivers = isExcused ? [] : suggestWaivers([main, ...related].flatMap((each) => each.results))
  const isOne = results.length === 1
  const ended = new Set(unreached)
  const others = results.filter((each) => each.case.name !== name && !ended.has(each))
  const omitted = showsDetails ? 0 : Math.max(0, example.transcript.length - maxTranscriptLines)
  // Values begin after 11 columns: 2 of indentation, 8 of label, and a space.
  const symptoms = related.map((each) =>
    cutTo(`${each.rule}, ${numbered(each.cost, 'case')}: ${each.text}`, width - 11),
  )
  return [
    `${(standing === 'failing' ? paint.bad : paint.old)(label)} ${paint.strong(isOne ? name : `${rule}: ${text}`)}`,
    ...(isOne ? [] : [`  ${results.length} cases, for example ${name}`]),
    `  ${paint.faint(`${file}${line === undefined ? '' : `:${line}`}`)}`,
    ...(omitted === 0 ? [] : [`    … ${numbered(omitted, 'earlier line')} (--details shows them)`]),
    ...example.transcript
      .slice(omitted)
      .map((each) => `    ${showsDetails ? each : cutTo(each, maxLineLength)}`),
    `  found    ${why}`,
    ...(allowed.length > 0 ? [`  allowed  ${allowed.join('\n           ')}`] : []),
    `  rule     ${formatClause(example, paint)}`,
    ...(example.differsFromSpec
      ? ['  variant  differs from the spec in this case, and decides what is allowed']
      : []),
    ...(source === undefined ? [] : [`  known    ${source}`]),
    ...(waived === undefined ? [] : [`  waived   ${waived}`]),
    ...(example.baseline === undefined ? [] : [`  before   ${example.baseline.text}`]),
    ...waivers.map((each) => `  to waive ${each}`),
    ...labelled('suites', namesSuites ? [suites.join(', ')] : []),
    ...labelled('related', limited(symptoms, maxRelated)),
    ...listed('also in', others),
    ...listed('not reached', unreached),
  ]
}

/** The first lines of the violated clause: some have long tables. */
function formatClause(example: Result, paint: Paint): string {
  const { rule, text } = quoteClause(example)
  const lines = `${paint.rule(rule)}: ${text}`.replaceAll(/\n(?=.)/g, '\n           ').split('\n')
  const rest = `           … (npx zoospec explain ${rule})`
  return (lines.length <= ruleLines + 1 ? lines : [...lines.slice(0, ruleLines), rest]).join('\n')
}

const listed = (title: string, results: readonly Result[]): readonly string[] =>
  labelled(title, limited([...new Set(results.map((each) => each.case.name))], namesShown))

const limited = (lines: readonly string[], max: number): readonly string[] =>
  lines.length <= max ? lines : [...lines.slice(0, max), `and ${lines.length - max} more (--json has all)`]

function labelled(title: string, lines: readonly string[]): readonly string[] {
  if (lines.length === 0) return []
  if (title.length > 8) return [`  ${title}:`, ...lines.map((each) => `           ${each}`)]
  return [`  ${title.padEnd(8)} ${lines.join('\n           ')}`]
}
