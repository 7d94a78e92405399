/** Runs the pairwise tests ("combinations") of `zoospec conform`, in batches that share a configuration and a restart. */
import { StartupExitError, UnusableTarget } from '../../io/unusable-target.js'
import type { Case } from '../case.js'
import { cannotStart } from '../outage-results.js'
import { severalAtOnce } from '../scripted-cases.js'
import type { Result } from '../result.js'
import type { VisitOptions } from '../visit-options.js'
import { type Visit, visitTarget } from '../visit-target.js'
import { type Combination, dimensions } from './dimensions.js'

interface Options extends VisitOptions {
  /** The number of concurrent cases without a restart. */
  readonly atOnce: number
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
 * Uses an ensemble with an observer if one can be started, and otherwise the visit's target. A server may refuse observers by exiting. If it
 * keeps running without serving, the observer's cases fail.
 * @param rounds lists of cases; each list is finished, with all its restarts, before the next begins
 */
export async function runCombinations(
  visit: Visit,
  rounds: Iterable<readonly Case[]> | AsyncIterable<readonly Case[]>,
  options: Options,
): Promise<void> {
  let hasBegun = false
  let observerFailure: UnusableTarget | undefined
  const isLost = ({ combination }: Case) =>
    observerFailure !== undefined && combination!.route.role === 'observer'
  const runAll = async (on: Visit): Promise<void> => {
    hasBegun = true
    let deadline: number | undefined
    const isOver = () => options.signal?.aborted === true || performance.now() > deadline!
    for await (const cases of rounds) {
      deadline ??= performance.now() + (options.milliseconds ?? Infinity)
      for (const each of cases.filter(isLost)) options.ended(cannotStart(each, observerFailure))
      await runRound(
        on,
        cases.filter((each) => !isLost(each)),
        options,
        isOver,
      )
      if (isOver()) return
    }
  }
  await options
    .withObserver?.((addresses, control) => visitTarget(addresses, { ...options, control }, runAll))
    .catch((error: unknown) => {
      if (hasBegun || !(error instanceof UnusableTarget)) throw error
      if (!(error instanceof StartupExitError)) observerFailure = error
    })
  if (!hasBegun) await runAll(visit)
}

async function runRound(
  visit: Visit,
  cases: readonly Case[],
  options: Options,
  isOver: () => boolean,
): Promise<void> {
  const atOnce = Math.max(
    1,
    Math.min(options.atOnce, Math.floor(visit.target.connections / connectionsPerCase)),
  )
  // Only a failure's transcript is ever shown, and a long run has thousands of others.
  const report = (result: Result) =>
    options.ended(result.outcome === 'passed' ? { ...result, transcript: [] } : result)
  for (const settings of dimensions.settings)
    for (const isLocal of [false, true])
      for (const origin of origins) {
        const group = cases.filter(
          ({ combination: of }) =>
            of!.settings === settings && of!.origin === origin && (of!.route.isLocal ?? false) === isLocal,
        )
        if (origin === 'memory')
          await severalAtOnce(group, atOnce, async (each) => {
            if (!isOver()) report(await visit.run(each))
          })
        else
          for (let at = 0; at < group.length && !isOver(); at += maxBatchSize)
            for (const result of await visit.runBatch(group.slice(at, at + maxBatchSize))) report(result)
      }
}
