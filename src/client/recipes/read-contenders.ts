/** Lists a lock's holders and waiters (LOCK-51). */
import type { Call, Znode } from '../client-types.js'
import { orNull } from '../result-of.js'
import { hasCode } from '../zookeeper-error.js'
import { childOf, contendersIn, lastAhead } from './contenders.js'
import { childrenOf } from './lock.js'
import type { RecipeClient } from './recipe-client.js'
import { isUnordered } from './sequence.js'

/** A client that holds a lock, or waits for it. */
export interface Contender {
  /** The data of its znode: the name that it has given its lock, or the data of a leader. */
  readonly name: string
  /** Whether it has the lock. Several readers can have it. */
  readonly isHolder: boolean
  /** The fencing token of its `Lock`. */
  readonly token: bigint
}

export async function readContenders(
  client: RecipeClient,
  folder: string,
  call: Call,
): Promise<readonly Contender[]> {
  const children = await childrenOf(client, folder, call)
  const read = contendersIn(children).map(async (child) => {
    const znode = await orNull(client.getData(childOf(folder, child), call))
    return znode === null ? [] : [{ child, znode }]
  })
  const found = (await Promise.all(read)).flat()
  const queue = found.map(({ child }) => child)
  return found.map(({ znode: { data, stat } }, place) => ({
    name: data.toString(),
    isHolder: lastAhead(queue, place) === undefined && !isUnordered(queue[place]!),
    token: stat.czxid,
  }))
}

/** LOCK-51: yields the leader's znode, or null while there is none, and again after each change of leader. */
export async function* watchLeader(
  client: RecipeClient,
  folder: string,
  call: Call,
): AsyncGenerator<Znode | null, void> {
  let last: string | null | undefined
  for await (const children of client.watchChildren(folder, call)) {
    const first = contendersIn(children ?? []).find((name) => !isUnordered(name)) ?? null
    if (first === last) continue
    let znode: Znode | null = null
    try {
      if (first !== null) znode = await orNull(client.getData(childOf(folder, first), call))
    } catch (error) {
      if (hasCode(error, 'SessionExpired')) return // The client was closed.
      throw error
    }
    if (first !== null && znode === null) continue // It was just deleted, so the watch fires again.
    last = first
    yield znode
  }
}
