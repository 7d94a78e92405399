/** Contracts of a znode's lifetime: the service itself deletes only the ephemerals of an ended session, and znodes that are due. */
import { statement } from '../notation/invariant.js'
import { containerOwner, ttlOf } from '../tree/owners.js'
import type { Znode } from '../tree/tree-types.js'
import type { Service } from './service-state.js'
import { findServed, onEvent, type ServiceContract } from './service-step.js'

/** The rule that decides whether a path may be reaped. */
export function findReapingRule({ tree, settings }: Service, path: string): string {
  const owner = tree.get(path)?.ephemeralOwner ?? 0n
  if (owner === containerOwner) return 'TREE-86'
  return ttlOf(owner, settings) ? 'TREE-87' : 'SERVICE-60'
}

/** @param isDue gets an empty znode, and the milliseconds since its mtime */
const reapedIf = (
  rule: string,
  name: string,
  isDue: (znode: Znode, age: number, settings: Service['settings']) => boolean,
) =>
  onEvent('reap', rule, name, ({ before, event: { path, now }, after }) => {
    const znode = before.tree.get(path)
    if (znode === undefined || findReapingRule(before, path) !== rule) return true
    const isEmpty = ![...before.tree.keys()].some((each) => each.startsWith(`${path}/`))
    return after.tree.has(path) !== (isEmpty && isDue(znode, now - znode.mtime, before.settings))
  })

export const lifetimeInvariants: readonly ServiceContract[] = [
  reapedIf(
    'TREE-86',
    'a container can be reaped exactly if it is empty, and was used or has waited too long',
    ({ cversion }, age, { neverUsedInterval }) => cversion > 0 || age > (neverUsedInterval || Infinity),
  ),
  reapedIf(
    'TREE-87',
    'a TTL node can be reaped exactly if it is empty, and was not written within its TTL',
    ({ ephemeralOwner }, age, settings) => age > ttlOf(ephemeralOwner, settings)!,
  ),
  reapedIf('SERVICE-60', 'only containers and TTL nodes are reaped', () => false),
  statement(
    'TREE-85',
    'without a request for it, a znode is deleted only by its reaping or the end of its session',
    (step) => {
      const { before, event, after } = step
      if (before.tree === after.tree) return true
      const served = findServed(step)
      if (served !== undefined && served.request.op !== 'closeSession') return true
      const hasEnded = (owner: bigint) =>
        owner === served?.from.session || (before.sessions.has(owner) && !after.sessions.has(owner))
      return [...before.tree].every(
        ([path, { ephemeralOwner }]) =>
          after.tree.has(path) || hasEnded(ephemeralOwner) || (event.type === 'reap' && event.path === path),
      )
    },
  ),
]
