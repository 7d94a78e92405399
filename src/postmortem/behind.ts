/**
 * Compares a tree with a newer one when the logs between them are purged. The newest change that both show is a point of both histories
 * (PROOF-36), so they must agree on all before it.
 */
import type { Zxid } from '../../spec/vocabulary/index.js'
import type { DataTree } from '../core/tree/data-tree.js'
import { isDigested } from '../core/tree/digest/znode-digest.js'
import type { Znode } from '../core/tree/znode.js'
import { later } from './ranges.js'

export interface Behind {
  /** Znodes on which the trees contradict each other. */
  readonly differing: readonly string[]
  /** A znode that the older tree has changed after that point. The newer one may never have had the change. */
  readonly unconfirmed: string | undefined
}

const isSameCreation = (one: Znode, other: Znode): boolean =>
  one.czxid === other.czxid && one.ctime === other.ctime
const isSameData = (one: Znode, other: Znode): boolean =>
  one.mzxid === other.mzxid && one.version === other.version && one.content === other.content

export function compareBehind(older: DataTree, newer: DataTree): Behind {
  const shared = lastShared(older, newer)
  const ephemerals = new Set([...older.ephemerals.values()].flatMap((paths) => [...paths]))
  const differing: string[] = []
  let unconfirmed: string | undefined
  for (const [path, node] of older.entries()) {
    if (!isDigested(path)) continue
    const twin = newer.get(path)
    const isSame = twin !== undefined && isSameCreation(node, twin)
    if (twin !== undefined && !isSame && (twin.czxid <= shared || twin.czxid === node.czxid))
      differing.push(path)
    else if (node.mzxid > shared || (isSame && node.aversion > twin.aversion))
      unconfirmed ??= ephemerals.has(path) ? undefined : path || '/'
    else if (
      twin === undefined
        ? lastChildChange(newer, path) <= shared
        : twin.mzxid <= shared && !isSameData(node, twin)
    )
      differing.push(path || '/')
  }
  for (const [path, { czxid }] of newer.entries()) {
    if (!isDigested(path) || czxid > shared || older.get(path) !== undefined) continue
    if (lastChildChange(older, path) > shared) unconfirmed ??= path
    else differing.push(path)
  }
  return { differing, unconfirmed }
}

function lastShared(older: DataTree, newer: DataTree): Zxid {
  let shared = 0n
  for (const [path, node] of older.entries()) {
    const twin = isDigested(path) ? newer.get(path) : undefined
    if (twin !== undefined && isSameCreation(node, twin))
      shared = later(shared, isSameData(node, twin) ? node.mzxid : node.czxid)
  }
  return shared
}

/** The latest zxid at which a missing znode can have been deleted. */
function lastChildChange(tree: DataTree, path: string): Zxid {
  const parent = path.slice(0, path.lastIndexOf('/'))
  return tree.get(parent || '/')?.pzxid ?? lastChildChange(tree, parent)
}
