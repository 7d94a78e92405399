/**
 * Validates each write and computes its changes. The order of the checks is part of the protocol: clients see which error wins.
 *
 * The tree itself changes only at the commit. Until then, `outstanding` has each znode as it will be after all proposed writes:
 * `expected` reads that state, `successor` copies it for a change, and `record` stores the copy.
 */
import {
  ErrorCode,
  type Acl,
  type AskedAcl,
  type Bytes,
  type Id,
  type MultiOp,
  type Request,
  type SessionId,
  type Zxid,
} from '../../../spec/vocabulary/index.js'
import type { Access } from '../acl/access.js'
import type { AccessRequest } from '../acl/permission-check.js'
import type { DataTree } from './data-tree.js'
import { successor, type ExpectedZnode, type OutstandingChanges } from './outstanding.js'
import { containerOwner, isValidTtl, kindOf, ownerOfTtl } from './ephemeral-owner.js'
import { configPath, parentOf, pathProblem, specialPaths } from './paths.js'
import { exceedsHardLimit, limitPath, parseQuota, statPath } from './quota.js'
import { isEphemeralMode, isKnownMode, isSequential, isTtlMode } from './create-modes.js'
import type { MultiTxnPart, Txn } from './txn.js'
import { aclEntrySize, envelopeSize, txnSize } from './txn-size.js'

/** The sender of a write. */
export interface Requester {
  readonly sessionId: SessionId
  /** The identities of its connection. */
  readonly identities: readonly Id[]
  /** The error of its session: expired, or moved to another connection; `Ok` if there is none. */
  readonly sessionErr: number
  /** The error if it creates an ephemeral znode; `sessionErr` by default. */
  readonly ownerErr?: number | undefined
}

/** The settings for writes. */
export interface PrepareOptions {
  /** `enforceQuota`: whether hard limits refuse. */
  readonly enforceQuota: boolean
  /** Bytes of paths that the transaction of a session's end may list; with more, it lists none. Less than 0: never any. */
  readonly closeSessionBytes?: number
  /** TREE-89: bytes that an encoded transaction may have; any number by default. */
  readonly transactionBytes?: number
}

/** A write's zxid, time and client xid. */
export interface Place {
  readonly zxid: Zxid
  /** Milliseconds since 1970. */
  readonly now: number
  readonly cxid: number
}

/** The leader's part in a change of the ensemble's configuration. */
export interface ReconfigHandler {
  /** Checks the change and returns the new text, or the error's code. */
  configure(): Bytes | number
  /** Called after the permission check. The transaction follows, unless this returns an error's code. */
  propose(): number
}

/** Thrown to leave a write's checks at the one that fails. */
export class Refusal {
  constructor(readonly err: number) {}
}

/** TREE-89: thrown for a write whose transaction would be too long. */
export const tooLong = new Refusal(ErrorCode.BadArguments)

function refuse(err: number): never {
  throw new Refusal(err)
}

/** The writes by name. Each returns its transaction and records its changes, or throws a {@link Refusal}. */
export class Operations {
  constructor(
    private readonly tree: DataTree,
    private readonly outstanding: OutstandingChanges,
    private readonly access: Access,
    private readonly options: PrepareOptions,
  ) {}

  create(op: Extract<MultiOp, { flags: number }>, by: Requester, place: Place): MultiTxnPart {
    const { flags } = op
    // TREE-14: the checks of each operation follow the order of the rules.
    if (!isKnownMode(flags)) refuse(ErrorCode.BadArguments) // TREE-30
    const ttl = op.op === 'createTTL' ? op.ttl : -1n
    if (isTtlMode(flags)) {
      if (!this.tree.options.extendedTypes) refuse(ErrorCode.Unimplemented) // TREE-31
      if (!isValidTtl(ttl)) refuse(ErrorCode.BadArguments) // TREE-32
    } else if (op.op === 'createTTL') {
      refuse(ErrorCode.BadArguments)
    }
    const ephemeral = isEphemeralMode(flags)
    if (ephemeral && by.ownerErr !== undefined) refuse(by.ownerErr) // SESSION-97
    this.checkSession(by)
    const parentPath = parentOf(op.path)
    if (parentPath === undefined || op.path.includes('\0')) refuse(ErrorCode.BadArguments) // TREE-33
    const acl = this.effectiveAcl(op.acl, by)
    const parent = this.existing(parentPath) // TREE-35
    this.permit({ op: 'create', parent: parent.acl }, by) // TREE-36, ACL-50
    const path = isSequential(flags) ? op.path + sequenceSuffix(parent.creations) : op.path
    if (pathProblem(path) !== undefined) refuse(ErrorCode.BadArguments) // TREE-37
    if (this.outstanding.expected(path) !== undefined) refuse(ErrorCode.NodeExists) // TREE-38
    if (this.isEphemeral(parent)) refuse(ErrorCode.NoChildrenForEphemerals) // TREE-39
    this.checkQuota(path, 1, lengthOf(op.data)) // TREE-40

    const parentCVersion = (parent.creations + 1) | 0 // TREE-41
    const { data } = op
    let txn: MultiTxnPart
    if (op.op === 'createContainer') txn = { op: op.op, path, data, acl, parentCVersion }
    else if (op.op === 'createTTL') txn = { op: op.op, path, data, acl, parentCVersion, ttl }
    else txn = { op: op.op, path, data, acl, ephemeral, parentCVersion }
    this.checkSize(txnSize(txn))
    const grown = successor(parent, place.zxid)
    grown.childCount++
    grown.creations = parentCVersion
    grown.pzxid = place.zxid
    this.outstanding.record(grown)
    const born = {
      path,
      zxid: place.zxid,
      exists: true,
      dataLength: 0,
      content: 0,
      acl,
      version: 0,
      creations: 0,
      aversion: 0,
      childCount: 0,
      ephemeralOwner: ownerFor(op.op, ephemeral, ttl, by.sessionId),
      czxid: place.zxid,
      mzxid: place.zxid,
      pzxid: place.zxid,
      ctime: place.now,
      mtime: place.now,
      digest: 0,
    }
    this.outstanding.setData(born, data)
    this.outstanding.record(born)
    return txn
  }

  delete(path: string, version: number, by: Requester, place: Place): MultiTxnPart {
    this.checkSession(by)
    const parentPath = this.deletableParent(path)
    const parent = this.existing(parentPath) // TREE-46
    this.permit({ op: 'delete', parent: parent.acl }, by) // TREE-47, ACL-50
    const node = this.existing(path) // TREE-48
    if (version !== -1 && version !== node.version) refuse(ErrorCode.BadVersion) // TREE-49
    if (node.childCount > 0) refuse(ErrorCode.NotEmpty) // TREE-51
    this.recordDeletion(node, parent, place)
    return { op: 'delete', path } // TREE-50
  }

  deleteContainer(path: string, place: Place): Txn {
    const parentPath = this.deletableParent(path)
    const node = this.existing(path) // TREE-52
    if (node.childCount > 0) refuse(ErrorCode.NotEmpty) // TREE-53
    if (this.isEphemeral(node)) refuse(ErrorCode.BadVersion) // TREE-54, ACL-60, SERVICE-61
    const parent = this.existing(parentPath)
    this.recordDeletion(node, parent, place)
    return { op: 'deleteContainer', path }
  }

  // TREE-13, TREE-45: special paths, and those without a parent.
  private deletableParent(path: string): string {
    const parentPath = parentOf(path)
    if (parentPath === undefined || path.includes('\0') || specialPaths.has(path))
      refuse(ErrorCode.BadArguments)
    return parentPath
  }

  private recordDeletion(node: ExpectedZnode, parent: ExpectedZnode, place: Place): void {
    const shrunk = successor(parent, place.zxid)
    shrunk.childCount--
    shrunk.pzxid = place.zxid
    this.outstanding.record(shrunk)
    const gone = successor(node, place.zxid)
    gone.exists = false
    this.outstanding.record(gone)
  }

  setData(op: Extract<MultiOp, { op: 'setData' }>, by: Requester, place: Place): MultiTxnPart {
    this.checkSession(by)
    if (pathProblem(op.path) !== undefined) refuse(ErrorCode.BadArguments) // TREE-55
    const node = this.existing(op.path) // TREE-56
    this.permit({ op: 'setData', znode: node.acl }, by) // TREE-57, ACL-50
    this.checkQuota(op.path, 0, lengthOf(op.data) - node.dataLength)
    const version = nextVersion(node.version, op.version) // TREE-58
    const txn: Txn = { op: 'setData', path: op.path, data: op.data, version } // TREE-59
    this.checkSize(txnSize(txn))
    const next = successor(node, place.zxid)
    next.version = version
    this.outstanding.setData(next, op.data)
    next.mzxid = place.zxid
    next.mtime = place.now
    this.outstanding.record(next)
    return txn
  }

  reconfig({ configure, propose }: ReconfigHandler, by: Requester, place: Place): Txn {
    this.checkSession(by)
    const data = configure()
    if (typeof data === 'number') refuse(data) // RECONFIGURATION-11
    const node = this.existing(configPath)
    this.permit({ op: 'setData', znode: node.acl }, by)
    const err = propose()
    if (err !== ErrorCode.Ok) refuse(err)
    const next = successor(node, place.zxid)
    this.outstanding.setData(next, data)
    this.outstanding.record(next)
    return { op: 'setData', path: configPath, data, version: -1 } // RECONFIGURATION-61
  }

  setAcl(request: Extract<Request, { op: 'setACL' }>, by: Requester, place: Place): Txn {
    this.checkSession(by)
    if (pathProblem(request.path) !== undefined) refuse(ErrorCode.BadArguments) // TREE-60
    const acl = this.effectiveAcl(request.acl, by)
    const node = this.existing(request.path) // TREE-62
    this.permit({ op: 'setACL', znode: node.acl }, by) // TREE-63, ACL-50
    const version = nextVersion(node.aversion, request.version) // TREE-64
    const txn: Txn = { op: 'setACL', path: request.path, acl, version } // TREE-65
    this.checkSize(txnSize(txn))
    const next = successor(node, place.zxid)
    next.aversion = version
    next.acl = acl
    this.outstanding.record(next)
    return txn
  }

  check(path: string, version: number, by: Requester): MultiTxnPart {
    this.checkSession(by)
    if (pathProblem(path) !== undefined) refuse(ErrorCode.BadArguments) // TREE-66
    const node = this.existing(path) // TREE-67
    this.permit({ op: 'read', znode: node.acl }, by) // TREE-68, ACL-50
    return { op: 'check', path, version: nextVersion(node.version, version) } // TREE-69
  }

  // TREE-85, SESSION-33: the end of a session deletes its znodes without permission checks (ACL-60).
  closeSession(session: SessionId, place: Place): Txn {
    const paths = this.outstanding.ephemeralsOf(session)
    for (const path of paths) {
      const node = this.outstanding.expected(path)
      const parent = this.outstanding.expected(parentOf(path) ?? '')
      if (node !== undefined && parent !== undefined) this.recordDeletion(node, parent, place)
    }
    return { op: 'closeSession', paths: this.fits(paths) ? paths : null }
  }

  /** TREE-89, WIRE-87: refuses a transaction whose body has too many bytes. */
  checkSize(body: number): void {
    if (envelopeSize + body > (this.options.transactionBytes ?? Infinity)) throw tooLong
  }

  /** TREE-89: the length of a record is limited. Without the paths a reader finds the ephemerals by their owner. */
  private fits(paths: readonly string[]): boolean {
    const maxBytes = this.options.closeSessionBytes ?? Infinity
    return paths.reduce((sum, path) => sum + 4 + Buffer.byteLength(path), 0) <= maxBytes
  }

  private checkSession(by: Requester): void {
    if (by.sessionErr !== ErrorCode.Ok) refuse(by.sessionErr) // SERVICE-58, SESSION-51
  }

  // TREE-34, TREE-61: the znode's new ACL.
  private effectiveAcl(asked: readonly AskedAcl[] | null, by: Requester): readonly Acl[] {
    if (asked !== null && asked.length > 1) this.checkExpansion(asked, by)
    const acl = this.access.fixup(asked, by.identities)
    return typeof acl === 'number' ? refuse(acl) : acl
  }

  /** ACL-44: each `auth` entry becomes one entry for each identity. That product is measured before it is built. */
  private checkExpansion(asked: readonly AskedAcl[], { identities }: Requester): void {
    const entries = asked.filter(({ id }) => id.scheme === 'auth')
    if (entries.length < 2) return
    const distinct = new Set(entries.map(({ perms, id }) => `${perms} ${id.id}`))
    const proved = identities.filter(({ scheme }) => this.access.schemes.get(scheme)?.authenticated)
    this.checkSize(distinct.size * proved.reduce((sum, id) => sum + aclEntrySize(id), 0))
  }

  // TREE-12: the empty path finds the root.
  private existing(path: string): ExpectedZnode {
    return this.outstanding.expected(path) ?? refuse(ErrorCode.NoNode)
  }

  // ACL-61: the ACL that the znode will have after all earlier writes.
  private permit(question: AccessRequest, by: Requester): void {
    if (!this.access.permits(question, by.identities)) refuse(ErrorCode.NoAuth)
  }

  private isEphemeral(node: ExpectedZnode): boolean {
    return kindOf(node.ephemeralOwner, this.tree.options) === 'ephemeral'
  }

  /** Compares with the applied counts: proposed writes don't count, as in Apache. */
  private checkQuota(path: string, countDiff: number, bytesDiff: number): void {
    if (!this.options.enforceQuota) return
    const covering = this.tree.quotaPathFor(path)
    if (covering === undefined) return
    const limits = this.tree.get(limitPath(covering))
    const counts = this.tree.get(statPath(covering))
    if (limits === undefined || counts === undefined) return
    if (exceedsHardLimit(parseQuota(limits.data), parseQuota(counts.data), countDiff, bytesDiff))
      refuse(ErrorCode.QuotaExceeded) // TREE-40, TREE-92
  }
}

/** TREE-42: a sequential znode's suffix: the parent's count of creations, signed, ten characters at least. */
function sequenceSuffix(creations: number): string {
  return creations < 0 ? `-${String(-creations).padStart(9, '0')}` : String(creations).padStart(10, '0')
}

// TREE-24: -1 matches any version; versions wrap.
function nextVersion(current: number, expected: number): number {
  if (expected !== -1 && expected !== current) refuse(ErrorCode.BadVersion)
  return (current + 1) | 0
}

function lengthOf(data: Uint8Array | null): number {
  return data === null ? 0 : data.length
}

// TREE-43: `ephemeralOwner` also encodes containers and TTLs.
function ownerFor(op: MultiOp['op'], ephemeral: boolean, ttl: bigint, session: SessionId): bigint {
  if (op === 'createContainer') return containerOwner
  if (op === 'createTTL') return ownerOfTtl(ttl)
  return ephemeral ? session : 0n
}
