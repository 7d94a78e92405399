/** The interfaces around the sans-I/O `session-connection.ts`: the host that provides sockets, clock and randomness, and the events it emits. */
import type { Notification, SessionId } from '../../spec/vocabulary/index.js'
import type { SaslExchange } from '../base/sasl/exchange.js'
import type { LeaseClock } from './session/session-lease.js'
import type { WatchedLists } from './watches/set-watches.js'
import type { SearchHost } from './session/writable-search.js'

/** The platform of a client: sockets, clock and random numbers. */
export interface ClientHost extends LeaseClock, SearchHost {
  /** Connects to the next server, or again to the last. The host then calls the connection's `opened`, `received` and `lost`. */
  open(isAgain?: boolean): void
  send(bytes: Uint8Array): void
  /** The address that was opened last, for errors. */
  readonly server?: string
  /** Whether connections are encrypted, for errors. */
  readonly usesTls?: boolean
  /** Closes the connection at once. `lost` does not report that. */
  close(): void
  /** From 0 to 1. */
  random(): number
}

/** What a client reports to the application. */
export interface ClientEvents {
  connected(): void
  /** The server has accepted the SASL login and all identities, if there are any. */
  authenticated?(): void
  disconnected(): void
  /** The session has ended. */
  expired(): void
  closed(): void
  notified(event: Notification['event']): void
  /** CLIENT-41: the watched paths to register again after a reconnection. */
  watches(): WatchedLists
}

export interface Identity {
  readonly scheme: string
  readonly credentials: Uint8Array
}

/** Begins to authenticate by SASL with a server, whose address is `HOST:PORT`. */
export type Authentication = (server: string) => SaslExchange

export interface SessionOptions {
  /** Milliseconds. */
  readonly timeout: number
  readonly servers: number
  readonly identities: readonly Identity[]
  /** CLIENT-19: the SASL mechanism, which runs on each new connection. */
  readonly authentication?: Authentication | undefined
  /** The longest request that the servers take, in bytes. */
  readonly maxBuffer: number
  /** Whether a server without a quorum is better than none. */
  readonly readOnly: boolean
  /** CLIENT-51: whether only a quorum renews a lock's lease, rather than any reply. */
  readonly quorumLease?: boolean
  /** Milliseconds that one server gets for its handshake; by default its share of the timeout (CLIENT-11). */
  readonly attemptTimeout?: number
  /** Whether a new session may see older data than the last one, as on a server that has restarted empty (CLIENT-13). */
  readonly acceptsOlderData?: boolean
  /** A session to continue. */
  readonly session?: { readonly id: SessionId; readonly password: Uint8Array }
}
