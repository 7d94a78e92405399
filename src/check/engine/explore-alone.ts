/**
 * Runs the model checker's breadth-first search in one thread and without files, for the browser. It stops at the first
 * violation. If there is none, it checks that every state can reach the model's goal.
 *
 * `space` is the model with encoded states, and `space.plain` the original. Its goal is a condition such as "a leader is
 * established". The `Explorer` and the goal's check are written for a pool of threads, so this file sets up a pool of one.
 * A finding is a violation with the hash of its state, and `explain` rebuilds the path to it.
 */
import { amount } from '../../base/text/format-numbers.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import type { Finding } from '../model/findings.js'
import type { Space } from '../model/space.js'
import { type CheckResult, unknownCounts } from './check-result.js'
import { explain, findUnreachableGoal } from './explain-findings.js'
import { Explorer, maskOfBits } from './explorer.js'
import { distinctStates, generatedStates, makeSharedCounters, total } from './shared-counters.js'
import { verdictOf } from './verdict.js'
import { VisitedSet } from './visited.js'
import type { PoolWorker } from './worker.js'

interface AloneOptions {
  /** The model's name and bounds, which a counterexample records. */
  readonly request: ModelRequest
  /** The search stops at about this many distinct states. */
  readonly maxStates: number
  /** A monotonic clock, in milliseconds. */
  now(): number
  /** Called every 100 ms or so. */
  onProgress(progress: {
    readonly generated: number
    readonly distinct: number
    readonly depth: number
  }): void
}

export interface AloneResult extends CheckResult {
  readonly found: Counterexample | null
}

const timeSliceMs = 100
const threadCount = 1
const threadNumber = 0
/** The table of visited states starts with space for this many, and doubles when it is full. */
const initialStates = 100_000
/** States are compared by a hash of two 32-bit halves. All bits of each half are used. */
const fingerprintBits = 32

export async function exploreAlone(
  space: Space,
  { request, maxStates, now, onProgress }: AloneOptions,
): Promise<AloneResult> {
  const begin = now()
  const counters = makeSharedCounters(threadCount)
  let visited = VisitedSet.make(initialStates, /* shared */ false)
  const options = { fingerprintBits, maxStates, maxViolations: 1 }
  // A browser has no portable measure of its heap, so only `maxStates` limits the memory.
  const thread = { heapIsFull: () => false, now }
  const explorer = new Explorer(space, visited, options, counters, threadNumber, thread)
  let depth = 0
  const counts = () => ({
    generated: total(counters, generatedStates),
    distinct: total(counters, distinctStates),
    depth,
  })
  const growTable = () => {
    const table = visited.grow()
    visited = table.visited
    explorer.regrow(visited, table.moved)
  }
  const explored = () => ({ space, visited, fingerprintMask: maskOfBits(fingerprintBits), request })
  const end = (found: Counterexample | null, { isExhausted }: { isExhausted: boolean }): AloneResult => {
    const [violations, covered] = [found === null ? [] : [found], space.coverage()]
    return {
      ...unknownCounts,
      ...counts(),
      verdict: verdictOf(violations, isExhausted, covered),
      seconds: (now() - begin) / 1000,
      exhausted: isExhausted,
      bounds: isExhausted || found !== null ? [] : [`${amount(maxStates)} states`],
      stopped: null,
      reductions: space.reductions,
      replaced: space.plain.replaced ?? [],
      collision: 0,
      memoryBytes: 0,
      violations,
      covered,
      found,
    }
  }
  const endAt = (finding: Finding) => end(explain(explored(), finding), { isExhausted: false })
  // `seed` queues the initial states. `advance` moves to the next depth, and returns its number of states. `explore`
  // expands them until they are `done`, the table is `full`, the `limit` of states is reached, or the time slice ends.
  let report = explorer.seed()
  if (report.findings[0] !== undefined) return endAt(report.findings[0])
  for (let waiting = explorer.advance(); waiting > 0; waiting = explorer.advance(), depth++) {
    do {
      report = explorer.explore(timeSliceMs)
      onProgress(counts())
      if (report.findings[0] !== undefined) return endAt(report.findings[0])
      if (report.status === 'limit') return end(null, { isExhausted: false })
      if (report.status === 'full') growTable()
    } while (report.status !== 'done')
  }
  if (space.plain.goal === undefined) return end(null, { isExhausted: true })
  // The goal's check queries the state graph that each worker of a pool has recorded.
  const onlyWorker: Pick<PoolWorker, 'hasServedAllRequests' | 'reach'> = {
    hasServedAllRequests: async () => explorer.edges.hasServedAllRequests(),
    reach: async (results, aim) => explorer.edges.reach(results, aim),
  }
  return end(await findUnreachableGoal(explored(), [onlyWorker]), { isExhausted: true })
}
