/**
 * The tree of znodes: applies committed transactions and answers reads. Applying a transaction twice changes nothing, so a log
 * can be replayed over a fuzzy snapshot (FILES-46).
 */
import {
  ErrorCode,
  EventType,
  type Acl,
  type Bytes,
  type MultiResult,
  type Request,
  OpCode,
  type Result,
  type Zxid,
} from '../../../spec/vocabulary/index.js'
import { containerOwner, ownerOfTtl } from './ephemeral-owner.js'
import { configPath, nameOf, parentOf } from './paths.js'
import type { FrozenTree } from './frozen-tree.js'
import type { MultiTxnPart, Transaction, Txn, TxnHeader } from './txn.js'
import { ZnodeTable } from './znode-table.js'

export type { TreeOptions } from './znode-table.js'

/** Called for each change, in the order in which watches fire, with the znode's ACL or its last one. */
export type ChangeListener = (type: EventType, path: string, acl: readonly Acl[]) => void

/** The result of a read or a transaction as its client gets it, or an error's code. */
export type Answer = Result | Failure
type Failure = Extract<MultiResult, { readonly op: 'error' }>

const noNode: Failure = { op: 'error', err: ErrorCode.NoNode }
const deleted = { op: 'delete' } as const
const checked = { op: 'check' } as const
const closed = { op: 'closeSession' } as const
/** A new session gets a handshake, not a result. */
const noResult: Failure = { op: 'error', err: ErrorCode.Ok }

export class DataTree extends ZnodeTable {
  /** The last write, for replies to clients (SERVICE-62). After a snapshot of an epoch without a write, it is the snapshot's zxid. */
  lastWriteZxid: Zxid = 0n
  private processed: Zxid = 0n

  /** The last transaction that was applied, or the beginning of a later epoch that has none. */
  get lastProcessedZxid(): Zxid {
    return this.processed
  }

  set lastProcessedZxid(zxid: Zxid) {
    this.processed = this.lastWriteZxid = zxid
  }

  /** An epoch begins without a transaction (BROADCAST-10). */
  beginEpoch(zxid: Zxid): void {
    this.processed = zxid
  }

  /** FILES-24: applies a transaction that has been agreed on. */
  apply({ header, txn, digest }: Transaction, onChange: ChangeListener, asked?: Request): Answer {
    if (header.zxid > this.processed) this.processed = this.lastWriteZxid = header.zxid
    if (isChange(txn) && header.zxid > this.lastChangeZxid) this.lastChangeZxid = header.zxid
    const applied = this.applyTxn(header, txn, onChange, asked)
    this.quotas.flush()
    this.digest?.applied(header.zxid, digest)
    this.nodes.heap.compact()
    return applied
  }

  private applyTxn(header: TxnHeader, txn: Txn, onChange: ChangeListener, asked?: Request): Answer {
    switch (txn.op) {
      case 'multi':
        return { op: 'multi', results: this.applyMulti(header, asAsked(txn.txns, asked), onChange) }
      case 'setACL':
        return this.setAcl(txn.path, txn.acl, txn.version)
      case 'createSession':
        return noResult
      case 'closeSession':
        this.closeSession(header, txn.paths, onChange)
        return closed
      // WIRE-54: a check is logged so when it succeeds.
      case 'error':
        return txn.err === ErrorCode.Ok ? checked : txn
      default:
        return this.applyPart(header, txn, onChange)
    }
  }

  private applyPart(header: TxnHeader, txn: MultiTxnPart, onChange: ChangeListener): MultiResult {
    switch (txn.op) {
      case 'create':
      case 'create2':
        return this.create(header, txn, txn.ephemeral ? header.clientId : 0n, onChange)
      case 'createContainer':
        return this.create(header, txn, containerOwner, onChange)
      case 'createTTL':
        return this.create(header, txn, ownerOfTtl(txn.ttl), onChange)
      case 'delete':
      case 'deleteContainer':
        return this.delete(header, txn.path, onChange)
      case 'setData':
        return this.setData(header, txn.path, txn.data, txn.version, onChange)
      case 'check':
        return checked
      case 'error':
        return txn
    }
  }

  /** SERVICE-31, WIRE-62, TREE-81: a multi itself has no error, whatever the results of its parts. */
  private applyMulti(
    header: TxnHeader,
    parts: readonly MultiTxnPart[],
    onChange: ChangeListener,
  ): MultiResult[] {
    const at = parts.findIndex((part) => part.op === 'error')
    if (at === -1) return parts.map((part) => this.applyPart(header, part, onChange))
    // TREE-81: before the part that failed: nothing wrong, but nothing done; after it: never looked at.
    return parts.map((part, i) => {
      const own = part.op === 'error' ? part.err : ErrorCode.RuntimeInconsistency
      return { op: 'error', err: i < at ? ErrorCode.Ok : own }
    })
  }

  private create(
    header: TxnHeader,
    txn: Extract<MultiTxnPart, { readonly parentCVersion: number }>,
    owner: bigint,
    onChange: ChangeListener,
  ): MultiResult {
    const { path } = txn
    this.quotas.writing(path)
    const parentPath = parentOf(path) ?? ''
    const name = nameOf(path)
    const parent = this.nodes.get(parentPath)
    if (parent === undefined) return noNode
    const creations = txn.parentCVersion === -1 ? (parent.creations + 1) | 0 : txn.parentCVersion
    // Also when the znode is there already: a fuzzy snapshot may have the child and not the parent's count.
    if (creations > parent.creations) {
      // TREE-41, TREE-44
      this.changing(parentPath, parent)
      parent.creations = creations
      parent.pzxid = header.zxid
      this.changed(parentPath, parent)
    }
    const there = this.nodes.get(path)
    if (there !== undefined) {
      if (this.nodes.isChild(there, parent) || path === '/') {
        this.learnAcl(path, txn.acl, header.zxid)
        return { op: 'error', err: ErrorCode.NodeExists }
      }
      // A log replayed over a fuzzy snapshot may delete a parent that was created again since, and leave its children. The
      // log creates them again, so the old ones must not count.
      this.remove(path, there)
    }

    const node = this.nodes.add(path, txn.data, txn.acl)
    node.czxid = node.mzxid = node.pzxid = header.zxid
    node.ctime = node.mtime = header.time
    if (owner !== 0n) node.ephemeralOwner = owner
    this.insert(path, node, parent)
    // As Apache does, before a counting znode gets its counts.
    const result: MultiResult =
      txn.op === 'create'
        ? { op: 'create', path }
        : { op: header.type === OpCode.multi ? 'create2' : txn.op, path, stat: this.stat(node) } // TREE-82
    this.quotas.created(parentPath, name, path, node)
    onChange(EventType.NodeCreated, path, node.acl) // TREE-41, WATCHER-30
    onChange(EventType.NodeChildrenChanged, parentPath === '' ? '/' : parentPath, parent.acl)
    return result
  }

  /** ACL-25: the log creates a znode again that a fuzzy snapshot has without its ACL. */
  private learnAcl(path: string, acl: readonly Acl[], zxid: Zxid): void {
    const node = this.nodes.get(path)
    if (node?.czxid === zxid && this.listless.delete(path)) this.nodes.setAcl(node, acl) // no snapshot is under way
  }

  private delete(header: TxnHeader, path: string, onChange: ChangeListener): MultiResult {
    this.quotas.writing(path)
    const parentPath = parentOf(path) ?? ''
    const name = nameOf(path)
    const parent = this.nodes.get(parentPath)
    if (parent === undefined) return noNode
    if (header.zxid > parent.pzxid) {
      this.changing(parentPath, parent)
      parent.pzxid = header.zxid // TREE-50
      this.changed(parentPath, parent)
    }
    const node = this.nodes.get(path)
    if (node === undefined) return noNode
    this.quotas.deleting(parentPath, name)
    this.remove(path, node)
    onChange(EventType.NodeDeleted, path, node.acl) // TREE-50, WATCHER-32
    onChange(EventType.NodeChildrenChanged, parentPath === '' ? '/' : parentPath, parent.acl)
    return deleted
  }

  private setData(
    header: TxnHeader,
    path: string,
    data: Bytes | null,
    version: number,
    onChange: ChangeListener,
  ): MultiResult {
    this.quotas.writing(path)
    const node = this.nodes.get(path)
    if (node === undefined) return noNode
    this.changing(path, node)
    const more = this.replaceData(node, data)
    node.mtime = header.time // TREE-21, TREE-59
    node.mzxid = header.zxid
    node.version = version
    this.changed(path, node)
    const stat = this.stat(node)
    this.quotas.changed(path, 0, more)
    onChange(EventType.NodeDataChanged, path, node.acl) // TREE-59, WATCHER-31, RECONFIGURATION-63
    return header.type === OpCode.reconfig ? { op: 'getData', data, stat } : { op: 'setData', stat } // RECONFIGURATION-62
  }

  private setAcl(path: string, acl: readonly Acl[], version: number): Answer {
    const node = this.nodes.get(path)
    if (node === undefined) return noNode
    this.changing(path, node)
    this.nodes.setAcl(node, acl)
    this.listless.delete(path)
    node.aversion = version // TREE-65
    this.changed(path, node)
    return { op: 'setACL', stat: this.stat(node) }
  }

  // TREE-85, SERVICE-59; in no order that matters (SERVICE-45)
  private closeSession(header: TxnHeader, paths: readonly string[] | null, onChange: ChangeListener): void {
    for (const path of paths ?? []) this.delete(header, path, onChange)
    // Servers before 3.6 don't list a session's ephemerals.
    for (const path of [...this.ephemeralsOf(header.clientId)]) this.delete(header, path, onChange)
  }

  /** The tree as of the last transaction, while later ones are applied; to be released. */
  freeze(): FrozenTree {
    return this.freezeAt(this.lastProcessedZxid)
  }

  /**
   * RECONFIGURATION-64: sets `/zookeeper/config` without a transaction. @param version of the configuration, a zxid
   * @param time in milliseconds since 1970
   */
  setConfig(text: Uint8Array, version: Zxid, time: number): void {
    const node = this.nodes.get(configPath)
    if (node === undefined) return
    this.changing(configPath, node)
    this.replaceData(node, text)
    node.version = -1
    node.mzxid = version
    node.mtime = time
    this.changed(configPath, node)
  }
}

/** HISTORY-12: sessions and refused writes are no changes, because a server that was only read has nothing to lose. */
function isChange(txn: Txn | MultiTxnPart): boolean {
  if (txn.op === 'multi') return txn.txns.some(isChange)
  return txn.op !== 'createSession' && txn.op !== 'closeSession' && txn.op !== 'error' && txn.op !== 'check'
}

/** TREE-82: a part that is logged as `create` answers with a Stat if its client asked for `create2`. */
function asAsked(parts: readonly MultiTxnPart[], asked: Request | undefined): readonly MultiTxnPart[] {
  if (asked?.op !== 'multi') return parts
  return parts.map((part, at) =>
    part.op === 'create' && asked.ops[at]?.op === 'create2' ? { ...part, op: 'create2' } : part,
  )
}
