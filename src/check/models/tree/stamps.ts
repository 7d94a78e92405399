/**
 * The zxids and times of the checker's model `tree`. Storing them would give each order of writes its own state. So a state
 * usually gets those of one possible history, in which its znodes were written in the order of their paths.
 */
import { parentOf, specialPaths } from '../../../../spec/tree/paths.js'
import { childrenOf } from '../../../../spec/tree/stat.js'
import type { At, Tree, Znode } from '../../../../spec/tree/tree-types.js'

/** A znode's zxids and times, as plain data. */
export type Stamps = readonly [czxid: number, mzxid: number, pzxid: number, ctime: number, mtime: number]

/** The last write's zxid, and the stamps by path. */
export interface History {
  readonly zxid: number
  readonly stamps: Readonly<Record<string, Stamps>>
}

/** A tree, with the zxid and time of its next write. */
export interface StampedTree {
  readonly tree: Tree
  readonly at: At
}

export const encodeStamps = ({ czxid, mzxid, pzxid, ctime, mtime }: Znode): Stamps => [
  Number(czxid),
  Number(mzxid),
  Number(pzxid),
  ctime,
  mtime,
]

export const decodeStamps = ([czxid, mzxid, pzxid, ctime, mtime]: Stamps) => ({
  czxid: BigInt(czxid),
  mzxid: BigInt(mzxid),
  pzxid: BigInt(pzxid),
  ctime,
  mtime,
})

export const recordHistory = (tree: Tree, { zxid }: At): History => ({
  zxid: Number(zxid),
  stamps: Object.fromEntries([...tree].map(([path, node]) => [path, encodeStamps(node)])),
})

export const withHistory = (tree: Tree, { zxid, stamps }: History): StampedTree => ({
  tree: new Map(
    [...tree].map(([path, node]) => [path, { ...node, ...(stamps[path] && decodeStamps(stamps[path])) }]),
  ),
  at: writeAt(zxid + 1),
})

/** @param start the zxid before the history's first write */
export function withPossibleHistory(unstamped: Tree, start = 0): StampedTree {
  const tree = new Map(unstamped)
  let last = start
  const update = (path: string, fields: Partial<Znode>): void => {
    // A variant can leave orphans.
    if (tree.has(path)) tree.set(path, { ...tree.get(path)!, ...fields })
  }
  for (const path of [...tree.keys()].sort()) {
    const { version, cversion } = tree.get(path)!
    if (path !== '/' && !specialPaths.has(path)) {
      const { zxid, now } = writeAt(++last)
      update(path, { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: now, mtime: now })
      update(parentOf(path)!, { pzxid: zxid })
    }
    if (version > 0) {
      const { zxid, now } = writeAt((last += version))
      update(path, { mzxid: zxid, mtime: now })
    }
    const deleted = cversion - childrenOf(unstamped, path).length
    if (deleted > 0) update(path, { pzxid: BigInt((last += 2 * deleted)) })
  }
  return { tree, at: writeAt(last + 1) }
}

/** Time passes, but writes can share a millisecond: here every second one does. */
const writeAt = (zxid: number): At => ({ zxid: BigInt(zxid), now: 100_000 + 1001 * Math.floor(zxid / 2) })
