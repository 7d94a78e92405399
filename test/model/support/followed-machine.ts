/** A machine that xstate runs beside the code that a test compares it with. It records its transitions for the coverage. */
import {
  type AnyStateMachine,
  createActor,
  type EventFromLogic,
  type InputFrom,
  type SnapshotFrom,
} from 'xstate'
import type { Transition } from '../../../src/core/machine/structure.js'
import type { TransitionCoverage } from './transition-coverage.js'

export interface FollowedMachine<Machine extends AnyStateMachine> {
  /** @returns the transitions that the event caused, those without an event included */
  send(event: EventFromLogic<Machine>): readonly Transition[]
  readonly state: string
  readonly context: SnapshotFrom<Machine>['context']
}

export function follow<Machine extends AnyStateMachine>(
  machine: Machine,
  coverage: TransitionCoverage,
  input?: InputFrom<Machine>,
): FollowedMachine<Machine> {
  const taken: Transition[] = []
  const actor = createActor<AnyStateMachine>(machine, {
    input,
    inspect(event) {
      if (event.type === '@xstate.microstep') taken.push(...event._transitions)
    },
  }).start()
  return {
    send(event) {
      actor.send(event)
      for (const transition of taken) coverage.add(transition)
      return taken.splice(0)
    },
    get state() {
      return actor.getSnapshot().value as string
    },
    get context() {
      return actor.getSnapshot().context as SnapshotFrom<Machine>['context']
    },
  }
}
