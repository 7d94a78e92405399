/** SERVICE-20: finds reads that take a zxid on their own member only. After such a read the members number all writes differently. */
import { setTimeout as sleep } from 'node:timers/promises'
import { CreateMode, openAcl, type Request } from '../../../../spec/vocabulary/index.js'
import type { Client } from '../../../client/recording-client.js'
import { askWithin } from '../ask-within.js'

/** Members that are further apart stay so, and the cases report it. */
const maxGap = 10_000n

/**
 * Returns those of the reads that move their member ahead, and levels the members with one of them.
 * @param clients one for each member
 * @param reads requests that only the first member has answered so far
 */
export async function findLocalZxids(
  clients: readonly Client[],
  root: string,
  reads: readonly Request[],
  replyTimeout: number,
): Promise<readonly Request[]> {
  const measure = () => measureGaps(clients, root, replyTimeout)
  let gaps = await measure()
  if (gaps.every((gap) => gap === 0n)) return []
  const found: Request[] = []
  for (const read of reads) {
    const before = gaps
    await askWithin(clients[1]!, read, replyTimeout)
    gaps = await measure()
    if (gaps.length === 0) return []
    if (gaps[0]! - gaps[1]! === before[0]! - before[1]! + 1n) found.push(read)
  }
  // If each write widens the gap, no read is to blame.
  if (found.length === 0 || (await measure()).join() !== gaps.join()) return []
  for (const [at, gap] of gaps.entries())
    for (let left = gap > maxGap ? 0n : gap; left > 0n; left--)
      await askWithin(clients[at]!, found[0]!, replyTimeout)
  return found
}

/** How far each member's czxid of a new znode is below the greatest. Empty if a member doesn't show the znode. */
async function measureGaps(
  clients: readonly Client[],
  root: string,
  replyTimeout: number,
): Promise<readonly bigint[]> {
  const creation = {
    op: 'create',
    path: `${root}/gap-`,
    data: new Uint8Array(),
    acl: openAcl,
    flags: CreateMode.persistentSequential,
  } as const
  const { result: created } = await askWithin(clients[0]!, creation, replyTimeout)
  if (created?.op !== 'create') return []
  const deadline = performance.now() + replyTimeout
  const zxids: bigint[] = []
  while (zxids.length < clients.length) {
    const { result } = await askWithin(
      clients[zxids.length]!,
      { op: 'exists', path: created.path, watch: false },
      replyTimeout,
    )
    if (result?.op === 'exists') zxids.push(result.stat.czxid)
    else if (performance.now() > deadline) return []
    else await sleep(5)
  }
  const greatest = zxids.reduce((one, other) => (one > other ? one : other))
  return zxids.map((zxid) => greatest - zxid)
}
