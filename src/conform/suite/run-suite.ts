/** Runs cases on a target, many at once. */
import { UnusableTarget } from '../io/unusable-target.js'
import { CaseQueue } from './case-queue.js'
import type { Case } from './case.js'
import { runCombinations } from './combinations/run-combinations.js'
import { interrupted, type Result, skipped } from './result.js'
import { needsTargetAlone } from './cases-on-target.js'
import { severalAtOnce } from './scripted-cases.js'
import { linesFor } from './target/case-settings.js'
import type { Address, ServerControl, SpareTarget, Target } from './target/target.js'
import type { VisitOptions } from './visit-options.js'
import { Interrupted, type Visit, visitTarget } from './visit-target.js'

/** The options of a run of the suite. */
export interface SuiteOptions extends VisitOptions {
  /** Number of cases at the same time. Each has up to three connections, and servers allow 60 from one address. */
  readonly atOnce?: number
  /** Called after each case. */
  readonly ended?: (result: Result) => void
  /** @deprecated Use `replyTimeout`. */
  readonly patience?: number
}

/** Fewer cases don't pay for the start of a spare target. */
const minCasesPerSpare = 3

/** The suite's results, in the order of its cases. */
export interface SuiteRun {
  readonly target: Target
  /** Operations that fail when tried alone; cases that need them are skipped. */
  readonly faults: readonly Result[]
  readonly results: readonly Result[]
}

/**
 * Throws `UnusableTarget` if there is no server, and `Interrupted` with the results so far.
 * @param spares share the cases that need a target alone, which mostly wait for restarts and timeouts
 */
export async function runSuite(
  addresses: Address | readonly Address[],
  cases: readonly Case[],
  { atOnce = 12, ended, patience, ...given }: SuiteOptions = {},
  spares: readonly SpareTarget[] = [],
): Promise<SuiteRun> {
  const options: VisitOptions = { ...(patience !== undefined && { replyTimeout: patience }), ...given }
  const results: Result[] = []
  let known: readonly Result[] = []
  const all = [...cases.entries()].filter(([, each]) => each.combination === undefined)
  const combinations = cases.filter((each) => each.combination !== undefined)
  const alone = all.filter(([, each]) => needsTargetAlone(each, options))
  const together = all.filter((each) => !alone.includes(each))
  const again: typeof all = []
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
  const runOne = async ({ run }: Visit, entry: [number, Case], isAlone: boolean): Promise<void> => {
    const result = await run(entry[1], isAlone)
    if (result.countsZxids === true && !isAlone) again.push(entry)
    else record(entry[0], result)
  }
  const runQueued = async (visit: Visit, control: ServerControl | undefined): Promise<void> => {
    const take = () => queue.take(control?.linesInEffect)
    for (let next = take(); next !== undefined; next = take()) await runOne(visit, next, true)
  }
  const runOnSpare = async (withSpare: SpareTarget): Promise<void> => {
    let hasServed = false
    await withSpare((own, control) =>
      visitTarget(own, { ...options, cases, control, signal }, async (visit) => {
        hasServed = true
        // It would skip cases for a fault that the report doesn't have.
        if (visit.faults.length <= known.length) await runQueued(visit, control)
      }),
    ).catch((error: unknown) => {
      // The other targets run the cases of one that doesn't start.
      if (hasServed || !(error instanceof UnusableTarget)) throw error
    })
  }
  const runOnMain = async (visit: Visit): Promise<void> => {
    const width = Math.min(atOnce, fitting(visit.target), together.length)
    await severalAtOnce(together, width, (entry) => runOne(visit, entry, width === 1))
    for (const entry of [...again, ...alone.slice(0, 1)]) await runOne(visit, entry, true)
    await runQueued(visit, options.control)
    if (combinations.length === 0) return
    const recordCase = (result: Result) => record(cases.indexOf(result.case), result)
    await runCombinations(visit, [combinations], {
      ...options,
      cases: combinations,
      atOnce,
      signal,
      ended: recordCase,
    })
  }

  try {
    return await visitTarget(addresses, { ...options, cases, signal }, async (visit) => {
      const { target, faults } = visit
      known = faults
      for (const each of faults) ended?.(each)
      const useful = Math.min(atOnce - 1, Math.floor(alone.length / minCasesPerSpare))
      onSpares = spares.slice(0, useful).map(runOnSpare)
      await Promise.all([runOnMain(visit), ...onSpares])
      return { target, faults, results }
    })
  } catch (error) {
    ending.abort()
    await Promise.allSettled(onSpares)
    if (!(error instanceof Interrupted)) throw error
    const outcome = cases.map((each, at) => results[at] ?? skipped(each, interrupted))
    throw new Interrupted(error.message, [...known, ...outcome])
  }
}

/** How many cases a target has connections for: each may have three, and one that has just ended may still count. */
const fitting = ({ connections }: Target): number => Math.max(1, Math.floor(connections / 4))
