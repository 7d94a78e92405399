/** A server's answers as plain values: the reply's header and its record. */
import type { PlainResults, ResultKind } from './field-kinds.js'
import type { OperationName, operations, OperationWith } from './operations.js'
import type { Bytes, WatcherEvent, Zxid } from './records.js'

/** The value of each kind of a result's field. */
export interface ResultValues extends PlainResults {
  parts: readonly MultiResult[]
}

/** One object type for operations with the same result. */
type ResultRecord<Op extends OperationName, Kinds = (typeof operations)[Op]['result']> = {
  readonly [Name in 'op' | keyof Kinds]: Name extends keyof Kinds
    ? ResultValues[Kinds[Name] & ResultKind]
    : Op
}

/** The results of these operations, with one case for each. */
export type ResultOf<Op extends OperationName> = { [Each in Op]: ResultRecord<Each> }[Op]

// The operations of each group share a case of the union, so that a generic function can build any of them.
type CreationResult = ResultRecord<'create2' | 'createContainer' | 'createTTL'>
type GroupedParts = CreationResult | ResultRecord<'delete' | 'check'>
type GroupedResult =
  | CreationResult
  | ResultRecord<'exists' | 'setData' | 'setACL'>
  | ResultRecord<'multi' | 'multiRead'>
  | ResultRecord<OperationWith<{ result: Record<string, never> }>>

/** The outcome of one part of a `multi` or `multiRead`. */
export type MultiResult =
  | GroupedParts
  | ResultOf<Exclude<OperationWith<{ partOf: string }>, GroupedParts['op']>>
  | { readonly op: 'error'; readonly err: number }

/** The record of a successful reply, named by the request's operation. That of `reconfig` is named `getData`. */
export type Result = GroupedResult | ResultOf<Exclude<OperationName, GroupedResult['op'] | 'reconfig'>>

/** A reply: header, and the record if `err` is 0. A failed `multi` has a record too. */
export interface Reply {
  readonly xid: number
  readonly zxid: Zxid
  readonly err: number
  readonly result?: Result
}

/** A notification as it leaves the server: a frame with xid -1. */
export interface Notification {
  readonly zxid: Zxid
  readonly event: WatcherEvent
}

/** The handshake's answer (jute `ConnectResponse`); `timeOut` 0 is a refusal. */
export interface ConnectResponse {
  readonly protocolVersion: number
  /** Milliseconds. */
  readonly timeOut: number
  readonly sessionId: bigint
  readonly passwd: Bytes
  /** Present when the request had it. */
  readonly readOnly?: boolean
}
