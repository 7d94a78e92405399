/**
 * Every request of clients as a plain value: the content of the wire format without its bytes. A null buffer, vector or string
 * (jute length -1) is `null`.
 */
import type { ArgumentKind, PlainArguments } from './field-kinds.js'
import type { OperationName, operations, OperationWith } from './operations.js'
import type { Bytes, Zxid } from './records.js'

/** The value of each kind of argument. */
export interface ArgumentValues extends PlainArguments {
  writes: readonly MultiOp[]
  reads: readonly MultiReadOp[]
}

/** One object type for operations with the same arguments. */
type RequestRecord<Op extends OperationName, Kinds = (typeof operations)[Op]['request']> = {
  readonly [Name in 'op' | keyof Kinds]: Name extends keyof Kinds
    ? ArgumentValues[Kinds[Name] & ArgumentKind]
    : Op
}

/** The requests of these operations, with one case for each. */
export type RequestOf<Op extends OperationName = OperationName> = { [Each in Op]: RequestRecord<Each> }[Op]

// The operations of each group share a case of `Request`, so that a generic function can build any of them.
type CreationName = 'create' | 'create2' | 'createContainer'
type WatchingReadName = 'exists' | 'getData' | 'getChildren' | 'getChildren2'
type GroupedRequest =
  | RequestRecord<CreationName>
  | RequestRecord<WatchingReadName>
  | RequestRecord<'getACL' | 'sync' | 'getAllChildrenNumber'>
  | RequestRecord<'checkWatches' | 'removeWatches'>
  | RequestRecord<'whoAmI' | 'ping' | 'closeSession'>

/** A request: `op` names its operation, and {@link operations} lists its other fields. */
export type Request = GroupedRequest | RequestOf<Exclude<OperationName, GroupedRequest['op']>>

/** The operations that can be parts of a `multi`. */
export type MultiOp =
  | RequestRecord<CreationName>
  | RequestOf<Exclude<OperationWith<{ partOf: 'multi' }>, CreationName>>

/** The operations that can be parts of a `multiRead`. */
export type MultiReadOp = RequestOf<OperationWith<{ partOf: 'multiRead' }>>

/** A client's watches, which it sends when it reconnects. */
export interface WatchesToSet {
  /** The last zxid that the client saw. */
  readonly relativeZxid: Zxid
  readonly dataWatches: readonly string[]
  readonly existWatches: readonly string[]
  readonly childWatches: readonly string[]
}

/** The handshake's first frame (jute `ConnectRequest`, with the read-only flag that newer clients append). */
export interface ConnectRequest {
  readonly protocolVersion: number
  readonly lastZxidSeen: Zxid
  /** Milliseconds. */
  readonly timeOut: number
  /** 0 asks for a new session. */
  readonly sessionId: bigint
  readonly passwd: Bytes
  /** Absent when the client is too old to send it. */
  readonly readOnly?: boolean
}
