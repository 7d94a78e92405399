/**
 * An ensemble with fewer states: only what a slow server can delay is a step. That is a follower that takes a proposal or finds its
 * leader gone, a leader that writes to its log, and every step of the world. All else, such as a whole synchronization, follows at once.
 */
import type { Packet } from '../../../../spec/broadcast/broadcast-types.js'
import { isServing } from '../../../../spec/ensemble/ensemble-invariants.js'
import type { Event, Server } from '../../../../spec/ensemble/ensemble-server.js'
import type { Model, ToldMessage } from '../../model/model.js'
import type { NetworkAction, NetworkState } from '../../model/network.js'
import { networkModel } from '../../spaces/network-model.js'
import type { AnyNetwork } from '../../spaces/network-values.js'

type State = NetworkState<Server, Packet, unknown>
type Action = NetworkAction<Event>

/** Whether a server takes an event by itself at once. */
export const isPromptEvent = (server: Server, { type }: Event): boolean =>
  type !== 'LOG' || server.life !== 'leading'

/** Whether a server takes a packet at once; null is the end of a connection. */
export function isPromptPacket(server: Server, packet: Packet | null): boolean {
  if (!isServing(server)) return true
  return packet === null ? server.life === 'leading' : packet.type !== 'PROPOSAL'
}

/** The plain model, which describes steps. `procedure-network-space.ts` explores the same. */
export function withPromptSteps(network: AnyNetwork): Model<State, Action> {
  const plain = networkModel(network) as unknown as Model<State, Action>

  function isPrompt({ locals, channels }: State, action: Action): boolean {
    if (action.kind === 'local') return isPromptEvent(locals[action.process]!, action.event)
    if (action.kind !== 'deliver') return false
    const { from, to, lane } = action
    return isPromptPacket(locals[to]!, channels[lane]![from]![to]![0]!)
  }

  const nextPrompt = (state: State): Action | undefined =>
    plain.actions(state).find((action) => isPrompt(state, action))

  /** The steps that one leads to, itself first, and the state after them. */
  function stepsFrom(state: State, action: Action) {
    const steps = []
    let at = state
    for (let next: Action | undefined = action; next !== undefined; next = nextPrompt(at)) {
      const before = at
      at = plain.next(before, next)
      steps.push({ before, action: next, after: at })
    }
    return { steps, end: at }
  }

  return {
    ...plain,
    next: (state, action) => stepsFrom(state, action).end,
    tell(state, action) {
      const told = stepsFrom(state, action).steps.map((step) =>
        plain.tell(step.before, step.action, step.after),
      )
      return { ...told[0]!, messages: withoutPrompt(told.flatMap(({ messages = [] }) => messages)) }
    },
  }
}

/** Messages that were sent before a step, or are under way after it. */
function withoutPrompt(messages: readonly ToldMessage[]): readonly ToldMessage[] {
  const left: ToldMessage[] = []
  for (const message of messages) {
    const { from, to, as } = message
    const sent = left.findIndex((each) => each.as === 'sent' && each.from === from && each.to === to)
    if (as === 'taken' && sent !== -1) left.splice(sent, 1)
    else left.push(message)
  }
  return left
}
