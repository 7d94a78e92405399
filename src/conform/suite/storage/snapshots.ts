/** Builds and encodes snapshots of a generated history for the recovery tests: exact ones, and fuzzy ones that overlap with writes (FILES-46). */
import type { Acl, SessionId, Zxid } from '../../../../spec/vocabulary/index.js'
import { childrenOf } from '../../../../spec/tree/stat.js'
import type { Znode } from '../../../../spec/tree/tree-types.js'
import { Random } from '../../../base/random/random.js'
import { JuteWriter, writeAcls } from '../../../core/wire/index.js'
import { adler32 } from '../../../server/storage/adler32.js'
import { type History, historyRoot, type Moment, sessionTimeout } from './history.js'

export interface Snapshot {
  readonly zxid: Zxid
  readonly sessions: readonly SessionId[]
  /** The ACLs at the snapshot's beginning, by number. */
  readonly acls: ReadonlyMap<number, readonly Acl[]>
  /** Parents come before their children. */
  readonly nodes: readonly SavedZnode[]
}

interface SavedZnode {
  readonly path: string
  readonly node: Znode
  readonly aclNumber: number
  /** The moment at which it was read. */
  readonly moment: Moment
}

/** The tree after one transaction. */
export function exactSnapshot(history: History, zxid: Zxid): Snapshot {
  const at = history.moments.findIndex((each) => each.zxid === zxid)
  return takeSnapshot(history, at, () => at)
}

/** A snapshot during which the history goes on, by a random number of changes before each znode. */
export function fuzzySnapshot(history: History, seed: number): Snapshot {
  const random = new Random(seed, 1)
  const windows = new Map(history.windows.map((each) => [each.path, each]))
  let [at, last] = [history.begin, history.begin]
  return takeSnapshot(history, at, (path) => {
    // At a subtree's root, time jumps into the `window` of that subtree's writes. Elsewhere it advances by 0 to 2 moments.
    const window = windows.get(path)
    if (window === undefined) return (at = Math.min(last, at + random.below(3)))
    last = window.to
    // The later of two moments, because each write after it can hide a mistake.
    const length = window.to - window.from + 1
    return (at = window.from + Math.max(random.below(length), random.below(length)))
  })
}

/**
 * Reads sessions and ACLs first, then each znode, then its children. A child that is gone by its turn is left out.
 * @param momentOf the index of the moment at which a znode is read
 */
function takeSnapshot(history: History, begin: number, momentOf: (path: string) => number): Snapshot {
  const { moments, windows } = history
  const numbering = new AclNumbering(moments)
  const acls = numbering.listAt(begin)
  const nodes: SavedZnode[] = []
  const order = (path: string) => windows.findIndex((each) => each.path === path)
  const visit = (path: string, isListed: boolean): void => {
    const at = momentOf(path)
    const moment = moments[at]!
    const node = moment.tree.get(path)
    if (node === undefined || !(isListed || isPlainlyCreated(history, node))) return
    nodes.push({ path, node, aclNumber: numbering.numberAt(at, node.acl), moment })
    // The children are listed a little later, so the saved parent may not count all of them.
    const next = moments[momentOf(`${path}/`)]!.tree
    const trees = next.get(path)?.czxid === node.czxid ? [moment.tree, next] : [moment.tree]
    const names = new Set(trees.flatMap((tree) => childrenOf(tree, path)))
    const children = [...names].map((name) => `${path === '/' ? '' : path}/${name}`)
    if (path === historyRoot) children.sort((one, other) => order(one) - order(other))
    for (const child of children) visit(child, moment.tree.has(child))
  }
  visit('/', true)
  const { zxid, sessions } = moments[begin]!
  return { zxid, sessions, acls, nodes }
}

/**
 * Only old servers save a child that its parent doesn't count, and they have no `create2` and no containers. Apache corrects the parent only
 * for `create`.
 */
function isPlainlyCreated({ transactions }: History, { czxid }: Znode): boolean {
  const { txn } = transactions.find(({ header }) => header.zxid === czxid)!
  const parts = txn.op === 'multi' ? txn.txns : [txn]
  return parts.every(({ op }) => op !== 'create2' && op !== 'createContainer')
}

/** Numbers ACLs as Apache does: a new one gets the next number, and loses it with its last znode. Moments must not go back. */
class AclNumbering {
  private numbered = new Map<string, readonly [number, readonly Acl[]]>()
  private count = 0
  private reached = -1
  private readonly keys = new Map<readonly Acl[], string>()

  constructor(private readonly moments: readonly Moment[]) {}

  listAt(at: number): ReadonlyMap<number, readonly Acl[]> {
    this.advance(at)
    return new Map(this.numbered.values())
  }

  numberAt(at: number, acl: readonly Acl[]): number {
    this.advance(at)
    return this.numbered.get(this.keyOf(acl))![0]
  }

  private advance(to: number): void {
    while (this.reached < to) {
      const before = this.numbered
      this.numbered = new Map()
      for (const { acl } of this.moments[++this.reached]!.tree.values()) {
        const key = this.keyOf(acl)
        if (!this.numbered.has(key)) this.numbered.set(key, before.get(key) ?? [++this.count, acl])
      }
    }
  }

  private keyOf(acl: readonly Acl[]): string {
    if (!this.keys.has(acl)) this.keys.set(acl, acl.map(({ perms, id }) => `${id.id}:${perms}`).join())
    return this.keys.get(acl)!
  }
}

/** BROADCAST-95: the bytes after SNAP. */
export function snapshotStream(snapshot: Snapshot): Buffer {
  const writer = new JuteWriter()
  writeContent(writer, snapshot)
  writer.string('BenWasHere')
  return writer.take()
}

/** FILES-40, FILES-44: a snapshot's file, without the optional digest. */
export function snapshotFile(snapshot: Snapshot): Buffer {
  const writer = new JuteWriter()
  writer.raw(Buffer.from('ZKSN'))
  writer.int(2) // format version
  writer.long(-1n) // database id
  writeContent(writer, snapshot)
  writer.long(BigInt(adler32(writer.view(), 0, writer.position)))
  writer.string('/')
  return writer.take()
}

/** FILES-41, FILES-42: sessions, the table of ACLs, and znodes. The root's path is empty, and `/` marks the end. */
function writeContent(writer: JuteWriter, { sessions, acls, nodes }: Snapshot): void {
  writer.vector(sessions, (_, id) => {
    writer.long(id)
    writer.int(sessionTimeout)
  })
  writer.vector([...acls], (_, [number, acl]) => {
    writer.longFromNumber(number)
    writeAcls(writer, acl)
  })
  for (const { path, node, aclNumber } of nodes) {
    writer.string(path === '/' ? '' : path)
    writer.buffer(node.data)
    for (const each of [aclNumber, node.czxid, node.mzxid, node.ctime, node.mtime]) writer.long(BigInt(each))
    for (const each of [node.version, node.cversion, node.aversion]) writer.int(each)
    for (const each of [node.ephemeralOwner, node.pzxid]) writer.long(each)
  }
  writer.string('/')
}
