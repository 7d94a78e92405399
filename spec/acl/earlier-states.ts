/** Deprecated names of the permission machine's states, for programs and variants that still use them. */
import type { AnyStateMachine } from 'xstate'

/** Maps the current name of each renamed state to its deprecated name. */
export const earlierPermissionStates = {
  checkingEnforcement: 'firstCheck',
  checkingSuperUser: 'secondCheck',
  checkingEntries: 'thirdCheck',
} as const

/**
 * Makes the deprecated state names work in lookups by name or id. The aliases are not enumerable, so diagrams and the checker
 * don't see them.
 */
export function aliasEarlierStates(machine: AnyStateMachine): AnyStateMachine {
  for (const [today, earlier] of Object.entries(earlierPermissionStates)) {
    if (!(today in machine.states)) continue
    for (const states of [machine.states, machine.config.states!])
      Object.defineProperty(states, earlier, { value: Reflect.get(states, today), configurable: true })
    const { idMap } = machine as unknown as { idMap: Map<string, unknown> }
    idMap.set(`${machine.id}.${earlier}`, machine.states[today])
  }
  const provide: AnyStateMachine['provide'] = (implementations) =>
    aliasEarlierStates(Object.getPrototypeOf(machine).provide.call(machine, implementations))
  return Object.defineProperty(machine, 'provide', { value: provide, configurable: true })
}
