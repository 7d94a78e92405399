/** The commands of the sessions' model test, for an ensemble of three voters and an observer. */
import type { Fault, RequestKind } from '../../../spec/session/ensemble/ensemble-steps.js'
import type { SessionSettings } from '../../../spec/session/timeouts.js'

export * from '../../../spec/session/ensemble/ensemble-steps.js'

export const voters = [1, 2, 3] as const
export const observer = 4
export const sids = [...voters, observer] as const
export const settings: SessionSettings = {
  tickTime: 2000,
  minSessionTimeout: 4000,
  maxSessionTimeout: 10_000,
}

/**
 * Commands happen this many milliseconds into a tick. By then the servers have noticed the last tick's end, and a learner's next
 * report still arrives in this tick. So the tick in which a session expires doesn't depend on the phases of the servers' timers.
 */
export const phase = 400

/** How a handshake differs from the usual one, which has seen no zxid and accepts a read-only server. An old client sends no `readOnly` byte. */
export const oddities = [
  'wrongPassword',
  'shortPassword',
  'seenLatest',
  'seenMore',
  'needsWrites',
  'isOld',
] as const
export type Oddity = (typeof oddities)[number]

export type Command =
  | Handshake
  | { readonly type: 'disconnect'; readonly client: string }
  | { readonly type: 'send'; readonly client: string; readonly requests: readonly RequestKind[] }
  | { readonly type: 'word'; readonly server: number }
  | { readonly type: 'wait'; readonly ticks: number }
  | Fault

export interface Handshake {
  readonly type: 'connect'
  readonly client: string
  readonly server: number
  readonly timeOut: number
  /** The client whose session it asks for; absent for a new session. */
  readonly session?: string
  readonly oddity?: Oddity | undefined
}

export const open = (client: string, server: number, timeOut = 4000, oddity?: Oddity): Command => ({
  type: 'connect',
  client,
  server,
  timeOut,
  oddity,
})
/** The client asks for the session of `a`, unless `session` names another. */
export const renew = (client: string, server: number, options: Partial<Handshake> = {}): Command => ({
  type: 'connect',
  client,
  server,
  timeOut: 4000,
  session: 'a',
  ...options,
})
export const send = (client: string, ...requests: readonly RequestKind[]): Command => ({
  type: 'send',
  client,
  requests,
})
export const disconnect = (client: string): Command => ({ type: 'disconnect', client })
export const word = (server: number): Command => ({ type: 'word', server })
export const wait = (ticks: number): Command => ({ type: 'wait', ticks })
export const hold: Command = { type: 'hold' }
export const commit: Command = { type: 'commit' }
export const lag = (server: number): Command => ({ type: 'lag', server })
export const catchUp: Command = { type: 'catchUp' }
export const restart = (server: number, losesDisk = false): Command => ({
  type: 'restart',
  server,
  losesDisk,
})
export const elect = (server: number, keepsHeld = true): Command => ({ type: 'elect', server, keepsHeld })
export const loseQuorum = (server: number): Command => ({ type: 'loseQuorum', server })
export const setClocks = (hours: number): Command => ({ type: 'setClocks', hours })
