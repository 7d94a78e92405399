/**
 * Runs the model checker's breadth-first search in one thread and without files, for the browser. It stops at the first
 * violation. If there is none, it checks that every state can reach the model's goal.
 */
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import type { Finding } from '../model/findings.js'
import type { Space } from '../model/space.js'
import { explain, findUnreachableGoal } from './explain-findings.js'
import { Explorer, maskOfBits } from './explorer.js'
import { distinctStates, generatedStates, makeSharedCounters, total } from './shared-counters.js'
import { type Verdict, verdictOf } from './verdict.js'
import { Visited } from './visited.js'

interface AloneOptions {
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

export interface AloneResult {
  readonly verdict: Exclude<Verdict, 'found nothing'>
  readonly generated: number
  readonly distinct: number
  readonly depth: number
  readonly found: Counterexample | null
}

const timeSliceMs = 100

export async function exploreAlone(
  space: Space,
  { request, maxStates, now, onProgress }: AloneOptions,
): Promise<AloneResult> {
  const shared = makeSharedCounters(1)
  let visited = Visited.make(100_000, false)
  const options = { fingerprintBits: 32, maxStates, maxViolations: 1 }
  const explorer = new Explorer(space, visited, options, shared, 0, { heapIsFull: () => false, now })
  let depth = 0
  const counts = () => ({
    generated: total(shared, generatedStates),
    distinct: total(shared, distinctStates),
    depth,
  })
  const grow = () => {
    const grown = visited.grow()
    visited = grown.visited
    explorer.regrow(visited, grown.moved)
  }
  const explored = () => ({ space, visited, fingerprintMask: maskOfBits(options.fingerprintBits), request })
  const end = (found: Counterexample | null, isExhausted: boolean): AloneResult => {
    const verdict = verdictOf(found === null ? [] : [found], isExhausted, space.coverage())
    return { ...counts(), verdict, found }
  }
  const endAt = (finding: Finding) => end(explain(explored(), finding), false)
  let report = explorer.seed()
  if (report.findings[0] !== undefined) return endAt(report.findings[0])
  for (let waiting = explorer.advance(); waiting > 0; waiting = explorer.advance(), depth++) {
    do {
      report = explorer.explore(timeSliceMs)
      onProgress(counts())
      if (report.findings[0] !== undefined) return endAt(report.findings[0])
      if (report.status === 'limit') return end(null, false)
      if (report.status === 'full') grow()
    } while (report.status !== 'done')
  }
  const stuck =
    space.plain.goal === undefined
      ? null
      : await findUnreachableGoal(explored(), [
          {
            isDone: async () => explorer.edges.isDone(),
            reach: async (marked, aim) => explorer.edges.reach(marked, aim),
          },
        ])
  return end(stuck, true)
}
