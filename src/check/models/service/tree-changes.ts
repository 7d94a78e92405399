/** Diffs two znode trees for the checker's oracles, which can't trust the list of changes that the machine under test reports. */
import { parentOf } from '../../../../spec/tree/paths.js'
import { countName, quotaFor } from '../../../../spec/tree/quota.js'
import type { Change, Tree, Znode, ZnodeChange } from '../../../../spec/tree/tree-types.js'
import { isSameValue } from '../../../core/machine/same-value.js'

export function findChanges(before: Tree, after: Tree): readonly ZnodeChange[] {
  if (before === after) return []
  const changes: ZnodeChange[] = []
  const parents = new Set<string | undefined>()
  for (const path of new Set([...before.keys(), ...after.keys()])) {
    const [was, is] = [before.get(path), after.get(path)]
    if (was === is) continue
    const add = (type: Change['type'], { acl }: Znode) => changes.push({ type, path, acl })
    // The same czxid means the same znode. Otherwise it was deleted, created, or both.
    if (was !== undefined && is?.czxid === was.czxid) {
      if (isWritten(path, was, is)) add('dataChanged', was)
      // A child that came and went within the step shows only here.
      if (is.cversion !== was.cversion) parents.add(path)
      continue
    }
    if (was !== undefined) add('deleted', was)
    if (is !== undefined) add('created', is)
    parents.add(parentOf(path))
  }
  for (const path of parents) {
    const parent = path === undefined ? undefined : (before.get(path) ?? after.get(path))
    if (parent !== undefined) changes.push({ type: 'childrenChanged', path: path!, acl: parent.acl })
  }
  return changes
}

/** Whether a znode's data was set. A quota's usage counts change without a write (TREE-93), so there only the version counts. */
const isWritten = (path: string, was: Znode, is: Znode): boolean =>
  was.version !== is.version || (!isSameValue(was.data, is.data) && quotaFor(path, countName) === undefined)
