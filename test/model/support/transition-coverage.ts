/** Records the transitions that a model test takes, and the guards that it finds false, so that it can assert that it missed none. */
import { type AnyStateMachine, type AnyStateNode, type EventObject, StateNode } from 'xstate'
import { type DefinedTransition, transitionsOf } from '../../../src/check/coverage/transitions-of.js'
import { type Transition, transitionWatch } from '../../../src/core/machine/structure.js'

/** xstate reports no false guard. This method selects a state's transition on an event. */
const selector = StateNode.prototype as unknown as {
  next: (this: AnyStateNode, snapshot: unknown, event: EventObject) => Transition[] | undefined
}

export class TransitionCoverage {
  private readonly taken = new Set<Transition>()
  readonly declined = new Set<Transition>()

  /** Records a transition of a machine that xstate itself runs, as `getTransitionData` returns it. */
  add(transition: Transition): void {
    if (this.taken.has(transition)) return
    this.taken.add(transition)
    const { source, eventType } = transition
    const alternatives = eventType === '' ? source.always! : (source.transitions.get(eventType) ?? [])
    for (const earlier of alternatives.slice(0, alternatives.indexOf(transition))) this.declined.add(earlier)
  }

  /**
   * Records the transitions of all compiled machines, and the false guards of all machines, until `work` ends.
   * Search for paths before it, or the search would count.
   */
  async during<Result>(work: () => Result | Promise<Result>): Promise<Result> {
    const earlier = { ...transitionWatch }
    const { next } = selector
    const decline = (transition: Transition) => void this.declined.add(transition)
    transitionWatch.observer = (transition) => this.add(transition)
    transitionWatch.declined = decline
    selector.next = function (snapshot, event) {
      const selected = next.call(this, snapshot, event)
      if (selected === undefined) this.transitions.get(event.type)?.forEach(decline)
      return selected
    }
    try {
      return await work()
    } finally {
      Object.assign(transitionWatch, earlier)
      selector.next = next
    }
  }

  /** @returns the rules of the transitions that these machines have taken */
  rules(...machines: readonly AnyStateMachine[]): readonly string[] {
    return machines
      .flatMap(transitionsOf)
      .flatMap(({ definition, rules }) => (this.taken.has(definition) ? rules : []))
  }

  /** @returns the transitions that were never taken, such as `watch.standard: CHANGED #1 WATCHER-36` */
  missed(...machines: readonly AnyStateMachine[]): readonly string[] {
    return machines
      .flatMap(transitionsOf)
      .filter(({ definition }) => !this.taken.has(definition))
      .map((each) => [formatPlace(each), ...each.rules].join(' '))
  }

  /** @returns the missed transitions, and the guards that were never false, such as `follower.broadcast: LOG #1 not hasToLog` */
  missedOutcomes(...machines: readonly AnyStateMachine[]): readonly string[] {
    const neverFalse = machines
      .flatMap(transitionsOf)
      .filter(({ guard, definition }) => guard !== undefined && !this.declined.has(definition))
    return [
      ...this.missed(...machines),
      ...neverFalse.map((each) => `${formatPlace(each)} not ${each.guard}`),
    ]
  }
}

const formatPlace = ({ definition, event, turn }: DefinedTransition): string =>
  `${definition.source.id}: ${event || 'always'} #${turn}`
