/** The verdict of each conformance class. A class is conformant only if all its cases were judged. */
import type { ConformanceClass } from '../../../base/rules/rule-clauses.js'
import { classOfCase } from '../case-class.js'
import { serverActionsOf, serversOf } from '../case.js'
import { classOf } from '../oracle/clauses.js'
import { findingsOf, isGenerated, lackedFeatures, ranToEnd, type Result } from '../result.js'
import { otherFiles } from '../storage/prepare-restart.js'
import { isUnaccepted } from '../verdict.js'
import { findGaps, ofInterruption, useAll } from './gaps.js'
import type { ClassScore, Gap, Report, Status } from './report.js'
import { findStatuses } from './case-counts.js'

const ofServers = ['Essential', 'Exact', 'Peer', 'Files', 'Hardening'] as const

const descriptions: Readonly<Record<ConformanceClass, string>> = {
  Essential: 'what applications rely on',
  Exact: 'all else that clients can see',
  Peer: 'the protocol between members',
  Files: "Apache's logs and snapshots",
  Client: 'what a library must do',
  Hardening: "more than Apache's promises",
  Model: 'the assumptions of the models',
}

export function scoreClasses(report: Report): readonly ClassScore[] {
  if (report.classes !== undefined) return report.classes
  const { results } = report
  const cases = Map.groupBy(results, (each) => classOfCase(each.case, each.suite))
  const violated = results.flatMap(failuresOf).map(classOf)
  const names = new Set([...(cases.has('Client') ? [] : ofServers), ...cases.keys(), ...violated])
  const scores: ClassScore[] = []
  for (const name of names) {
    const presumed =
      name === 'Exact' || name === 'Peer' ? scores.find((each) => each.class === 'Essential') : undefined
    scores.push(scoreClass(name, cases.get(name) ?? [], report, presumed))
  }
  return scores
}

const failuresOf = (result: Result) => findingsOf(result).filter(({ deviation }) => deviation)

/** @param presumed the score of Essential, if this class presumes it */
function scoreClass(
  name: ConformanceClass,
  own: readonly Result[],
  report: Report,
  presumed: ClassScore | undefined,
): ClassScore {
  const { results, waivers, unselected } = report
  const findBinding = (result: Result) =>
    failuresOf(result).filter((each) => [name, presumed?.class].includes(classOf(each)))
  const judged = new Set(own.filter((each) => ranToEnd(each) || findBinding(each).length > 0))
  // A case of another class can violate this one too.
  const failed = results.filter((result) =>
    findBinding(result).some((each) => judged.has(result) || classOf(each) === name),
  )
  const unjudged = own.filter((each) => !judged.has(each) && !isForSingleServer(each, own))
  const omitted = unselected?.classes.filter((each) => each === name).length ?? 0
  const missing: Gap[] = [
    ...(omitted === 0 ? [] : [{ what: 'the unselected part', cases: omitted, remedy: unselected!.remedy }]),
    ...findGaps(
      unjudged.filter((each) => !isOptional(each)),
      report,
    ),
  ]
  if (report.isPartial === true) {
    if (!missing.some(({ what }) => what === ofInterruption.what)) missing.push(ofInterruption)
  } else if (own.length + omitted === 0) missing.push({ what: 'all cases', remedy: useAll })
  // A run of `conform peer` has no Essential case, selected or not, and judges Peer alone.
  if (missing.length === 0 && presumed?.missing.some(({ cases }) => cases !== undefined) === true)
    missing.push({ what: 'the rest of Essential' })

  const statuses = findStatuses(report)
  const count = (status: Status, belongs: (each: Result) => boolean) =>
    results.filter((each, at) => statuses[at] === status && belongs(each)).length
  const decide = (): ClassScore['verdict'] => {
    const found = results.flatMap(findBinding)
    if (judged.size + failed.length === 0) return 'not tested'
    if (found.some((each) => isUnaccepted(each, waivers))) return 'not conformant'
    if (missing.length > 0) return 'incomplete'
    if (found.length === 0) return 'conformant'
    return own.some(({ outcome }) => outcome === 'passed')
      ? 'conformant with deviations'
      : 'only accepted failures'
  }
  return {
    class: name,
    description: descriptions[name],
    verdict: decide(),
    cases: own.length,
    judged: judged.size,
    passed: count('passed', (each) => own.includes(each)),
    failed: count('failed', (each) => (each.deviation ? classOf(each) === name : own.includes(each))),
    notRun:
      omitted +
      count('skipped', (each) => unjudged.includes(each)) +
      count('notReached', (each) => own.includes(each)),
    missing,
  }
}

/** With `--all`, the ensemble skips the cases of files, which the single server gets. */
const isForSingleServer = ({ suite, case: of }: Result, all: readonly Result[]): boolean =>
  suite === 'ensemble' &&
  of.kind === 'files' &&
  all.some((each) => each.suite === 'server' && each.case.name === of.name)

/**
 * Whether a case that was not judged leaves the verdict complete. Generated cases are samples, and some need Apache's roles or settings.
 * Only the class Files requires Apache's formats. An ensemble has cases of pauses of its own.
 */
function isOptional(result: Result): boolean {
  const { case: of, outcome, skip, suite } = result
  if (isGenerated(of.name)) return lackedFeatures(result).length === 0
  if (outcome === 'failed') return of.isGenerated === true
  if (skip === otherFiles) return of.kind !== 'files'
  return suite === 'ensemble' && serversOf(of) === 1 && serverActionsOf(of).includes('pause')
}
