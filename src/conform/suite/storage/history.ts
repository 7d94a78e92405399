/** Generates a seeded random transaction history for the recovery tests, with the spec's tree (a `Moment`) after each write or part of a multi. */
import {
  type Acl,
  CreateMode,
  ErrorCode,
  OpCode,
  openAcl,
  type SessionId,
  type Zxid,
} from '../../../../spec/vocabulary/index.js'
import { defaultSettings } from '../../../../spec/tree/default-settings.js'
import { sessionOf } from '../../../../spec/tree/owners.js'
import { parentOf } from '../../../../spec/tree/paths.js'
import { childrenOf } from '../../../../spec/tree/stat.js'
import { closeSession, emptyTree } from '../../../../spec/tree/tree-model.js'
import type { At, Tree } from '../../../../spec/tree/tree-types.js'
import { type SingleWrite, write } from '../../../../spec/tree/writes.js'
import { Random } from '../../../base/random/random.js'
import type { MultiTxnPart, Transaction, Txn } from '../../../core/tree/txn.js'
import { makeZxid } from '../../../core/tree/zxid.js'

export interface HistoryOptions {
  readonly seed: number
  /** The number of independent subtrees. A fuzzy snapshot reads each at another moment, so one start tests many overlaps. */
  readonly subtrees: number
  readonly kind: keyof typeof kinds
}

/** What the writes of a subtree can do. */
interface Kind {
  /** Few paths, so that writes conflict. */
  readonly names: readonly string[]
  /** Each creation and `setACL` brings a new ACL. Otherwise all ACLs exist before the snapshot. */
  readonly hasNewAcls?: boolean
  /** No deletion, no `setACL` and no end of a session. */
  readonly onlyGrows?: boolean
  /** A znode that was deleted and created again can get children. */
  readonly reusesParents?: boolean
  /** Each subtree has one ephemeral, until its session ends. */
  readonly endsSessions?: boolean
}

const fewNames = ['/a', '/b', '/c', '/a/a', '/a/b', '/b/a']

/** Releases of Apache fail at the last two. They are kinds of their own, so that these failures hide no other mistake. */
const kinds = {
  mixed: { names: fewNames },
  newAcls: { names: [...fewNames, '/d', '/b/b', '/c/a', '/a/a/a'], hasNewAcls: true, onlyGrows: true },
  endingSessions: { names: fewNames, endsSessions: true },
  changingAcls: { names: fewNames, hasNewAcls: true },
  reusedParents: { names: ['/a', '/a/a'], reusesParents: true },
} satisfies Record<string, Kind>

/** A server's memory between two changes. */
export interface Moment {
  /** The last transaction that is applied completely. */
  readonly zxid: Zxid
  readonly tree: Tree
  readonly sessions: readonly SessionId[]
}

export interface History {
  readonly transactions: readonly Transaction[]
  readonly moments: readonly Moment[]
  /** The index of the moment at which a snapshot begins. */
  readonly begin: number
  /** The subtrees in the order of their writes after `begin`, with the indexes of the moments before and after these writes. */
  readonly windows: readonly { readonly path: string; readonly from: number; readonly to: number }[]
  /** The tree after all transactions. */
  readonly tree: Tree
}

/** The parent of all subtrees. */
export const historyRoot = '/history'
/** The timeout of all sessions in milliseconds: their ephemerals must outlast the case. */
export const sessionTimeout = 600_000

/** A session id's top byte is its server's id. No launched server has 0x70, so new sessions can't collide with these. */
const firstSession = 0x70n << 56n

/** The nth ACL that permits everybody everything, so that the suite can read and delete all znodes. */
const aclOf = (nth: number): readonly Acl[] => [
  ...openAcl,
  { perms: 1, id: { scheme: 'ip', id: `10.0.${nth >> 8}.${nth & 255}` } },
]
const fixedAcls = [openAcl, aclOf(1), aclOf(2)]

export function generateHistory(options: HistoryOptions): History {
  const random = new Random(options.seed)
  const writer = new HistoryWriter(random, kinds[options.kind])
  const paths = Array.from({ length: options.subtrees }, (_, at) => `${historyRoot}/${at + 1}`)
  writer.create(historyRoot, openAcl)
  for (const [at, path] of paths.entries()) {
    writer.create(path, fixedAcls[at % fixedAcls.length]!)
    for (let left = random.below(4); left > 0; left--) writer.change(path)
  }
  const begin = writer.now
  // Sentinels: `first` and `last` are only in the log and never overwritten, so they show a replay that misses either end.
  writer.create(`${historyRoot}/first`, openAcl)
  const windows = paths.map((path) => {
    const from = writer.now
    for (let left = 2 + random.below(5); left > 0; left--) writer.change(path)
    return { path, from, to: writer.now }
  })
  writer.create(`${historyRoot}/last`, openAcl)
  const { transactions, moments, tree } = writer
  return { transactions, moments, begin, windows, tree }
}

class HistoryWriter {
  readonly transactions: Transaction[] = []
  tree = emptyTree()
  readonly moments: Moment[] = [{ zxid: 0n, tree: this.tree, sessions: [] }]
  /** The open session of each subtree. */
  private readonly sessions = new Map<string, SessionId>()
  /** The session of the current transaction. */
  private session = firstSession
  /** How often each path was created. */
  private readonly creations = new Map<string, number>()
  private aclCount = fixedAcls.length

  constructor(
    private readonly random: Random,
    private readonly kind: Kind,
  ) {}

  /** The index of the latest moment. */
  get now(): number {
    return this.moments.length - 1
  }

  create(path: string, acl: readonly Acl[]): void {
    this.commit(this.apply({ op: 'create', path, data: this.data(), acl, flags: CreateMode.persistent }))
  }

  /** A random write in a subtree, after the creation of a session if the subtree has none. */
  change(subtree: string): void {
    this.session = this.sessions.get(subtree) ?? firstSession + BigInt(this.transactions.length)
    if (!this.sessions.has(subtree)) {
      this.sessions.set(subtree, this.session)
      this.commit({ op: 'createSession', timeOut: sessionTimeout })
    }
    if (this.kind.endsSessions === true) return this.ownOrClose(subtree)
    // A weighted choice. The values from 16 on are the changes that `onlyGrows` forbids.
    const choice = this.random.below(this.kind.onlyGrows === true ? 16 : 24)
    if (choice < 10) this.commit(this.apply(this.randomWrite(subtree)))
    else if (choice < 15) this.commit({ op: 'multi', txns: this.parts(subtree) })
    else if (choice < 16) this.commit(this.failure(subtree))
    else if (choice < 18) this.commit(this.setAcl(subtree))
    else if (choice < 20) this.commit(this.close(subtree))
    else this.createAndDelete(`${subtree}/lock`)
  }

  /** A snapshot may lack such a znode, although the saved parent has counted it. */
  private createAndDelete(path: string): void {
    this.create(path, this.acl())
    this.commit(this.apply({ op: 'delete', path, version: -1 }))
  }

  /** A snapshot may lack an ephemeral that is older than itself. Then only the paths in `closeSession` lead to the parent's pzxid. */
  private ownOrClose(subtree: string): void {
    const [path, data] = [`${subtree}/owned`, this.data()]
    if (!this.creations.has(path))
      this.commit(this.apply({ op: 'create', path, data, acl: openAcl, flags: CreateMode.ephemeral }))
    else if (this.random.below(3) === 0) this.commit(this.close(subtree))
    else this.commit(this.apply({ op: 'setData', path: subtree, data, version: -1 }))
  }

  private get place(): At {
    const counter = this.transactions.length + 1
    return { zxid: makeZxid(1, counter), now: 1_600_000_000_000 + 1000 * counter }
  }

  private commit(txn: Txn): void {
    const { zxid, now: time } = this.place
    const header = {
      clientId: this.session,
      cxid: this.transactions.length,
      zxid,
      time,
      type: OpCode[txn.op],
    }
    this.transactions.push({ header, txn })
    this.moments.push({ zxid, tree: this.tree, sessions: [...this.sessions.values()] })
  }

  private parts(subtree: string): readonly MultiTxnPart[] {
    return Array.from({ length: 2 + this.random.below(3) }, (_, at) => {
      if (at > 0) this.moments.push({ ...this.moments.at(-1)!, tree: this.tree })
      const request = this.randomWrite(subtree)
      // TREE-82: the flags of a creation decide its type.
      return this.apply(request.op === 'create2' ? { ...request, op: 'create' } : request)
    })
  }

  /** FILES-22: the parts before a failed one keep their bodies, and have no effect. */
  private failure(subtree: string): Txn {
    const error = { op: 'error', err: ErrorCode.BadVersion } as const
    if (this.random.below(4) === 0) return error
    const { tree } = this
    const part = this.apply(this.randomWrite(subtree))
    this.tree = tree
    return { op: 'multi', txns: [part.op === 'create2' ? { ...part, op: 'create' } : part, error] }
  }

  private setAcl(subtree: string): Txn {
    const below = this.kind.names.map((name) => subtree + name).filter((each) => this.tree.has(each))
    if (below.length === 0) return this.apply(this.randomWrite(subtree))
    const [path, acl] = [this.random.pick(below), this.acl()]
    this.evaluate({ op: 'setACL', path, acl, version: -1 })
    return { op: 'setACL', path, acl, version: this.tree.get(path)!.aversion }
  }

  private close(subtree: string): Txn {
    const { tree, changes } = closeSession(this.tree, this.session, this.place)
    this.tree = tree
    this.sessions.delete(subtree)
    return {
      op: 'closeSession',
      paths: changes.flatMap(({ type, path }) => (type === 'deleted' ? path : [])),
    }
  }

  /** A creation, deletion or change of data that succeeds. */
  private randomWrite(subtree: string): Change {
    const { tree, random, kind } = this
    const path = subtree + random.pick(kind.names)
    if (tree.has(path)) {
      const mayDelete = kind.onlyGrows !== true && childrenOf(tree, path).length === 0
      if (mayDelete && random.below(3) > 0) return { op: 'delete', path, version: -1 }
      return { op: 'setData', path, data: this.data(), version: -1 }
    }
    const parent = parentOf(path)!
    const isReused = this.creations.get(parent)! > 1 && kind.reusesParents !== true
    if (tree.get(parent)?.ephemeralOwner !== 0n || isReused) return this.randomWrite(subtree)
    const fields = { path, data: this.data(), acl: this.acl() }
    const choice = random.below(8)
    // A container gets no children here, so no server reaps it.
    if (choice === 0) return { op: 'createContainer', ...fields, flags: CreateMode.container }
    const flags = choice < 3 ? CreateMode.ephemeral : CreateMode.persistent
    return { op: random.pick(['create', 'create2'] as const), ...fields, flags }
  }

  /** Applies a write to the tree. FILES-21: its transaction has the results. */
  private apply(request: Change): MultiTxnPart {
    this.evaluate(request)
    const { path } = request
    if (request.op === 'delete') return { op: 'delete', path }
    const { data, acl, version, ephemeralOwner } = this.tree.get(path)!
    if (request.op === 'setData') return { op: 'setData', path, data, version }
    this.creations.set(path, (this.creations.get(path) ?? 0) + 1)
    const created = { path, data, acl, parentCVersion: this.tree.get(parentOf(path)!)!.cversion }
    if (request.op === 'createContainer') return { op: request.op, ...created }
    return { op: request.op, ...created, ephemeral: sessionOf(ephemeralOwner, defaultSettings) !== undefined }
  }

  private evaluate(request: SingleWrite): void {
    const by = { sessionId: this.session, identities: [] }
    const { tree, err, rule } = write(this.tree, request, by, this.place, defaultSettings, this.tree)
    if (err !== ErrorCode.Ok) throw new Error(`${rule} refuses a generated ${request.op}`)
    this.tree = tree
  }

  private data(): Uint8Array | null {
    return this.random.below(8) === 0 ? null : Buffer.from(`${this.transactions.length}.${this.now}`)
  }

  private acl(): readonly Acl[] {
    return this.kind.hasNewAcls === true ? aclOf(this.aclCount++) : this.random.pick(fixedAcls)
  }
}

/** The writes that `randomWrite` chooses from. */
type Change = SingleWrite & { readonly op: 'create' | 'create2' | 'createContainer' | 'delete' | 'setData' }
