/** The commands of the sessions' model test, for an ensemble of three servers. */
import type { SessionSettings } from '../../../spec/session/timeouts.js'
import type { ConnectRequest } from '../../../spec/vocabulary/index.js'

export const sids = [1, 2, 3] as const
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

/** `upgraded`: sessions start as local ones, and may become global. */
export type SessionKind = 'global' | 'local' | 'upgraded'

/** `write` creates a persistent znode, and `own` an ephemeral one. `lock` creates the one ephemeral that all sessions compete for. */
export type RequestKind = 'read' | 'auth' | 'write' | 'own' | 'ownInMulti' | 'lock' | 'close'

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

export type Fault =
  /** No disk finishes a sync until `commit`, so transactions are ordered but don't take effect. */
  | { readonly type: 'hold' | 'commit' }
  /** A learner receives nothing from its leader until `catchUp`. It still forwards requests. */
  | { readonly type: 'lag'; readonly server: number }
  | { readonly type: 'catchUp' }
  /** A learner restarts, which takes a tick. */
  | { readonly type: 'restart'; readonly server: number; readonly losesDisk: boolean }
  /** The leader crashes, and a tick later `server` leads if no vote is better. The held transactions are in all logs, or in none. */
  | { readonly type: 'elect'; readonly server: number; readonly keepsHeld: boolean }
  /** All servers but this learner crash, and it becomes read-only until `elect`. */
  | { readonly type: 'loseQuorum'; readonly server: number }
  | { readonly type: 'setClocks'; readonly hours: number }

/** A request, with a number that serves as its xid and names its znode. */
export interface Numbered {
  readonly kind: RequestKind
  readonly number: number
}

/** A command as both sides perform it: with numbers for the clients' names, and a wait of one tick. */
export type Step =
  | {
      readonly type: 'connect'
      readonly connection: number
      readonly server: number
      readonly request: ConnectRequest
    }
  | { readonly type: 'disconnect'; readonly connection: number }
  | { readonly type: 'send'; readonly connection: number; readonly requests: readonly Numbered[] }
  | { readonly type: 'tick' }
  | Fault

export const pathOf = ({ kind, number }: Numbered): string => (kind === 'lock' ? '/n' : `/n${number}`)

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
