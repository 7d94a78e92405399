/**
 * Everything that a server needs from the operating system: disk, clock, sockets and randomness. `src/server/io` implements it,
 * and so does the simulation.
 */
import type { Id } from '../../spec/vocabulary/index.js'
import type { Clock } from '../base/platform/clock.js'
import type { Compression } from '../base/platform/compression.js'
import type { SaslMechanism } from '../base/sasl/exchange.js'
import type { Disk } from './storage/disk.js'
import type { Hash } from './requests/authenticate.js'
import type { ConnectionNumber, Transport } from './effects.js'
import type { Scale } from './limits.js'
import type { TlsMetrics } from './metrics/tls-metrics.js'

export interface TlsProtection {
  /** What the client's certificate proves. */
  readonly identities: readonly Id[]
}

/** The receiver of socket events, usually a `ServerCore`. */
export interface Inbound {
  /** @param protection only for connections by TLS */
  connectionOpened(id: ConnectionNumber, address: string, port: number, protection?: TlsProtection): void
  bytesReceived(id: ConnectionNumber, bytes: Uint8Array): void
  connectionClosed(id: ConnectionNumber): void
  /** The client has read the waiting output. */
  drained(id: ConnectionNumber): void
  /**
   * Whether a connection has requests or output that the server has put off only to give other connections their turn. If
   * the client half-closes its socket, the listener keeps it open while this is true, so that the replies are still sent.
   */
  awaitsTimeSlice?(id: ConnectionNumber): boolean
  /** Whether a connection has sent a four-letter word. The server closes it after the answer. */
  answersWord?(id: ConnectionNumber): boolean
  /** Called after each input, to send the output. */
  flush(): void
}

/** A port for plain text, which accepts TLS too with `client.portUnification`; or one for TLS only. */
export type PortKind = 'plain' | 'secure'

/** Where clients connect. */
export interface Listener extends Transport {
  /** Opens one of the ports. @returns its number; rejects if that fails */
  listen(
    inbound: Inbound,
    port: number,
    host: string | null,
    backlog: number,
    kind: PortKind,
  ): Promise<number>
  /** Directs new connections to this receiver. Open connections keep theirs. */
  serve(inbound: Inbound): void
  /** Passes the errors that a receiver throws to this function. They are uncaught otherwise. Call it before `listen`. */
  catchErrors?(caught: (error: unknown) => void): void
  /** Moves an open connection to this receiver. */
  hand(id: ConnectionNumber, inbound: Inbound): void
  /** Listens at another address from now on; connections live on. Rejects if that fails, and stays where it was. */
  move(port: number, host: string | null, kind: PortKind): Promise<number>
  /** Stops accepting; connections live on. */
  stopAccepting(): void
  /** Drops every connection and stops accepting. */
  destroy(): void
  /** Resolves when every connection has ended, or after `grace` milliseconds has ended them. */
  closed(grace: number): Promise<void>
}

/** Data about the process. */
export interface ProcessInfo {
  readonly id: number
  readonly version: string
  environment(): readonly (readonly [string, string])[]
  fileDescriptors(): { readonly open: number; readonly max: number }
}

export interface Outside {
  readonly disk: Disk
  readonly clock: Clock
  readonly listener: Listener
  /** What the listener counts, if it speaks TLS. */
  readonly tlsMetrics?: TlsMetrics
  /** From 0 to 1, 1 excluded. */
  readonly random: () => number
  /** For the hashes of paths, so that clients can't choose paths that collide. */
  readonly pathSeed?: number
  /**
   * 64 random hexadecimal digits that nobody can guess, for the passwords of a standalone server's sessions (SESSION-14c).
   * A simulation has none, because it must be repeatable.
   */
  readonly secret?: string
  /** The base values of the server's limits; `fullScale` by default. */
  readonly scale?: Scale | undefined
  readonly hash: Hash
  readonly compression: Compression
  readonly process: ProcessInfo
  /** For clients that authenticate by SASL, if it is configured. */
  readonly sasl?: SaslMechanism | undefined
}
