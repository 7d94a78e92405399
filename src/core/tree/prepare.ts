/** Turns a write into its transaction or its error. A multi is atomic. */
import {
  ErrorCode,
  type MultiOp,
  OpCode,
  type OperationWith,
  type RequestOf,
} from '../../../spec/vocabulary/index.js'
import type { Access } from '../acl/access.js'
import type { DataTree } from './data-tree.js'
import { OutstandingChanges } from './outstanding.js'
import { isReadablePart, normalizePart } from './create-modes.js'
import {
  Operations,
  type Place,
  type PrepareOptions,
  type ReconfigHandler,
  Refusal,
  type Requester,
  tooLong,
} from './operations.js'
import type { MultiTxnPart, Transaction, Txn, TxnHeader } from './txn.js'
import { partHeadSize, txnSize } from './txn-size.js'

export type { Place } from './operations.js'

/** The requests that become transactions. */
export type WriteRequest =
  | MultiOp
  | RequestOf<Exclude<OperationWith<{ kind: 'write' }>, MultiOp['op'] | 'deleteContainer' | 'reconfig'>>
  /** A reaping: the server's own, never a client's (TREE-88). */
  | { readonly op: 'deleteContainer'; readonly path: string }
  | ({ readonly op: 'reconfig' } & ReconfigHandler)
  | { readonly op: 'createSession'; readonly timeOut: number }

/** TREE-89: the body of every write that is refused for its length. */
export const tooLongTxn: Txn = { op: 'error', err: tooLong.err }

/** Validates writes against the tree and all proposed transactions, and records their changes. */
export class Preparer {
  readonly outstanding: OutstandingChanges
  private readonly operations: Operations

  constructor(
    tree: DataTree,
    access: Access,
    readonly options: PrepareOptions,
  ) {
    this.outstanding = new OutstandingChanges(tree)
    this.operations = new Operations(tree, this.outstanding, access, options)
  }

  /** Creates the transaction of a write, or an error transaction if it is rejected. */
  prepare(request: WriteRequest, by: Requester, place: Place): Transaction {
    const txn = request.op === 'multi' ? this.multi(request.ops, by, place) : this.single(request, by, place)
    const type = txn.op === 'error' ? OpCode.error : OpCode[request.op]
    const header = { clientId: by.sessionId, cxid: place.cxid, zxid: place.zxid, time: place.now, type }
    return this.signed(header, txn)
  }

  /** A transaction with the digest of the tree after it. It is prepared, or changes no znode. */
  signed(header: TxnHeader, txn: Txn): Transaction {
    const { digest } = this.outstanding
    return digest === undefined ? { header, txn } : { header, txn, digest }
  }

  private single(request: Exclude<WriteRequest, { op: 'multi' }>, by: Requester, place: Place): Txn {
    try {
      switch (request.op) {
        case 'setACL':
          return this.operations.setAcl(request, by, place)
        case 'reconfig':
          return this.operations.reconfig(request, by, place)
        case 'createSession':
          return { op: 'createSession', timeOut: request.timeOut }
        case 'closeSession':
          return this.operations.closeSession(by.sessionId, place)
        case 'deleteContainer':
          return this.operations.deleteContainer(request.path, place)
        // WIRE-54: a check is never logged as a transaction. An error of 0 has no effect either.
        case 'check':
          this.operations.check(request.path, request.version, by)
          return { op: 'error', err: ErrorCode.Ok }
        default:
          return this.part(request, by, place)
      }
    } catch (refusal) {
      if (refusal === tooLong) return tooLongTxn
      if (refusal instanceof Refusal) return { op: 'error', err: refusal.err }
      throw refusal
    }
  }

  // TREE-80, TREE-81: all parts or none, each after the changes of those before it.
  private multi(ops: readonly MultiOp[], by: Requester, place: Place): Txn {
    if (!ops.every(isReadablePart)) return { op: 'error', err: ErrorCode.MarshallingError } // TREE-83
    const mark = this.outstanding.mark()
    const txns: MultiTxnPart[] = []
    let failed = false
    // Parts that are not evaluated yet count as errors, so that the multi also fits if one fails.
    const errorSize = txnSize(tooLongTxn)
    let size = 4 + ops.length * (partHeadSize + errorSize)
    for (const op of ops) {
      if (failed) {
        txns.push({ op: 'error', err: ErrorCode.RuntimeInconsistency })
        continue
      }
      try {
        txns.push(this.part(normalizePart(op), by, place))
        size += txnSize(txns.at(-1)!) - errorSize
        this.operations.checkSize(size)
      } catch (refusal) {
        if (!(refusal instanceof Refusal)) throw refusal
        failed = true
        txns.push({ op: 'error', err: refusal.err })
        this.outstanding.rollback(mark) // TREE-81, SERVICE-21
        if (refusal === tooLong) return tooLongTxn
      }
    }
    this.outstanding.keep()
    return { op: 'multi', txns }
  }

  private part(op: MultiOp, by: Requester, place: Place): MultiTxnPart {
    switch (op.op) {
      case 'create':
      case 'create2':
      case 'createContainer':
      case 'createTTL':
        return this.operations.create(op, by, place)
      case 'delete':
        return this.operations.delete(op.path, op.version, by, place)
      case 'setData':
        return this.operations.setData(op, by, place)
      case 'check':
        return this.operations.check(op.path, op.version, by)
    }
  }
}
