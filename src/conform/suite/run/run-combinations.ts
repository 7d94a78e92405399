/** Runs the pairwise tests ("combinations") of `zoospec conform`, in batches that share a configuration and a restart. */
import { StartupExitError, UnusableTarget } from '../../io/unusable-target.js'
import type { Case } from '../case.js'
import { cannotStart } from '../outage-results.js'
import { severalAtOnce } from '../scripted-cases.js'
import type { Result } from '../result.js'
import { type OpenTarget, openTarget } from './open-target.js'
import { defaultAtOnce } from './options.js'
import { type Combination, dimensions } from '../combinations/dimensions.js'

interface CombinationRunner {
  readonly runCase: (each: Case, target: OpenTarget) => Promise<Result>
  /** Runs cases that share their restarts. */
  readonly runBatch: (cases: readonly Case[], target: OpenTarget) => Promise<readonly Result[]>
  readonly ended: (result: Result) => void
  /** No case starts later than this after the first one. */
  readonly milliseconds?: number
}

/** Three clients, and a further connection for a session that moves, and for one that has ended. */
const connectionsPerCase = 5

/**
 * How a server got its tree, in the order of running. The first three share settings, so each recovers the earlier ones' data.
 */
const origins: readonly Combination['origin'][] = ['memory', 'log', 'new leader', 'snapshot', 'DIFF', 'SNAP']

/** After a restart, all clients of a batch must return within one session timeout. */
const maxBatchSize = 100

/**
 * Uses an ensemble with an observer if one can be started, and otherwise the given target. A server may refuse observers by exiting. If it
 * keeps running without serving, the observer's cases fail.
 * @param chunks lists of cases; each list is finished, with all its restarts, before the next begins
 */
export async function runCombinations(
  chunks: readonly (readonly Case[])[] | AsyncIterable<readonly Case[]>,
  target: OpenTarget,
  runner: CombinationRunner,
): Promise<void> {
  const { options } = target
  let hasBegun = false
  let observerFailure: UnusableTarget | undefined
  const isLost = ({ combination }: Case) =>
    observerFailure !== undefined && combination!.route.role === 'observer'
  const runAll = async (on: OpenTarget): Promise<void> => {
    hasBegun = true
    let deadline: number | undefined
    const isOver = () => options.signal?.aborted === true || performance.now() > deadline!
    for await (const cases of chunks) {
      deadline ??= performance.now() + (runner.milliseconds ?? Infinity)
      for (const each of cases.filter(isLost)) runner.ended(cannotStart(each, observerFailure))
      await runChunk(
        cases.filter((each) => !isLost(each)),
        on,
        runner,
        isOver,
      )
      if (isOver()) return
    }
  }
  await options
    .withObserver?.(async (addresses, control) => {
      const known = Symbol.asyncIterator in chunks ? {} : { cases: chunks.flat() }
      await using observed = await openTarget(addresses, { ...options, ...known, control })
      await observed.unlessInterrupted(observed.probe('all'))
      await observed.unlessInterrupted(runAll(observed))
    })
    .catch((error: unknown) => {
      if (hasBegun || !(error instanceof UnusableTarget)) throw error
      if (!(error instanceof StartupExitError)) observerFailure = error
    })
  if (!hasBegun) await runAll(target)
}

async function runChunk(
  cases: readonly Case[],
  target: OpenTarget,
  { runCase, runBatch, ended }: CombinationRunner,
  isOver: () => boolean,
): Promise<void> {
  const fitting = Math.floor(target.detected.connections / connectionsPerCase)
  const atOnce = Math.max(1, Math.min(target.options.atOnce ?? defaultAtOnce, fitting))
  // Only a failure's transcript is ever shown, and a long run has thousands of others.
  const report = (result: Result) =>
    ended(result.outcome === 'passed' ? { ...result, transcript: [] } : result)
  for (const settings of dimensions.settings)
    for (const isLocal of [false, true])
      for (const origin of origins) {
        const group = cases.filter(
          ({ combination: of }) =>
            of!.settings === settings && of!.origin === origin && (of!.route.isLocal ?? false) === isLocal,
        )
        if (origin === 'memory')
          await severalAtOnce(group, atOnce, async (each) => {
            if (!isOver()) report(await runCase(each, target))
          })
        else
          for (let at = 0; at < group.length && !isOver(); at += maxBatchSize)
            for (const result of await runBatch(group.slice(at, at + maxBatchSize), target)) report(result)
      }
}
