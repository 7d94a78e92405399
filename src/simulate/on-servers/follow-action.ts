/** Replays one step of a model checker's counterexample on simulated or real servers, by dispatching its action to a `StepTaker`. */
import type { Packet } from '../../../spec/broadcast/broadcast-types.js'
import type { Notification } from '../../../spec/election/election-types.js'
import type { WalkedStep, EnvironmentAction } from './walked-path.js'

/** How the servers took a step: as in the scenario, differently, or not at all; `why` explains the latter two. */
export interface Match {
  readonly as: 'same' | 'other' | 'none'
  readonly why: string
}

export const same: Match = { as: 'same', why: '' }
export const other = (why: string): Match => ({ as: 'other', why })
export const none = (why: string): Match => ({ as: 'none', why })

/** Null is the end of a connection. */
export type ExpectedPacket = Packet | null

/** Makes servers take a step. Each function gets the step, with the spec's servers before and after it. */
export interface StepTaker {
  /** A server receives a message from another. */
  deliver(from: number, to: number, packet: ExpectedPacket, step: WalkedStep): Promise<Match>
  /** A server receives a notification of an election. */
  tell(from: number, to: number, expected: Notification, step: WalkedStep): Promise<Match>
  /** A server's wait in an election ends. */
  waitOver(sid: number, step: WalkedStep): Promise<Match>
  /** A leader synchronizes a learner. @param packets all messages on their way */
  synchronized(from: number, to: number, packets: readonly ExpectedPacket[], step: WalkedStep): Promise<Match>
  /** A server completes a write to its log. */
  log(sid: number, step: WalkedStep): Promise<Match>
  /** A server completes another write to its disk. */
  write(sid: number, step: WalkedStep): Promise<Match>
  /** Clients, crashes, elections, the network. */
  act(action: EnvironmentAction, step: WalkedStep): Promise<Match>
}

export function followAction(servers: StepTaker, step: WalkedStep): Promise<Match> {
  const { action, before, after } = step
  if (action.kind === 'world') return servers.act(action.action as EnvironmentAction, step)
  if (action.kind === 'deliver') {
    // The channel's oldest message. Only an election's notification has a `round`. Process indexes are sids minus 1.
    const [expected = null] = before.channels[action.lane]![action.from]![action.to]!
    const [from, to] = [action.from + 1, action.to + 1]
    return expected !== null && 'round' in expected
      ? servers.tell(from, to, expected, step)
      : servers.deliver(from, to, expected, step)
  }
  if (action.kind === 'lose')
    return Promise.resolve(none('what was sent last on a connection is not lost with it here'))
  const sid = action.process + 1
  const { event } = action
  if (event.type === 'SETTLE' || event.type === 'RESEND') return servers.waitOver(sid, step)
  if (event.type === 'SYNCHRONIZED') {
    const sent = after.channels[0]![action.process]![event.to - 1]!
    const packets = sent.map((packet) => (packet === null || 'round' in packet ? null : packet))
    return servers.synchronized(sid, event.to, packets, step)
  }
  return event.type === 'LOG' ? servers.log(sid, step) : servers.write(sid, step)
}

/** Packets that begin a synchronization. */
const synchronizing = ['DIFF', 'TRUNC', 'SNAP']

/** The kind of a packet, from its name. Packets of the same kind can replace each other. */
export function kindOf(name: string): string {
  const [type = ''] = name.split(' ')
  return synchronizing.includes(type) ? 'synchronization' : type
}
