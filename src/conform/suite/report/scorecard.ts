/** The summary of a conformance report: a verdict for each conformance class, counts by subsystem, and a line for each problem. */
import { groupBy } from '../../../base/collections/group-by.js'
import type { ConformanceClass } from '../../../base/rules/rule-clauses.js'
import { numbered } from '../../../base/text/format-numbers.js'
import { cutTo } from '../../../base/text/wrap-lines.js'
import { classOfCase } from '../case-class.js'
import { classOf, clauseOf, levelOf, rankOfClass } from '../oracle/clauses.js'
import { findingsOf, interrupted, notOffered, ranToEnd, type Result, titleOf } from '../result.js'
import { excuseOf, isUnaccepted, violatedRules, ownWaiverOf } from '../verdict.js'
import { type Counts, countStatuses, findStatuses, statusNames } from './case-counts.js'
import { findConsequence, rankByHarm } from './consequences.js'
import type { Problem } from './problems.js'
import type { ClassScore, Report } from './report.js'

const ofServers = ['Essential', 'Exact', 'Peer', 'Files', 'Hardening'] as const

export function scoreClasses(report: Report): readonly ClassScore[] {
  if (report.classes !== undefined) return report.classes
  const { results, waivers } = report
  const statuses = findStatuses(report)
  const unreached = new Set(results.filter((_, at) => statuses[at] === 'notReached'))
  const cases = groupBy(results, (each) => classOfCase(each.case, each.suite))
  const failures = groupBy(
    results.flatMap(findingsOf).filter(({ deviation }) => deviation),
    classOf,
  )
  const names = new Set([...(cases.has('Client') ? [] : ofServers), ...cases.keys(), ...failures.keys()])
  return [...names].map((name) => {
    const own = cases.get(name) ?? []
    // The classes whose failures count here: Exact and Peer presuppose Essential.
    const binding: readonly ConformanceClass[] =
      name === 'Exact' || name === 'Peer' ? [name, 'Essential'] : [name]
    const found = binding.flatMap((each) => failures.get(each) ?? [])
    // A case is "judged" if it ran to its end or violated such a class. It is "owed" if it should have been judged and wasn't.
    const isJudged = (each: Result) =>
      ranToEnd(each) ||
      (each.deviation !== undefined && findingsOf(each).some((one) => binding.includes(classOf(one))))
    const isOwed = (each: Result) =>
      each.outcome === 'broken'
        ? !isJudged(each) && excuseOf(each, waivers) === undefined
        : unreached.has(each) ||
          each.why === interrupted ||
          (name === 'Essential' && each.why?.startsWith(notOffered))
    const judged = own.filter(isJudged).length
    const decide = (): ClassScore['verdict'] => {
      if (judged === 0 && !failures.has(name)) return 'not tested'
      if (found.some((each) => isUnaccepted(each, waivers))) return 'not conformant'
      if (report.isPartial === true || own.some(isOwed)) return 'incomplete'
      if (found.length === 0) return 'conformant'
      return own.some(({ outcome }) => outcome === 'kept')
        ? 'conformant with deviations'
        : 'only accepted failures'
    }
    return { class: name, verdict: decide(), cases: own.length, judged }
  })
}

/** A case counts for the subsystem of its first rule. */
export function countBySubsystem(report: Report): Readonly<Record<string, Counts>> {
  const groups = groupBy([...findStatuses(report).entries()], ([at]) => {
    const { combination, rules } = report.results[at]!.case
    return combination ? 'combinations' : (rules[0]?.split('-')[0]!.toLowerCase() ?? 'other')
  })
  return Object.fromEntries(
    [...groups.keys()]
      .sort()
      .map((name) => [name, countStatuses(groups.get(name)!.map(([, status]) => status))]),
  )
}

/** The tables of classes and of subsystems, each with its header. */
export function buildTables(report: Report): readonly (readonly (readonly string[])[])[] {
  const { true: tested = [], false: others = [] } = Object.fromEntries(
    groupBy(scoreClasses(report), ({ verdict }) => String(verdict !== 'not tested')),
  )
  return [
    [
      ['class', 'verdict', 'judged'],
      ...tested.map((each) => [each.class, each.verdict, `${each.judged} of ${each.cases}`]),
      ...(others.length === 0 ? [] : [[others.map((each) => each.class).join(', '), 'not tested', '']]),
    ],
    [
      ['subsystem', ...Object.values(statusNames)],
      ...Object.entries(countBySubsystem(report)).map(([name, counts]) => [
        name,
        ...Object.values(counts).map(String),
      ]),
    ],
  ]
}

/** The release of Apache whose shipped waivers cover a problem, the newest first. */
export function findKnownIn({ results }: Pick<Problem, 'results'>, { findings }: Report): string | undefined {
  return [...(findings ?? [])].find(([, waivers]) =>
    results.every((each) => ownWaiverOf(each, waivers, violatedRules(each)) !== undefined),
  )?.[0]
}

/** The problems that are neither waived nor in the baseline, sorted by class. Essential ones come first, sorted by harm. */
export const openProblems = (problems: readonly Problem[]): readonly Problem[] =>
  problems
    .filter(({ main }) => !main.isExcused)
    .sort(
      (a, b) =>
        rankOfClass(a.class) - rankOfClass(b.class) ||
        (a.class === 'Essential' ? rankByHarm(a.main.example) - rankByHarm(b.main.example) : 0),
    )

const maxCauseLength = 80

/** The class, the clause, and what is wrong. */
export function buildProblemRow(problem: Problem, report: Report): readonly string[] {
  const { example, rule, text } = problem.main
  const marks = [
    levelOf(example) === 'should' ? ' (SHOULD)' : '',
    findKnownIn(problem, report) === undefined ? '' : ' (known)',
    problem.class === 'Essential' ? `: ${findConsequence(example)}` : '',
  ]
  // A finding without a text of its own, such as a packet, means little without its case.
  const found = example.deviation!.cause === undefined ? `fails "${titleOf(example.case.name)}"` : text
  return [problem.class, clauseOf(example)?.id ?? rule, cutTo(found, maxCauseLength) + marks.join('')]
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
    `known in Apache ZooKeeper (docs/findings.md): ${best.known} of ${numbered(open.length, 'problem')}, which --waive ${best.name} accepts`,
  ]
}
