/** Updates the spec's immutable map from paths to znodes. For large trees it maintains an index of each znode's children. */
import { changedMap, type Change } from '../notation/changed-map.js'
import { parentOf } from './paths.js'
import type { Tree, Znode } from './tree-types.js'

type Names = ReadonlyMap<string, true>

/** For each tree, the children's names by path. */
const childIndexes = new WeakMap<Tree, ReadonlyMap<string, Names>>()

/** In trees with at most this many znodes, children are searched without an index. */
const maxUnindexedSize = 32

/** A copy of the tree with `[path, znode]` entries set; an undefined znode deletes. An existing index is carried over. */
export function changed(tree: Tree, ...entries: readonly Change<string, Znode>[]): Tree {
  let names = childIndexes.get(tree)
  if (names === undefined) return changedMap(tree, ...entries)
  const createdOrDeleted = entries.filter(([path, node]) => tree.has(path) !== (node !== undefined))
  const after = changedMap(tree, ...entries)
  for (const [path, node] of createdOrDeleted) {
    const parent = parentOf(path)!
    const below: Names = changedMap(names.get(parent) ?? new Map(), [
      nameOf(path),
      node === undefined ? undefined : true,
    ])
    names = changedMap(names, [parent, below])
  }
  childIndexes.set(after, names)
  return after
}

/** Names of a path's children, in no order. */
export function namesBelow(tree: Tree, path: string): readonly string[] {
  if (tree.size <= maxUnindexedSize) return [...tree.keys()].filter((each) => isBelow(each, path)).map(nameOf)
  return [...(namesIn(tree).get(path) ?? new Map<string, true>()).keys()]
}

export function countBelow(tree: Tree, path: string): number {
  return tree.size <= maxUnindexedSize ? namesBelow(tree, path).length : (namesIn(tree).get(path)?.size ?? 0)
}

const isBelow = (path: string, parent: string): boolean => path !== '/' && parentOf(path) === parent
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

function namesIn(tree: Tree): ReadonlyMap<string, Names> {
  const found = childIndexes.get(tree)
  if (found !== undefined) return found
  const names = new Map<string, Map<string, true>>()
  for (const path of tree.keys()) {
    if (path === '/') continue
    const parent = parentOf(path)!
    const below = names.get(parent) ?? new Map<string, true>()
    names.set(parent, below.set(nameOf(path), true))
  }
  childIndexes.set(tree, names)
  return names
}
