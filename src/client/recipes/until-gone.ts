/** Bounds a recipe's wait for the deletion of its ephemeral znode, which would otherwise hang while ZooKeeper is unreachable (CLIENT-25). */
import type { Call, Session } from '../client-types.js'
import { onAbort, orAborted } from '../or-aborted.js'

/** Resolves when `removal` does, or when a working ensemble would have expired the session. The removal continues in the background. */
export async function untilGone(
  removal: Promise<void>,
  { gone }: Session,
  { signal }: Call = {},
): Promise<void> {
  let stopListening = (): void => {}
  const ended = new Promise<void>((resolve) => {
    if (gone.aborted) resolve()
    else stopListening = onAbort(gone, resolve)
  })
  try {
    await orAborted(Promise.race([removal, ended]), signal)
  } finally {
    stopListening()
  }
}
