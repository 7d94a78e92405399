/**
 * SERVICE-33 under load. An idle follower has a write before any client can ask for it, so a `sync` that skips the leader only shows while
 * more writes are on their way.
 */
import { ErrorCode, type Reply } from '../../../../spec/vocabulary/index.js'
import type { CaseClient } from '../case-client.js'
import { DeviationError } from './deviation.js'

/** On one machine, about one round in ten shows a `sync` that skips the leader. */
const rounds = 100
/** Writes that are sent at once. The proposals of the later ones delay the commits of the earlier ones. */
const burst = 16
const data = Buffer.alloc(8192)

/** The writer changes a znode. After each reply, the reader must find that version or a later one by `sync` and `exists`. */
export async function raceSync(path: string, writer: CaseClient, reader: CaseClient): Promise<void> {
  const writeAndRead = async (): Promise<void> => {
    const written = versionIn(await writer.askAside({ op: 'setData', path, data, version: -1 }))
    const [synced, found] = await Promise.all([
      reader.askAside({ op: 'sync', path }),
      reader.askAside({ op: 'exists', path, watch: false }),
    ])
    const read = versionIn(found)
    // Other cases report failed requests and lost connections.
    if (written === undefined || read === undefined || synced?.err !== ErrorCode.Ok || read >= written) return
    throw new DeviationError(
      'SERVICE-33',
      'stale-after-sync',
      `after a sync, ${reader.name} reads version ${read} of ${path}, but version ${written} was acknowledged to ${writer.name} before the sync`,
      [`version ${written} or a later one`],
      'a read after a sync misses an acknowledged write',
    )
  }
  for (let round = 0; round < rounds; round++) {
    // All replies are awaited, so that none is left for the case's next step.
    const results = await Promise.allSettled(Array.from({ length: burst }, writeAndRead))
    for (const result of results) if (result.status === 'rejected') throw result.reason
  }
}

const versionIn = (reply: Reply | undefined): number | undefined =>
  reply?.result?.op === 'setData' || reply?.result?.op === 'exists' ? reply.result.stat.version : undefined
