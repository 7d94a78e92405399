/** The test runner of `zoospec conform`. It runs most cases one by one on the server (the "target"), and concurrently those that wait. */
import { UnusableTarget } from '../io/unusable-target.js'
import { classOfCase } from './case-class.js'
import { type CaseRarity, isValid, stageOf } from './case-order.js'
import { qualifyLateExpiries } from './oracle/ended-sessions.js'
import { findUnblamedOutages } from './outage-results.js'
import { CaseQueue } from './case-queue.js'
import { type Case, hasFixedCourse, hasRace, waits } from './case.js'
import { runCombinations } from './combinations/run-combinations.js'
import { mergeRounds } from './merge-repeats.js'
import { reusesZxid } from './oracle/deviation.js'
import { findingsOf, ranToEnd, type Result, skipped } from './result.js'
import { isOfSizes } from './generated/generated-cases.js'
import { needsTargetAlone } from './cases-on-target.js'
import { severalAtOnce } from './scripted-cases.js'
import { linesFor } from './target/case-settings.js'
import type { Outage } from './target/outages.js'
import type { Address, ServerControl, SpareTarget, Target } from './target/target.js'
import type { VisitOptions } from './visit-options.js'
import { Interrupted, type Visit, visitTarget } from './visit-target.js'
import { interrupted } from './skip.js'
import { findMissingFeatures } from './missing-features.js'

/** The options of a run of the suite. */
export interface SuiteOptions extends VisitOptions {
  /** Number of cases at the same time. Each has up to three connections, and servers allow 60 from one address. */
  readonly atOnce?: number
  /** Called after each case. */
  readonly ended?: (result: Result) => void
  /** @internal How often a hand-written race runs, unless it fails. */
  readonly raceRounds?: number
}

/** A case, and its place among the results. */
type Entry = [number, Case]

/** Fewer cases don't pay for the start of a spare target. */
const minCasesPerSpare = 3

/** The suite's results, in the order of its cases. */
export interface SuiteRun {
  readonly target: Target
  /** Operations that fail when tried alone, and the loss of the server. The cases that they prevent are skipped. */
  readonly faults: readonly Result[]
  readonly results: readonly Result[]
  /** @internal Set if the server is down for good. */
  readonly lost?: Outage | undefined
}

/**
 * Throws `UnusableTarget` if there is no server, and `Interrupted` with the results so far.
 * @param spares share the cases that need a target alone, which mostly wait for restarts and timeouts
 */
export async function runSuite(
  addresses: Address | readonly Address[],
  cases: readonly Case[],
  { atOnce = 12, ended, raceRounds = 1, ...given }: SuiteOptions = {},
  spares: readonly SpareTarget[] = [],
): Promise<SuiteRun> {
  const outages: Outage[] = []
  const onOutage = (outage: Outage): void => {
    // Ctrl-C ends the servers too.
    if (given.signal?.aborted === true) return
    outages.push(outage)
    given.onOutage?.(outage)
  }
  const options: VisitOptions = {
    ...given,
    onOutage,
  }
  const withOutages = (faults: readonly Result[], all: readonly Result[]) => [
    ...faults,
    ...findUnblamedOutages([...faults, ...all], outages, [addresses].flat().length > 1),
  ]
  const results: Result[] = []
  let knownFaults: readonly Result[] = []
  const all = [...cases.entries()].filter(([, each]) => each.combination === undefined)
  const combinations = cases.filter((each) => each.combination !== undefined)
  const alone = all.filter(([, each]) => needsTargetAlone(each, options))
  const sizes = all.filter(([, each]) => isOfSizes(each))
  const together = all.filter((each) => !alone.includes(each) && !sizes.includes(each))
  const isEssential = ([, each]: Entry) => Number(classOfCase(each) === 'Essential')
  const inStage = (stage: CaseRarity) =>
    together.filter(([, each]) => stageOf(each) === stage).sort((a, b) => isEssential(b) - isEssential(a))
  const ordinary = inStage('ordinary')
  // A server that can't be restarted gets the riskiest requests last: all valid cases, then `unusual`, then `malformed` ones.
  const isStaged = options.control === undefined
  // The first stays on the main target, so that its restart has to recover the writes of all concurrent cases.
  const queue = new CaseQueue(alone.slice(1), ([, each]) => linesFor(each, options))
  const ending = new AbortController()
  const signal = AbortSignal.any([ending.signal, ...(options.signal === undefined ? [] : [options.signal])])
  let onSpares: readonly Promise<void>[] = []

  const record = (at: number, result: Result): void => {
    if (signal.aborted) return
    results[at] = result
    ended?.(result)
  }
  const runTogether = async (visit: Visit, entries: readonly Entry[], done = record): Promise<void> => {
    const { run, target } = visit
    const width = Math.min(atOnce, fitting(target))
    const runRounds = async (each: Case, isAlone: boolean): Promise<Result> => {
      const isRace =
        hasRace(each) && each.isGenerated !== true && !waits(each) && !needsTargetAlone(each, options)
      const all = [await run(each, isAlone)]
      while (isRace && all.length < raceRounds && canContinue(all.at(-1)!)) all.push(await run(each, isAlone))
      return all.length === 1 ? all[0]! : mergeRounds(all)
    }
    const runAll = (own: readonly Entry[], isAlone: boolean) =>
      severalAtOnce(own, width, async ([at, each]) => done(at, await runRounds(each, isAlone)))
    // Another case's write can make a reused zxid look new. So a case has the server to itself, except while it waits.
    const exact = entries.filter(([, each]) => hasFixedCourse(each) && !waits(each))
    await runAll(exact, true)
    const others = entries.filter((each) => !exact.includes(each))
    const hasReuse = results.flatMap(findingsOf).some(({ deviation }) => reusesZxid(deviation, 'write'))
    await runAll(others, hasReuse || width === 1 || others.length === 1)
  }
  const runFirst = (visit: Visit): Promise<void> => {
    knownFaults = visit.faults
    // The reason of a skip names all faulty operations, which only the next stage knows.
    return runTogether(visit, ordinary, (at, result) => {
      if (!isPrevented(result)) record(at, result)
    })
  }
  const runQueued = async (visit: Visit, control: ServerControl | undefined): Promise<void> => {
    const { run } = visit
    const take = () => queue.take(control?.linesInEffect)
    for (let next = take(); next !== undefined; next = take()) record(next[0], await run(next[1], true))
  }
  const runOnSpare = async (withSpare: SpareTarget): Promise<void> => {
    let hasServed = false
    await withSpare((own, control) =>
      visitTarget(own, { ...options, cases, control, signal }, async (visit) => {
        hasServed = true
        // A spare with more faulty operations than the main target stays idle: the report couldn't explain its skips.
        if (visit.faults.length <= knownFaults.length) await runQueued(visit, control)
      }),
    ).catch((error: unknown) => {
      // The other targets run the cases of one that doesn't start.
      if (hasServed || !(error instanceof UnusableTarget)) throw error
    })
  }
  const runOnMain = async (visit: Visit): Promise<void> => {
    const valid = [...ordinary.filter(([at]) => results[at] === undefined), ...inStage('rarer')]
    if (isStaged) return runInStages(visit, valid)
    await runTogether(visit, [...valid, ...inStage('unusual'), ...inStage('malformed')])
    await runTogether(visit, alone.slice(0, 1))
    await runQueued(visit, options.control)
    await runAllCombinations(visit, combinations)
    await runEach(visit, sizes)
  }
  const runInStages = async (visit: Visit, valid: readonly Entry[]): Promise<void> => {
    await runTogether(visit, valid)
    await runEach(
      visit,
      alone.filter(([, each]) => isValid(each)),
    )
    await runAllCombinations(visit, combinations.filter(isValid))
    await runEach(visit, sizes)
    for (const stage of ['unusual', 'malformed'] as const) {
      await runAllCombinations(
        visit,
        combinations.filter((each) => stageOf(each) === stage),
      )
      await runTogether(visit, inStage(stage))
      await runEach(
        visit,
        alone.filter(([, each]) => stageOf(each) === stage),
      )
    }
  }
  // On a slow server the cases of sizes would delay the replies to any other case.
  const runEach = async (visit: Visit, entries: readonly Entry[]): Promise<void> => {
    for (const each of entries) await runTogether(visit, [each])
  }
  const runAllCombinations = async (visit: Visit, own: readonly Case[]): Promise<void> => {
    if (own.length === 0) return
    const recordCase = (result: Result) => record(cases.indexOf(result.case), result)
    await runCombinations(visit, [own], {
      ...options,
      cases: own,
      atOnce,
      signal,
      ended: recordCase,
    })
  }
  const runRest = async (visit: Visit): Promise<SuiteRun> => {
    const { target, faults } = visit
    knownFaults = faults
    for (const each of faults) ended?.(each)
    const useful = Math.min(atOnce - 1, Math.floor(alone.length / minCasesPerSpare))
    onSpares = spares.slice(0, useful).map(runOnSpare)
    await Promise.all([runOnMain(visit), ...onSpares])
    const lost = outages.find(({ isPermanent }) => isPermanent)
    return {
      target,
      faults: withOutages([...faults, ...findMissingFeatures(results, options.without ?? [])], results),
      results: qualifyLateExpiries(results),
      lost,
    }
  }

  try {
    const first = isStaged && ordinary.length > 0 ? runFirst : undefined
    return await visitTarget(addresses, { ...options, cases, signal }, runRest, first)
  } catch (error) {
    ending.abort()
    await Promise.allSettled(onSpares)
    if (!(error instanceof Interrupted)) throw error
    const outcome = cases.map((each, at) => results[at] ?? skipped(each, interrupted))
    throw new Interrupted(error.message, [...withOutages(knownFaults, outcome), ...outcome])
  }
}

const canContinue = (result: Result): boolean => result.outcome !== 'skipped' && ranToEnd(result)

const isPrevented = ({ outcome, outage }: Result): boolean => outcome === 'skipped' && outage === undefined

/** How many cases a target has connections for: each may have three, and one that has just ended may still count. */
const fitting = ({ connections }: Target): number => Math.max(1, Math.floor(connections / 4))
