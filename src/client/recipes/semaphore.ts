/**
 * A counting semaphore, compatible with Curator's `InterProcessSemaphoreV2` (SEMAPHORE-10 to SEMAPHORE-21). Each client creates a
 * sequential znode, and the first `leases` of them hold a permit, called a lease.
 */
import type { Call } from '../client-types.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import { filterKind } from './children.js'
import { contend } from './contend.js'
import { childOf } from './contenders.js'
import { Held } from './held.js'
import { acquireLock } from './lock.js'
import type { OwnZnode } from './own-znode.js'
import type { RecipeClient } from './recipe-client.js'
import { bySequence } from './sequence.js'

/** Waits for a lease. @throws ZooKeeperError unless `leases` is a number from 1 */
export async function acquireLease(
  client: RecipeClient,
  path: string,
  leases: number,
  newId: () => string,
  call: Call = {},
): Promise<Held> {
  if (!Number.isSafeInteger(leases) || leases < 1)
    throw new ZooKeeperError('BadArguments', 'semaphore', {
      path,
      hint: `the number of leases must be a whole number from 1, not ${String(leases)}`,
    })
  // SEMAPHORE-15: a mutex (the "turn") lets only one client at a time watch the leases, in the order of arrival.
  const turn = await acquireLock(client, childOf(path, 'locks'), { kind: 'lock', newId }, call)
  const waiting = waitForLease(client, childOf(path, 'leases'), leases, newId, call)
  // The mutex is released in the background, because awaiting that would block the caller while it is disconnected.
  const passOn = (): void => void turn.release().catch(() => {})
  waiting.then(passOn, passOn)
  return waiting
}

/** Waits for a lease without taking the mutex (SEMAPHORE-13, SEMAPHORE-14, SEMAPHORE-20). */
export function waitForLease(
  client: RecipeClient,
  folder: string,
  leases: number,
  newId: () => string,
  call: Call = {},
): Promise<Held> {
  return contend(client, folder, { nameEnd: 'lease-', data: '', newId }, call, async (own, signal) => {
    for (;;) {
      await own.create(signal)
      const path = await whenAmongFirst(client, folder, leases, own, signal)
      if (path !== null)
        return new Held(client, path, () => own.remove(path), await client.holdLease(signal, path))
    }
  })
}

/** SEMAPHORE-11, SEMAPHORE-12: the znode's path when it has a lease; null if there is no such znode. */
async function whenAmongFirst(
  client: RecipeClient,
  folder: string,
  leases: number,
  own: OwnZnode,
  signal: AbortSignal,
): Promise<string | null> {
  for await (const children of client.watchChildren(folder, { signal })) {
    const queue = filterKind(children ?? [], 'lease').sort(bySequence)
    const name = queue.find((each) => own.isAt(each))
    if (name === undefined) break
    own.requireOrder(name) // SEMAPHORE-17
    if (queue.indexOf(name) < leases) return childOf(folder, name)
  }
  return null
}
