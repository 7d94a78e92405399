/** Who leads a group, for those who don't (LOCK-51). */
import type { Call, Znode } from '../client-types.js'
import { orNull } from '../result-of.js'
import { childOf, contendersIn } from './contenders.js'
import type { RecipeClient } from './recipe-client.js'

/** The leader's znode, null while there is none, then each next leader's. */
export async function* watchLeader(
  client: RecipeClient,
  folder: string,
  call: Call,
): AsyncGenerator<Znode | null, void> {
  let last: string | null | undefined
  for await (const children of client.watchChildren(folder, call)) {
    const first = contendersIn(children ?? [])[0] ?? null
    if (first === last) continue
    const znode = first === null ? null : await orNull(client.getData(childOf(folder, first), call))
    if (first !== null && znode === null) continue // Its end is the next change.
    last = first
    yield znode
  }
}
