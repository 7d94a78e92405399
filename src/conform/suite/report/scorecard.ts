/** The summary of a conformance report: a verdict for each conformance class, counts by subsystem, and a line for each problem. */
import { numbered } from '../../../base/text/format-numbers.js'
import { cutTo } from '../../../base/text/wrap-lines.js'
import { levelOf } from '../oracle/clauses.js'
import { titleOf } from '../result.js'
import { violatedRules, ownWaiverOf } from '../verdict.js'
import { type Counts, countStatuses, findStatuses, statusNames } from './case-counts.js'
import { findConsequence } from './consequences.js'
import { scoreClasses } from './class-scores.js'
import { formatGaps } from './gaps.js'
import type { Problem } from './problems.js'
import type { Report, Status } from './report.js'

/** A row of a table. The first row is the header. */
export interface TableRow {
  readonly cells: readonly string[]
  /** Lines below the cells, as wide as the table. */
  readonly notes?: readonly string[]
  readonly problem?: Problem
}

/** The statuses of the cases, by subsystem in alphabetical order. A case counts for the subsystem of its first rule. */
export function groupBySubsystem(report: Report): ReadonlyMap<string, readonly Status[]> {
  const groups = Map.groupBy([...findStatuses(report).entries()], ([at]) => {
    const { combination, rules } = report.results[at]!.case
    return combination ? 'combinations' : (rules[0]?.split('-')[0]!.toLowerCase() ?? 'other')
  })
  return new Map(
    [...groups.keys()].sort().map((name) => [name, groups.get(name)!.map(([, status]) => status)]),
  )
}

export const countBySubsystem = (report: Report): Readonly<Record<string, Counts>> =>
  Object.fromEntries([...groupBySubsystem(report)].map(([name, statuses]) => [name, countStatuses(statuses)]))

export const buildClassTable = (report: Report): readonly TableRow[] => [
  { cells: ['class', 'verdict', 'passed', 'failed', 'not run', 'covers'] },
  ...scoreClasses(report).map((each) => {
    const counts = [each.passed, each.failed, each.notRun]
    const shown = counts.some((count) => count > 0) ? counts.map(String) : ['0', '0', 'all']
    return { cells: [each.class, each.verdict, ...shown, each.description], notes: formatGaps(each.missing) }
  }),
]

export const buildSubsystemTable = (report: Report): readonly TableRow[] => [
  { cells: ['subsystem', ...Object.values(statusNames)] },
  ...Object.entries(countBySubsystem(report)).map(([name, counts]) => ({
    cells: [name, ...Object.values(counts).map(String)],
  })),
]

/** The open problems; empty if there are none. */
export function buildProblemTable(problems: readonly Problem[], report: Report): readonly TableRow[] {
  const rows = openProblems(problems).map((problem) => ({ cells: buildProblemRow(problem, report), problem }))
  return rows.length === 0 ? [] : [{ cells: ['class', 'rule', 'problem'] }, ...rows]
}

/** The release of Apache whose shipped waivers cover a problem, the newest first. */
export function findKnownIn({ results }: Pick<Problem, 'results'>, { findings }: Report): string | undefined {
  return [...(findings ?? [])].find(([, waivers]) =>
    results.every((each) => ownWaiverOf(each, waivers, violatedRules(each)) !== undefined),
  )?.[0]
}

/** The problems that are neither waived nor in the baseline. */
const openProblems = (problems: readonly Problem[]): readonly Problem[] =>
  problems.filter(({ main }) => !main.isExcused)

const maxCauseLength = 80

/** The class, the rule, and what is wrong. */
function buildProblemRow(problem: Problem, report: Report): readonly string[] {
  const { example, rule, text } = problem.main
  const consequence = findConsequence(example)
  const marks = [
    levelOf(example) === 'should' ? ' (SHOULD)' : '',
    findKnownIn(problem, report) === undefined ? '' : ' (known)',
    consequence === undefined ? '' : `: ${consequence}`,
  ]
  // A finding without a text of its own, such as a packet, means little without its case.
  const found = example.deviation!.cause === undefined ? `fails "${titleOf(example.case.name)}"` : text
  return [problem.class, rule, cutTo(found, maxCauseLength) + marks.join('')]
}

/** A hint at the Apache release whose shipped waivers (`report.findings`) cover the most open problems. */
export function formatKnown(problems: readonly Problem[], report: Report): readonly string[] {
  const open = openProblems(problems)
  const [best] = [...(report.findings ?? [])]
    .map((entry) => ({
      name: entry[0],
      known: open.filter((each) => findKnownIn(each, { ...report, findings: new Map([entry]) })).length,
    }))
    .sort((a, b) => b.known - a.known)
  if (best === undefined || best.known === 0) return []
  return [
    `known in Apache ZooKeeper (docs/deviations.md): ${best.known} of ${numbered(open.length, 'problem')}, which --waive ${best.name} accepts`,
  ]
}
