/** Records the transitions that a model test takes, so that the test can assert that it took all of them. */
import type { AnyStateMachine } from 'xstate'
import { transitionsOf } from '../../../src/check/coverage/transitions-of.js'
import { type Transition, transitionWatch } from '../../../src/core/machine/structure.js'

export class TransitionCoverage {
  private readonly taken = new Set<Transition>()

  /** Records a transition of a machine that xstate itself runs, as `getTransitionData` returns it. */
  add(transition: Transition): void {
    this.taken.add(transition)
  }

  /** Records the transitions of all compiled machines, in implementation and spec, until `work` ends. */
  async during<Result>(work: () => Result | Promise<Result>): Promise<Result> {
    const earlier = transitionWatch.observer
    transitionWatch.observer = (transition) => this.add(transition)
    try {
      return await work()
    } finally {
      transitionWatch.observer = earlier
    }
  }

  /** @returns the transitions that were never taken, such as `watch.standard: CHANGED #1 WATCHER-36` */
  missed(...machines: readonly AnyStateMachine[]): readonly string[] {
    return machines
      .flatMap(transitionsOf)
      .filter(({ definition }) => !this.taken.has(definition))
      .map(({ definition, event, turn, rules }) =>
        [`${definition.source.id}:`, event || 'always', `#${turn}`, ...rules].join(' '),
      )
  }
}
