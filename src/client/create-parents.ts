/** Creates a znode whose parents may be missing. */
import { CreateMode, Perms } from '../../spec/vocabulary/index.js'
import type { Acl, Ask } from './client-types.js'
import { hasCode, ZooKeeperError } from './zookeeper-error.js'

interface NewZnode {
  readonly path: string
  readonly acl: readonly Acl[]
}

/** `createBelow` with persistent parents that get the znode's ACL. @param asked the path without the chroot, for errors */
export function withParents<Created>(
  ask: Ask,
  { path, acl }: NewZnode,
  asked: string,
  create: () => Promise<Created>,
): Promise<Created> {
  return createBelow(path, create, (above) => {
    if (acl.every(({ perms }) => (perms & Perms.CREATE) === 0)) {
      const hint = 'missing parents get the same acl, and this one lets nobody create a znode below them'
      throw new ZooKeeperError('BadArguments', 'create', { path: asked, hint })
    }
    return ask({ op: 'create2', data: new Uint8Array(), acl, flags: CreateMode.persistent, path: above })
  })
}

/**
 * Creates a znode, and its parents only if they are missing: the client may have no right to create any further up. The parents' creations are sent
 * together with the znode's. Then hardly anybody can delete one in between.
 */
async function createBelow<Created>(
  path: string,
  create: () => Promise<Created>,
  createParent: (path: string) => Promise<unknown>,
): Promise<Created> {
  let parents: Promise<readonly PromiseSettledResult<unknown>[]> | undefined
  for (;;) {
    try {
      return await create()
    } catch (error) {
      if (!hasCode(error, 'NoNode')) throw error
      if (parents !== undefined) throwRefusal(await parents, error)
    }
    parents = Promise.allSettled(parentsOf(path).map(createParent))
  }
}

/** From the root downwards. */
function parentsOf(path: string): readonly string[] {
  const parents: string[] = []
  for (let end = path.indexOf('/', 1); end !== -1; end = path.indexOf('/', end + 1))
    parents.push(path.slice(0, end))
  return parents
}

/**
 * Throws unless a retry can help. The deepest parent that didn't fail with NoNode decides: if it was refused, that error is
 * thrown. If it existed, another client has deleted it since. If all parents failed with NoNode, the chroot is missing.
 */
function throwRefusal(parents: readonly PromiseSettledResult<unknown>[], missing: unknown): void {
  const lowest = parents.findLast((each) => each.status === 'fulfilled' || !hasCode(each.reason, 'NoNode'))
  if (lowest === undefined) throw missing
  if (lowest.status === 'fulfilled') return
  const reason = lowest.reason as Error
  // After a lost answer, the next attempt shows whether it exists.
  const isUnknown = reason instanceof ZooKeeperError && reason.effect === 'unknown'
  if (!isUnknown && !hasCode(reason, 'NodeExists')) throw reason
}
