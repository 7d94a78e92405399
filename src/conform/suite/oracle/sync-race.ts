/**
 * A stress test of SERVICE-33 for `run-steps.ts`: a read after `sync` must see every acknowledged write. An idle follower is never stale for
 * long enough, so a `sync` that skips the leader only shows while more writes are in flight.
 */
import { ErrorCode, type Reply, type Request } from '../../../../spec/vocabulary/index.js'
import type { CaseClient } from '../case-client.js'
import { measureFrame } from '../fill-frame.js'
import { DeviationError } from './deviation.js'

/** On one machine, about one round in ten shows a `sync` that skips the leader. */
const rounds = 100
/** Writes that are sent at once. The proposals of the later ones delay the commits of the earlier ones. */
const burst = 16
export const raceDataLength = 8192

/** The writer changes a znode. After each reply, the reader must find that version or a later one by `sync` and `exists`. */
export async function raceSync(
  path: string,
  writer: CaseClient,
  reader: CaseClient,
  maxBuffer: number,
): Promise<void> {
  const empty = { op: 'setData', path, data: null, version: -1 } as const
  const data = Buffer.alloc(Math.min(raceDataLength, maxBuffer - measureFrame(empty)))
  const writeAndRead = async (): Promise<void> => {
    const written = versionIn(await ask(writer, { ...empty, data }))
    const [, found] = await Promise.all([
      ask(reader, { op: 'sync', path }),
      ask(reader, { op: 'exists', path, watch: false }),
    ])
    const read = versionIn(found)
    // The comparison of the outputs reports a lost connection.
    if (written === undefined || read === undefined || read >= written) return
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

async function ask(from: CaseClient, request: Request): Promise<Reply | undefined> {
  const reply = await from.askAside(request)
  if (reply === undefined || reply.err === ErrorCode.Ok) return reply
  throw new DeviationError(
    'SERVICE-22',
    `fails-in-race ${request.op} ${reply.err}`,
    `${request.op} of ${from.name} fails with error ${reply.err} while writes are pending`,
    ['it succeeds'],
  )
}

const versionIn = (reply: Reply | undefined): number | undefined =>
  reply?.result?.op === 'setData' || reply?.result?.op === 'exists' ? reply.result.stat.version : undefined
