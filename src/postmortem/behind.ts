/**
 * Checks for the post-mortem that a lagging server's tree is an ancestor of a newer one, by their Stats, when the logs between them are
 * purged. The newest change in both (`shared`) is a common ancestor (PROOF-36), so they must agree up to it. After it, the older tree must
 * have the newer one's changes up to its own last zxid.
 */
import type { Zxid } from '../../spec/vocabulary/index.js'
import type { DataTree } from '../core/tree/data-tree.js'
import { isDigested } from '../core/tree/digest/znode-digest.js'
import type { Znode } from '../core/tree/znode.js'
import { later } from './ranges.js'

export interface LagComparison {
  /** Znodes on which the trees contradict each other. */
  readonly differing: readonly string[]
  /** Znodes with a change that the older tree lacks, although its last zxid is later. */
  readonly skipped: readonly string[]
  /** Persistent znodes that the newer tree seems to have deleted. */
  readonly deleted: readonly string[]
  /** A znode that the older tree has changed after the common ancestor. The newer one may never have had the change. */
  readonly unconfirmed: string | undefined
}

const isSameCreation = (one: Znode, other: Znode): boolean =>
  one.czxid === other.czxid && one.ctime === other.ctime
const isSameData = (one: Znode, other: Znode): boolean =>
  one.mzxid === other.mzxid && one.version === other.version && one.content === other.content

export function compareBehind(older: DataTree, newer: DataTree): LagComparison {
  const shared = lastShared(older, newer)
  const ephemerals = new Set([...older.ephemerals.values()].flatMap((paths) => [...paths]))
  const [differing, skipped, deleted]: [string[], string[], string[]] = [[], [], []]
  const laterCreations = new Map<Zxid, number>()
  let unconfirmed: string | undefined
  for (const [path, node] of older.entries()) {
    // Servers set the znodes below `/zookeeper` on their own. The root's path is `''` here.
    if (!isDigested(path)) continue
    if (node.czxid > shared) laterCreations.set(node.czxid, node.ctime)
    const inNewer = newer.get(path)
    const isSame = inNewer !== undefined && isSameCreation(node, inNewer)
    // The branches, in order: the creations conflict; the older tree changed the znode after `shared`; the newer tree differs
    // without a change after `shared`; the newer tree deleted it after `shared`.
    if (inNewer !== undefined && !isSame && (inNewer.czxid <= shared || inNewer.czxid === node.czxid))
      differing.push(path)
    else if (node.mzxid > shared || (isSame && node.aversion > inNewer.aversion))
      unconfirmed ??= ephemerals.has(path) ? undefined : path || '/'
    else if (
      inNewer === undefined
        ? lastChildChange(newer, path) <= shared
        : inNewer.mzxid <= shared && !isSameData(node, inNewer)
    )
      differing.push(path || '/')
    else if (!isSame && !ephemerals.has(path)) deleted.push(path)
  }
  for (const [path, node] of newer.entries()) {
    if (!isDigested(path)) continue
    // PROOF-34: a zxid is one transaction, which has one time.
    if ((laterCreations.get(node.czxid) ?? node.ctime) !== node.ctime) differing.push(path)
    else if (node.czxid <= shared && older.get(path) === undefined) {
      if (lastChildChange(older, path) > shared) unconfirmed ??= path
      else differing.push(path)
    } else if ([node.czxid, node.mzxid].some((zxid) => zxid > shared && hasSkipped(older, path, zxid)))
      skipped.push(path || '/')
  }
  return { differing, skipped, deleted, unconfirmed }
}

/** Whether a tree has passed a zxid, and has not changed a znode since before it. */
export function hasSkipped(tree: DataTree, path: string, zxid: Zxid): boolean {
  return zxid <= tree.lastProcessedZxid && (tree.get(path)?.mzxid ?? lastChildChange(tree, path)) < zxid
}

function lastShared(older: DataTree, newer: DataTree): Zxid {
  let shared = 0n
  for (const [path, node] of older.entries()) {
    const inNewer = isDigested(path) ? newer.get(path) : undefined
    if (inNewer !== undefined && isSameCreation(node, inNewer))
      shared = later(shared, isSameData(node, inNewer) ? node.mzxid : node.czxid)
  }
  return shared
}

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/'

/** The latest zxid at which a missing znode can have been deleted. */
export function lastChildChange(tree: DataTree, path: string): Zxid {
  return tree.get(parentOf(path))?.pzxid ?? lastChildChange(tree, parentOf(path))
}
