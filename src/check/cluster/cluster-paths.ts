/** For the coordinator of `check --cluster`: rebuilds counterexamples from distributed parent pointers, and runs the liveness check. */
import { counterexampleAlong } from '../engine/explain-findings.js'
import { passingAims } from '../engine/edge-log.js'
import type { Fingerprint } from '../engine/explorer.js'
import { neverServed } from '../engine/goal-reachability.js'
import { goalViolation } from '../model/findings.js'
import { loopFrom } from '../engine/loop-from.js'
import { type RebuiltPath, pathThrough } from '../engine/path-to-state.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import type { Space } from '../model/space.js'
import { type DeadEnd, shallowerOf } from './backward-search.js'
import type { ClusterTask, TaskResult } from './cluster-messages.js'
import type { Trail } from './cluster-part.js'

export class ClusterPaths {
  /** @param ask broadcasts a task to all processes, and collects their results */
  constructor(
    private readonly ask: (task: ClusterTask) => Promise<readonly TaskResult[]>,
    private readonly run: { readonly space: Space; readonly request: ModelRequest },
  ) {}

  /** A shortest path to a state. Its owner returns the ancestors that it has, and the `next` one, which another process owns. */
  async to(state: Fingerprint): Promise<RebuiltPath> {
    const steps: Fingerprint[] = []
    for (let at: Fingerprint | null = state; at !== null;) {
      const results: readonly TaskResult[] = await this.ask({ do: 'trail', of: at })
      const trail: Trail = results.flatMap((result) => result.trail ?? [])[0]!
      steps.push(...trail.steps)
      at = trail.next
    }
    // The mask -1 compares all bits of the fingerprints.
    return pathThrough(this.run.space, steps.reverse(), -1)
  }

  async explain(
    state: Fingerprint,
    violationOf: Parameters<typeof counterexampleAlong>[3],
    goOn?: typeof loopFrom,
  ): Promise<Counterexample> {
    const { space, request } = this.run
    return counterexampleAlong(space, request, await this.to(state), violationOf, goOn)
  }

  /** The counterexample for a state that can't reach the goal, if there is one. Every state must have been expanded. */
  async checkGoal(): Promise<readonly Counterexample[]> {
    const { space } = this.run
    const { goal } = space.plain
    if (goal === undefined) return []
    await this.spreadMarks()
    // Each process reports its shallowest state that can't reach the goal, and its shallowest dead end (`standstill`).
    const lost = (await this.ask({ do: 'lost' })).flatMap((result) => result.lost ?? [])
    const first = lost.map((each) => each.first).reduce(shallowerOf, null)
    // The model may also require that all requests are served in at least one state.
    const isDone = goal.isDone === undefined || lost.some((each) => each.isDone)
    if (first === null && isDone) return []
    const start = firstState(space)
    if (first === null || (!isDone && first.low === start.low && first.high === start.high))
      return [await this.explain(start, () => neverServed(space.plain))]
    const standstill =
      goal.lacks === undefined ? null : lost.map((each) => each.standstill).reduce(shallowerOf, null)
    const violationOf = (end: Int32Array) => goalViolation(space.plain, space.decode(end))
    return [await this.explain(standstill ?? first, violationOf, standstill === null ? loopFrom : undefined)]
  }

  /** Marks backwards, up to a fixed point: the states that reach the goal, then those that need not. */
  private async spreadMarks(): Promise<void> {
    await this.ask({ do: 'ask' })
    for (const aim of passingAims)
      for (let left = 1; left > 0;)
        left = (await this.ask({ do: 'spread', aim })).reduce((sum, result) => sum + result.left, 0)
  }
}

/** The initial state that comes first in the order of {@link shallowerOf}. */
function firstState(space: Space): Fingerprint {
  let first: DeadEnd | null = null
  space.initial(() => {
    // The table of visited states stores a half that is 0 as 1.
    first = shallowerOf(first, { low: space.low || 1, high: space.high || 1, depth: 0 })
  })
  return first!
}
