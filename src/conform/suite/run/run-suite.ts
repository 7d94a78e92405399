/**
 * The test runner of `zoospec conform`. It runs the cases in the order of `plan-queue.ts`, and has every loop that runs a case again:
 * repeats, new failures of a server with a race, racing cases, outages, rotations and doubtful failures.
 */
import { type Case, hasRace, serverActionsOf, serversOf, waits } from '../case.js'
import { Barrier } from '../combinations/barrier.js'
import { confirmFailures, hasRacingProbe, recurrences } from '../confirm-failures.js'
import { mergeResults } from '../merge-repeats.js'
import { cannotStart, causedOutage, metOutage } from '../outage-results.js'
import { findingsOf, joinFindings, ranToEnd, type Result, skipped } from '../result.js'
import { severalAtOnce } from '../scripted-cases.js'
import { reduceCase } from '../target/omit-features.js'
import type { Address, SpareTarget } from '../target/target.js'
import { succeeds } from '../with-limit.js'
import { UnusableTarget } from '../../io/unusable-target.js'
import { measureLimits } from './measure-limits.js'
import { type OpenTarget, openTarget } from './open-target.js'
import type { SuiteOptions } from './options.js'
import { needsTargetAlone, type Phase, planPhases, planQueue, type QueueEntry } from './plan-queue.js'
import { runCombinations } from './run-combinations.js'
import { type CaseAttempt, runOnce, skippedAttempt } from './run-once.js'
import { type RepeatResults, SuiteResults, type SuiteRun } from './suite-results.js'
import type { Turn } from './supervisor.js'

/** The tries of a case, and of a batch, whose failure is doubtful because the suite or the target was too slow. */
const maxTries = 5
const maxBatchTries = 3

/**
 * Throws `UnusableTarget` if there is no server, and `Interrupted` with the results so far.
 * @param spares share the cases that need a target alone, which mostly wait for restarts and timeouts
 */
export async function runSuite(
  where: Address | readonly Address[],
  given: readonly Case[],
  options: SuiteOptions = {},
  spares: readonly SpareTarget[] = [],
): Promise<SuiteRun> {
  const addresses = [where].flat()
  // Results are kept by their case, and a caller may list one twice.
  const cases = given.map((each, at) => (given.indexOf(each) === at ? each : { ...each }))
  const results = new SuiteResults(cases, addresses.length > 1)
  const runRepeat = (phase: Phase, own: SuiteOptions) => {
    const repeat = results.begin(phase, own)
    return runPhase(addresses, repeat, own, spares).then(
      () => results.end(repeat),
      (error: unknown) => results.loseTargetOrThrow(repeat, error),
    )
  }
  const quiet = { ...options, ended: () => {} }
  const looksForRaces = options.criteria?.isUpdating === true && (options.repeat ?? 1) > 1
  for (const phase of planPhases(cases, options)) {
    if (results.isTargetLost) break
    for (let left = options.repeat ?? 1; left > 0 && !results.isTargetLost; left--)
      results.add(phase, await runRepeat(phase, options))
    const rerun = (again: readonly Case[]) => runRepeat({ ...phase, cases: again }, quiet)
    // A case that a race hits in most runs may pass a few by chance. Recorded as passing, it would later fail six in a row.
    const recordsRace =
      looksForRaces &&
      !results.isTargetLost &&
      (results.hasShownRace || (await hasRacingProbe(results.of(phase), rerun)))
    for (let left = recurrences; left > 0 && recordsRace && !results.isTargetLost; left--)
      results.add(phase, await runRepeat(phase, quiet))
    // A later phase may stop the server, so a new failure has to recur now.
    results.confirm(phase, await confirmFailures(results.of(phase), options.criteria, rerun))
  }
  return results.merge()
}

async function runPhase(
  addresses: readonly Address[],
  results: RepeatResults,
  options: SuiteOptions,
  spares: readonly SpareTarget[],
): Promise<void> {
  const { phase } = results
  // Planning reads all programs, which takes seconds. A session that was opened before could expire.
  const queue = planQueue(phase, options)
  await using target = await openTarget(addresses, {
    ...options,
    cases: phase.cases,
    measured: results.measured,
    without: [...(options.without ?? []), ...(phase.untried ?? [])],
    ...(phase.isOneAtATime && { atOnce: 1 }),
    onOutage: (outage) => results.addOutage(outage),
  })
  for (const entry of queue) await target.unlessInterrupted(runEntry(entry, target, results, spares))
  await target.unlessInterrupted(target.waitForSpares())
}

async function runEntry(
  entry: QueueEntry,
  target: OpenTarget,
  results: RepeatResults,
  spares: readonly SpareTarget[] = [],
): Promise<void> {
  switch (entry.kind) {
    case 'probe':
      return results.addProbes(await target.probe(entry.operations), entry.operations)
    case 'measure limits':
      return measureLimits(target)
    case 'start spares':
      return target.startSpares(spares, entry.cases.length, (spare) =>
        runEntry({ ...entry, kind: 'on any target' }, spare, results),
      )
    case 'on any target':
      for (let each; (each = entry.cases.take(target.options.control?.linesInEffect));)
        results.add(each, await runCase(each, target, true))
      return
    case 'combinations':
      return runCombinations([entry.cases], target, {
        runCase,
        runBatch,
        ended: (result) => results.add(result.case, result),
      })
    case 'in turns':
    case 'together':
    case 'one by one': {
      const cases = entry.cases.filter((each) => !results.has(each))
      const width = entry.kind === 'one by one' ? 1 : target.maxConcurrency
      const isAlone = entry.kind !== 'together' || results.hasReusedZxid || width === 1 || cases.length === 1
      return severalAtOnce(cases, width, async (each) =>
        results.add(each, await runCase(each, target, isAlone)),
      )
    }
  }
}

/** Runs a hand-written race until it fails. @param isAlone whether the case waits for all others, and they for it */
export async function runCase(given: Case, target: OpenTarget, isAlone = false): Promise<Result> {
  const { reduced, restore } = reduceCase(given, target.detected)
  const { options } = target
  const isRace =
    hasRace(given) && given.isGenerated !== true && !waits(given) && !needsTargetAlone(given, options)
  const races = isRace ? (options.races ?? 1) : 1
  const results: Result[] = []
  do results.push(restore(await runSupervised(reduced, target, isAlone)))
  while (results.length < races && results.every((each) => each.outcome !== 'skipped' && ranToEnd(each)))
  return results.length === 1 ? results[0]! : mergeResults(results)
}

/** Runs a case again, alone, if it may have failed for an outage or an overload that another case has caused. */
async function runSupervised(each: Case, target: OpenTarget, isAlone: boolean): Promise<Result> {
  const skip = target.findSkip(each)
  if (skip !== undefined) return skipped(each, skip)
  const { supervisor, options } = target
  const mode = needsTargetAlone(each, options) ? 'exclusive' : isAlone ? 'alone' : 'shared'
  const isFine = ({ result, isClean }: CaseAttempt) => result.outcome !== 'failed' && isClean
  try {
    using turn = await supervisor.takeTurn(mode, each)
    let outcome
    while (outcome === undefined) {
      const run = () => runRotations(each, target, turn)
      outcome = await turn.supervise(options.running?.during(each, run) ?? run(), isFine)
    }
    const { value, failure } = outcome
    if (failure === undefined) return value!.result
    if (value === undefined) return metOutage(each, failure)
    if (value.result.outcome === 'skipped') return value.isClean ? value.result : metOutage(each, failure)
    return causedOutage(each, failure, value.result, supervisor.lost !== undefined)
  } catch (error) {
    return cannotStart(each, error)
  }
}

/** Runs a case once for each rotation of the servers, because a leader and its followers run different code. */
async function runRotations(each: Case, target: OpenTarget, turn: Turn): Promise<CaseAttempt> {
  const skip = target.findSkip(each) ?? (await target.configureFor(each))
  if (skip !== undefined) return skippedAttempt(each, skip)
  const rotations = countRotations(each, target)
  const attempts: CaseAttempt[] = []
  for (let first = 0; first < rotations; first++) {
    const place = { first, isLast: first === rotations - 1, turn }
    let attempt = await runOnce(each, target, place)
    for (let tries = 1; tries < maxTries && attempt.needsRetry === true; tries++)
      attempt = await runOnce(each, target, place)
    attempts.push(attempt)
    if (!attempt.isClean || !ranToEnd(attempt.result)) break
  }
  return joinRotations(attempts)
}

/** Runs cases that stop and start the same servers, all at once, so that they share each restart. The results are in any order. */
export async function runBatch(given: readonly Case[], target: OpenTarget): Promise<readonly Result[]> {
  const reductions = given.map((each) => reduceCase(each, target.detected))
  const results = new Map<Case, Result>()
  let open = reductions.map(({ reduced }) => reduced)
  for (let tries = 0; tries < maxBatchTries && open.length > 0; tries++) {
    const skips = open.flatMap((each) => {
      const skip = target.findSkip(each)
      return skip === undefined ? [] : skippedAttempt(each, skip)
    })
    const chosen = open.filter((each) => !skips.some(({ result }) => result.case === each))
    const attempts = [...skips, ...(chosen.length === 0 ? [] : await runBatchSupervised(chosen, target))]
    for (const { result } of attempts) results.set(result.case, result)
    open = attempts.flatMap(({ result, isDoubtful }) => (isDoubtful === true ? result.case : []))
  }
  return [...results].map(([each, result]) =>
    reductions.find(({ reduced }) => reduced === each)!.restore(result),
  )
}

async function runBatchSupervised(
  cases: readonly Case[],
  target: OpenTarget,
): Promise<readonly CaseAttempt[]> {
  const isFine = (all: readonly CaseAttempt[]) => all.every(({ result }) => result.outcome !== 'failed')
  try {
    using turn = await target.supervisor.takeTurn('exclusive')
    let outcome
    while (outcome === undefined) outcome = await turn.supervise(runBatchOnce(cases, target), isFine)
    if (outcome.value === undefined) throw new UnusableTarget(`the server ${outcome.failure!.text}`)
    return outcome.value
  } catch (error) {
    return cases.map((each) => ({ result: cannotStart(each, error), isClean: true }))
  }
}

async function runBatchOnce(cases: readonly Case[], target: OpenTarget): Promise<readonly CaseAttempt[]> {
  const skip = await target.configureFor(cases[0]!)
  if (skip !== undefined) return cases.map((each) => skippedAttempt(each, skip))
  const batch = new Barrier(cases.length)
  const all = await Promise.all(
    cases.map((each) =>
      runOnce(each, target, { first: 0, isLast: true, batch })
        .catch((error: unknown) => ({ result: cannotStart(each, error), isClean: true }))
        .finally(() => batch.leave()),
    ),
  )
  // All cases may have ended between a kill and a start. If the servers don't start, a case has failed for that.
  await succeeds(target.parts.servers.restore())
  return all
}

function countRotations(each: Case, { detected }: OpenTarget): number {
  // Crashes stop each server in turn, and a case that names no second server stops all.
  const stopsAll = each.kind === 'crashes' || (serversOf(each) === 1 && serverActionsOf(each).length > 0)
  // Combinations and cases of replication name their servers by their roles.
  const usesRoles = each.kind === 'replication' || each.combination !== undefined
  return stopsAll || usesRoles ? 1 : detected.addresses.length
}

function joinRotations(attempts: readonly CaseAttempt[]): CaseAttempt {
  const results = attempts.map(({ result }) => result)
  const failures = results.filter(({ outcome }) => outcome === 'failed').flatMap(findingsOf)
  const unchecked = [...new Set(results.flatMap((each) => each.unchecked ?? []))]
  const result = {
    ...(failures.length > 0 ? joinFindings(failures) : results.at(-1)!),
    seconds: results.reduce((sum, { seconds }) => sum + seconds, 0),
    ...(unchecked.length > 0 && { unchecked }),
  }
  return { result, isClean: attempts.at(-1)!.isClean }
}
