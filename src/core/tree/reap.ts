/** Finds containers and TTL nodes that are due for deletion. */
import type { DataTree } from './data-tree.js'
import { ttlOf } from './ephemeral-owner.js'
import type { Znode } from './znode.js'

/** The settings for deleting containers and TTL nodes. */
export interface ReapOptions {
  /** `container.maxNeverUsedIntervalMs`: the age at which a container that never had a child is deleted; 0 for never. */
  readonly maxNeverUsedIntervalMs: number
}

/** The first paths that are due: containers emptied, TTL nodes without children whose time is up. */
export function reapable(tree: DataTree, now: number, options: ReapOptions, max = Infinity): string[] {
  const containers = tree.findPaths('containers', (node) => isUnused(node, now, options), max)
  return containers.concat(
    tree.findPaths('ttlNodes', (node) => isExpired(node, now), max - containers.length),
  )
}

// TREE-86: a container is due once it has had a child and has none left, or if it has stayed unused for too long.
function isUnused(node: Znode, now: number, { maxNeverUsedIntervalMs }: ReapOptions): boolean {
  if (node.childCount > 0) return false
  const never = node.creations === 0
  return !never || (maxNeverUsedIntervalMs > 0 && now - node.mtime > maxNeverUsedIntervalMs)
}

// TREE-87: a TTL node is due if it has no children, and wasn't modified within its TTL.
function isExpired(node: Znode, now: number): boolean {
  if (node.childCount > 0) return false
  const ttl = ttlOf(node.ephemeralOwner)
  return ttl !== 0 && now - node.mtime > ttl
}
