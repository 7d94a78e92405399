/**
 * Runs the implementation's machines on xstate's own actors, instead of the tables of `compile.ts`. This is much slower, and shows
 * that they are ordinary xstate machines. The environment variable `ZOOSPEC_MACHINES=xstate` selects it for an entire process.
 */
import { type AnyStateMachine, type AnyStateNode, createActor, type EventObject } from 'xstate'
import { CompileError, stateValueOf, type Transition, transitionWatch } from './structure.js'

export type Engine = 'tables' | 'xstate'

// Machines are compiled while their modules load, in every thread and bundle, so no caller could pass this in. Browsers have no `process`.
export const engineOfProcess = parseEngine(globalThis.process?.env['ZOOSPEC_MACHINES'])

function parseEngine(text: string | undefined): Engine {
  if (text === undefined || text === '') return 'tables'
  if (text === 'tables' || text === 'xstate') return text
  throw new CompileError(`ZOOSPEC_MACHINES must be "tables" or "xstate", found "${text}"`)
}

/**
 * Builds a step function that restores an actor in the given state, and sends it the event. The pure `transition` wouldn't do,
 * because it defers the actions, and the guards of `always` must see what those have changed.
 * @param leaves the states, by their numbers
 */
export function stepOnActors(
  machine: AnyStateMachine,
  leaves: readonly AnyStateNode[],
  buildContext: (object: object) => object,
): (state: number, object: object, event: EventObject, taken?: Transition[]) => number {
  const values = leaves.map(({ path }) => stateValueOf(path))
  // To restore a snapshot, xstate searches everything that the context refers to for child actors. That would be the entire server.
  const logic = Object.create(machine, {
    restoreSnapshot: { value: (same: unknown) => same },
  }) as AnyStateMachine
  return (state, object, event, taken) => {
    const snapshot = machine.resolveState({ value: values[state]!, context: buildContext(object) })
    if (snapshot.status === 'done') return state
    const actor = createActor(logic, {
      snapshot,
      inspect(inspected) {
        if (inspected.type !== '@xstate.microstep') return
        for (const transition of inspected._transitions) transitionWatch.observer?.(transition)
        taken?.push(...inspected._transitions)
      },
    })
    // Without a listener, xstate would throw an action's error a second time, from a timer.
    actor.subscribe({ error: () => {} })
    actor.start().send(event)
    const after = actor.getSnapshot()
    if (after.status === 'error') throw after.error
    return values.findIndex((value) => after.matches(value))
  }
}
