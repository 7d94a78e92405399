/** FILES-21: a transaction has results, not requests. This finds them in a write's evaluation, so that a new request needs no more code. */
import { isEqual } from '../../notation/is-equal.js'
import { parentOf } from '../../tree/paths.js'
import { countedAnew } from '../../tree/quota.js'
import type { At, Evaluation, Tree, Znode } from '../../tree/tree-types.js'
import {
  countCreation,
  replayCreate,
  replayDelete,
  type Replayed,
  replaySetAcl,
  replaySetData,
  type Transaction,
} from '../replay-model.js'

/** Changes of a znode that none of the spec's transactions makes, such as a new owner. Only a new type can carry them. */
interface FieldUpdate {
  readonly type: 'UPDATE'
  readonly path: string
  readonly fields: Partial<Znode>
}

export type Effect = Transaction | FieldUpdate

/** FILES-24: no transaction carries the counts of quotas. */
export const recountQuotas = (tree: Tree): Tree => [...tree.keys()].reduce(countedAnew, tree)

/** The effects whose replay by the spec turns `before` into the evaluation's tree. */
export function findEffects(before: Tree, { tree, changes }: Evaluation, at: At): readonly Effect[] {
  const after = recountQuotas(tree)
  const effects: Effect[] = []
  let state: Replayed = { tree: before, sessions: [], orphans: [] }

  function add<Each extends Transaction>(
    effect: Each,
    ...replays: ((state: Replayed, effect: Each) => Replayed)[]
  ): void {
    effects.push(effect)
    for (const replay of replays) state = replay(state, effect)
  }
  function create(path: string, { data = null, acl = [], ephemeralOwner = 0n }: Partial<Znode>): void {
    const parentCVersion = state.tree.get(parentOf(path)!)!.cversion + 1
    add(
      { type: 'CREATE', path, data, acl, ephemeralOwner, parentCVersion, ...at },
      countCreation,
      replayCreate,
    )
  }
  const remove = (path: string) => add({ type: 'DELETE', path, ...at }, replayDelete)
  const setData = (path: string, version: number) =>
    add({ type: 'SET_DATA', path, data: after.get(path)?.data ?? null, version, ...at }, replaySetData)

  // Only the list of changes has their order, and those that a multi undoes. Each gets its znode's last values.
  for (const { type, path, acl } of changes) {
    if (type === 'created') create(path, after.get(path) ?? { acl })
    if (type === 'deleted') remove(path)
    if (type === 'dataChanged') setData(path, state.tree.get(path)!.version + 1)
  }

  // That list lacks the changes that fire no watch.
  for (const path of [...state.tree.keys()].sort().reverse()) if (!after.has(path)) remove(path)
  for (const path of [...after.keys()].sort()) {
    const node = after.get(path)!
    if (!state.tree.has(path)) create(path, node)
    const { acl, aversion, version, mzxid } = node
    const lacking = findChangedFields(state.tree.get(path)!, node)
    if (mzxid === at.zxid && ('version' in lacking || 'mzxid' in lacking)) setData(path, version)
    if ('acl' in lacking || 'aversion' in lacking)
      add({ type: 'SET_ACL', path, acl, aversion, ...at }, replaySetAcl)
  }
  for (const [path, node] of recountQuotas(state.tree)) {
    const fields = findChangedFields(node, after.get(path)!)
    if (Object.keys(fields).length > 0) effects.push({ type: 'UPDATE', path, fields })
  }
  return effects
}

const findChangedFields = (before: Znode, after: Znode): Partial<Znode> =>
  before === after
    ? {}
    : Object.fromEntries(
        Object.entries(after).filter(([name, value]) => !isEqual(value, before[name as keyof Znode])),
      )
