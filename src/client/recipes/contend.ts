/** The retry loop that locks, semaphores and barriers share. Each attempt competes with a new ephemeral znode, in the current session. */
import type { Call, Data } from '../client-types.js'
import { orAborted } from '../or-aborted.js'
import { OwnZnode } from './own-znode.js'
import type { RecipeClient } from './recipe-client.js'

interface Contender {
  /** What the znode's name ends with, before the number. */
  readonly nameEnd: string
  readonly data: Data
  /** Makes an id that no other client has. */
  newId(): string
  /** Further cleanup after a failed attempt, once the client's znode is deleted. */
  left?(): Promise<void>
}

/** Begins again when the session ends (LOCK-14), and leaves no znode behind when the attempt fails (LOCK-31). */
export async function contend<Result>(
  client: RecipeClient,
  folder: string,
  { nameEnd, data, newId, left }: Contender,
  { signal }: Call,
  attempt: (own: OwnZnode, signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  for (;;) {
    signal?.throwIfAborted()
    const { session } = client
    const own = new OwnZnode(client, folder, newId(), nameEnd, data, session)
    const either = signal === undefined ? session.signal : AbortSignal.any([signal, session.signal])
    try {
      return await attempt(own, either)
    } catch (error) {
      // The folder's sequence numbers are exhausted, so a retry can't help. `unordered` is the path of the useless znode.
      if (own.unordered !== undefined) {
        await orAborted(own.remove(own.unordered), signal) // LOCK-16
        throw error
      }
      if (session.signal.aborted && !signal?.aborted && client.state !== 'closed') continue
      void own.leave(left) // It runs on after the application has given up.
      throw error
    }
  }
}
