/** Steps a machine with xstate's own `transition`. It is the fallback for parallel states that this folder's compilers don't support. */
import { type AnyMachineSnapshot, type AnyStateMachine, type EventObject, transition } from 'xstate'
import { CompileError } from './structure.js'

/**
 * The next snapshot, and the names of the plain actions, which it calls. Throws a {@link CompileError} for an action that
 * needs a running actor.
 */
export function stepByXstate(
  machine: AnyStateMachine,
  before: AnyMachineSnapshot,
  event: EventObject,
): { readonly after: AnyMachineSnapshot; readonly called: readonly string[] } {
  const [after, actions] = transition(machine, before, event)
  const called: string[] = []
  for (const { type, info, params, exec } of actions as readonly ExecutableAction[]) {
    if (type === 'xstate.log' || (type === 'xstate.raise' && params?.delay === undefined)) continue
    if (type.startsWith('xstate.'))
      throw new CompileError(
        `${machine.id}: ${type} on ${event.type} is not supported; a machine has no actors or timers here, so write a transition on an event`,
      )
    exec?.(info, params)
    called.push(type)
  }
  return { after, called }
}

interface ExecutableAction {
  readonly type: string
  readonly info: unknown
  readonly params: { readonly delay?: number } | undefined
  readonly exec: ((info: unknown, params: unknown) => void) | undefined
}
