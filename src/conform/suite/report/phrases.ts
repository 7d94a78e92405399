/** Text that `terminal-report.ts` and `html-report.ts` share: the reason for the verdict, counts of failures, and outages. */
import { amount, numbered } from '../../../base/text/format-numbers.js'
import { isCrash } from '../oracle/deviation.js'
import { findingsOf, lackedFeatures, type Result } from '../result.js'
import { waiverOf } from '../verdict.js'
import { scoreClasses } from './class-scores.js'
import { formatCommand } from './lost-server.js'
import { countCases, type Problem, type Standing } from './problems.js'
import {
  type ClassScore,
  exitCodeOf,
  isThroughClients,
  otherChanges,
  type Report,
  type SuiteOutage,
} from './report.js'
import { classOfCase } from '../case-class.js'

/** The number of cases, waivers or outages that a list names. */
export const namesShown = 3

export const limited = (lines: readonly string[], max: number): readonly string[] =>
  lines.length <= max ? lines : [...lines.slice(0, max), `and ${lines.length - max} more (--json has all)`]

const findEssential = (report: Report): ClassScore | undefined =>
  isThroughClients(report) ? scoreClasses(report).find((each) => each.class === 'Essential') : undefined

/** The verdict for readers. A run that has left out Essential cases has passed, but doesn't show that the server is conformant. */
export function formatVerdict(report: Report): string {
  const hasCrashed = report.results
    .flatMap(findingsOf)
    .some(({ deviation }) => deviation && isCrash(deviation))
  if (hasCrashed && exitCodeOf(report) === 0) return 'no new failure, but the server crashed or froze'
  const isComplete = (findEssential(report)?.missing.length ?? 0) === 0
  // A waived failure is compatible with the verdict on an entire class, which names its deviations.
  const isAccepted = (each: Result) =>
    each.baseline !== undefined || (!isComplete && waiverOf(each, report.waivers) !== undefined)
  const hasAccepted = report.results
    .flatMap(findingsOf)
    .some((each) => each.deviation !== undefined && isAccepted(each))
  if (hasAccepted && exitCodeOf(report) === 0) return 'no new failure'
  return isComplete ? report.verdict : report.verdict.replace(/^conformant/, 'passed')
}

/** How many Essential cases have passed, and the command that runs the rest. */
export function formatEssential(report: Report): readonly string[] {
  const score = findEssential(report)
  if (score === undefined) return []
  const { verdict, passed, failed, notRun, missing } = score
  const counts = `${amount(passed)} of ${numbered(passed + failed + notRun, 'Essential case')} passed`
  const optional = notRun === 0 ? '' : `, and ${numbered(notRun, 'optional one')} did not run`
  if (missing.length === 0) return [`${counts}${optional}; the class Essential is ${verdict}`]
  const sum = (gaps: typeof missing) => gaps.reduce((all, { cases = 0 }) => all + cases, 0)
  const prevented = sum(missing.filter(({ remedy }) => remedy === undefined))
  const runnable = sum(missing) - prevented
  const launch = report.args?.find((_, at, all) => all[at - 1] === '--launch') ?? 'COMMAND {config}'
  const lacking = [
    ...new Set(
      report.results.filter((each) => classOfCase(each.case) === 'Essential').flatMap(lackedFeatures),
    ),
  ]
  const obstacles = lacking.length === 0 ? 'failures' : `failures or missing features (${lacking.join(', ')})`
  const parts = [
    counts,
    prevented > 0 && `${obstacles} prevented ${prevented}`,
    runnable > 0 && `to run ${runnable} more: ${formatCommand(['--launch', launch, '--servers', '3'])}`,
  ]
  return [parts.filter(Boolean).join('; ')]
}

/** The reason for the verdict; undefined if all cases that ran have passed. */
export function formatReason(report: Report, problems: readonly Problem[]): string | undefined {
  const { results } = report
  const [first, ...others] = problems.filter(({ main }) => !main.isExcused)
  // A regression against the baseline that is no violation, such as a newly skipped case.
  const [change] = otherChanges(results).keys()
  if (change !== undefined && first?.standing !== 'failing') return change
  if (first !== undefined) {
    const where = exitCodeOf(report) === 0 ? '(--details shows them)' : 'below'
    const rest = others.length === 0 ? '' : `, ${numbered(others.length, 'other problem')} ${where}`
    return `${first.main.text} (${first.main.rule}). ${first.cost} of ${numbered(results.length, 'case')} affected${rest}`
  }
  if (problems.length > 0 && report.fixed !== undefined) return undefined
  if (problems.length > 0) return `no new failures; ${countFailures(problems).join(', ')}`
  if (results.some(({ outcome }) => outcome !== 'skipped')) return undefined
  const [max] = [...Map.groupBy(results, ({ why }) => why).values()].sort((a, b) => b.length - a.length)
  return `no case was played${max ? `. ${max.length} of ${results.length}: ${max[0]!.why ?? ''}` : ''}`
}

export const standingNames: Readonly<Record<Standing, string>> = {
  failing: 'failed',
  tolerated: 'new or deviating from a SHOULD',
  known: 'accepted by the baseline',
  waived: 'waived',
}

/** The failed cases by standing: `2 failed`, `45 waived`. */
export const countFailures = (problems: readonly Problem[]): readonly string[] =>
  [...Map.groupBy(problems, ({ standing }) => standing)].map(
    ([standing, own]) => `${countCases(own.flatMap(({ results }) => results))} ${standingNames[standing]}`,
  )

const maxSubjectLength = 80

/** Reduces a long command to its program and its last argument that is no placeholder: `java … QuorumPeerMain`. */
export function shortenSubject(subject: string): string {
  if (subject.length <= maxSubjectLength) return subject
  const words = subject.replaceAll(/["']/g, '').split(/\s+/)
  // Drop `exec`, options, assignments, placeholders and redirections. Then strip folders and a Java package.
  const names = words.filter((word) => !/^(exec$|-|\w+=|$)|[{}<>]/.test(word))
  if (names.length < 2) return subject
  const [program, last] = [names[0]!, names.at(-1)!].map((word) => word.split('/').at(-1)!)
  return `${program!} … ${last!.replace(/^(\w+\.)+(?=[A-Z])/, '')}`
}

export const countOutages = ({ length }: readonly SuiteOutage[]): string =>
  length === 1 ? '1 unplanned restart or outage' : `${length} unplanned restarts or outages`

export function formatOutage({ suite, text, cases: [first, ...others], isPermanent }: SuiteOutage): string {
  const running = others.length === 0 ? `"${first?.name}"` : `one of ${others.length + 1} concurrent cases`
  const during = first === undefined ? '' : ` during ${running}`
  return `${suite}: the server ${text}${during}; it ${isPermanent ? 'did not serve' : 'served'} again`
}
