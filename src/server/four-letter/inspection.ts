/** The data that four-letter words can read from a server. */
import type { SessionId, Zxid } from '../../../spec/vocabulary/index.js'
import type { ZxidDigest } from '../../core/tree/digest/tree-digest.js'
import type { Family } from '../metrics/family.js'

/** A connection in the answers to `stat` and `cons`. Times and latencies in milliseconds. */
export interface ConnectionView {
  /** As Java prints a socket address: `/127.0.0.1:40000`. */
  readonly address: string
  /** Whether it uses TLS. */
  readonly isSecure: boolean
  readonly reading: boolean
  readonly queued: number
  readonly received: number
  readonly sent: number
  /** 0n before the handshake. */
  readonly sessionId: SessionId
  readonly lastOperation: string
  readonly established: number
  readonly timeout: number
  /** -1 before the first. */
  readonly lastCxid: number
  readonly lastZxid: Zxid
  readonly lastResponse: number
  readonly lastLatency: number
  readonly minLatency: number
  readonly meanLatency: number
  readonly maxLatency: number
}

/** A name and its value, a line each. */
export type Figure = readonly [string, string | number]

/** Keys with their values. */
export type Listing<Key, Value> = Iterable<readonly [Key, readonly Value[]]>

/** The server as the words see it. An iterable has the keys of one moment, and reads each key's values when it gets there (WIRE-85). */
export interface Inspection {
  /** Apache's mask for its trace log: stored and returned for tools that set it. */
  traceMask: bigint
  version(): string
  latency(): { readonly min: number; readonly mean: number; readonly max: number }
  received(): number
  sent(): number
  outstanding(): number
  lastZxid(): Zxid
  mode(): string
  /** The reason why the server can't commit writes; undefined while it can. */
  stall(): string | undefined
  nodeCount(): number
  connectionCount(): number
  connections(): Iterable<ConnectionView>
  configuration(): readonly Figure[]
  /** The ensemble's members as text; undefined for a standalone server. */
  membership(): string | undefined
  environment(): readonly (readonly [string, string])[]
  /** Updates `lastSnapshot`, `directorySizes`, and the sizes in `configuration`. */
  measureFiles(): Promise<void>
  /** The newest snapshot on disk, with its time in milliseconds since 1970. */
  lastSnapshot(): { readonly zxid: Zxid; readonly time: number } | undefined
  directorySizes(): { readonly snapshots: number; readonly logs: number }
  /** Every figure of `mntr`. */
  metrics(): readonly Figure[]
  /** Digests of the tree after every 128th transaction, oldest first: equal on servers that have the same tree. */
  digests(): readonly ZxidDigest[]
  /** The figures of `metrics`, with types and labels for Prometheus. */
  families(): readonly Family[]
  /** The counted voters and those of `zoo.cfg`, if they differ or this server follows without a vote. */
  otherVoters(): string | undefined
  /** Sizes of a leader's proposals in bytes; -1 before the first. Undefined for other servers. */
  proposalSizes(): { readonly last: number; readonly min: number; readonly max: number } | undefined
  watchSummary(): { readonly connections: number; readonly paths: number; readonly total: number }
  watchesBySession(): Listing<SessionId, string>
  watchesByPath(): Listing<string, SessionId>
  /** Undefined on a learner, whose leader expires the sessions. */
  sessionsByExpiry(): readonly (readonly [number, readonly SessionId[]])[] | undefined
  /** Every session with its timeout in milliseconds, by id. */
  sessionTimeouts(): readonly (readonly [SessionId, number])[]
  /** Local sessions; undefined where there are none. */
  localSessionsByExpiry(): readonly (readonly [number, readonly SessionId[]])[] | undefined
  connectionsByExpiry(): readonly (readonly [number, readonly { address: string; sessionId: SessionId }[]])[]
  ephemerals(): readonly (readonly [SessionId, Iterable<string>])[]
  resetConnectionStats(): void
  resetServerStats(): void
}
