/** A fingerprint of a tree: its zxid and the root's children. `member-data.ts` uses it to detect that a later tree lacks some of its transactions. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { DataTree } from './data-tree.js'

export interface TreeMark {
  readonly zxid: Zxid
  readonly creations: number
  /** The root's children by path, and the transactions that created them. */
  readonly children: ReadonlyMap<string, Zxid>
}

export function markTree(tree: DataTree): TreeMark {
  const root = tree.get('')
  const children = new Map<string, Zxid>()
  if (root !== undefined) tree.eachChild(root, ({ path, czxid }) => void children.set(path, czxid))
  return { zxid: tree.lastProcessedZxid, creations: root?.creations ?? 0, children }
}

/** Whether a tree surely lacks transactions that the marked one had. */
export function lacks(tree: DataTree, before: TreeMark): boolean {
  const now = markTree(tree)
  if (now.zxid < before.zxid || now.creations < before.creations) return true
  const missing = [...before.children].filter(([name, czxid]) => now.children.get(name) !== czxid).length
  const deleted = now.creations - before.creations - (now.children.size - before.children.size)
  return missing > deleted
}
