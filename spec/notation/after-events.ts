/** Turns xstate's `after` into transitions on events, because a model has no clock, and decides itself when a timer fires. */
import { type AnyStateMachine, type AnyStateNode, createMachine } from 'xstate'

/** The firing of a timer, such as `after 50`. */
export interface AfterEvent {
  readonly type: `after ${string}`
}

export const isAfterEvent = (event: { readonly type: string }): event is AfterEvent =>
  event.type.startsWith('after ')

/** Only these machines run in models that fire timers. The others keep their `after`, which the checker refuses. */
const roles = ['leader', 'follower']

/** Returns the same machine if it has no timer. */
export function withAfterEvents(machine: AnyStateMachine): AnyStateMachine {
  if (!roles.includes(machine.id) || !hasTimers(machine.root)) return machine
  return createMachine(
    definitionOf(machine.root),
    machine.implementations as Parameters<typeof createMachine>[1],
  )
}

const hasTimers = ({ config, states }: AnyStateNode): boolean =>
  config.after !== undefined || Object.values<AnyStateNode>(states).some(hasTimers)

function definitionOf(node: AnyStateNode): object {
  const { after = {}, ...config } = node.config
  const timers = Object.entries(after).map(([delay, transitions]) => [eventOf(node, delay), transitions])
  const states = Object.entries<AnyStateNode>(node.states).map(([key, inner]) => [key, definitionOf(inner)])
  return {
    ...config,
    on: { ...config.on, ...Object.fromEntries(timers) },
    ...(states.length > 0 && { states: Object.fromEntries(states) }),
  }
}

/** A state's transition hides an outer one on the same event, so equal delays need different events. */
function eventOf(node: AnyStateNode, delay: string): AfterEvent['type'] {
  for (let outer = node.parent; outer !== undefined; outer = outer.parent)
    if (Object.hasOwn(outer.config.after ?? {}, delay)) return `after ${delay} in ${node.path.join('.')}`
  return `after ${delay}`
}
