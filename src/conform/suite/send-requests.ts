/** Sends one step's concurrent requests for `run-steps.ts`, linearizes them by their replies' zxids, and applies them to the spec in that order. */
import type { Reply } from '../../../spec/vocabulary/index.js'
import type { Asked } from '../../../spec/service/service-events.js'
import { isWriteRequest } from '../../../spec/service/serve-requests.js'
import type { CaseClient } from './case-client.js'
import { fillFrame } from './fill-frame.js'
import { interleaved } from './interleaved.js'
import { DeviationError } from './oracle/deviation.js'
import type { OverdueOptions } from './oracle/overdue.js'
import { hasFailed, type ParallelSpec, placeOf } from './oracle/parallel-spec.js'
import type { Pace } from './target/pace.js'
import { closingTime } from './target/try-sessions.js'
import { withLimit } from './with-limit.js'

export interface SendOptions extends OverdueOptions {
  /** The target executes `closeSession` without a reply, which has been reported. */
  readonly closesSilently: boolean
  readonly pace: Pace
}

/** A step with more writes only fills the tree, so they needn't all be pending at once. */
const maxUnsplitWrites = 50

interface OutgoingRequest {
  readonly from: CaseClient
  readonly request: Asked
  /** The length that its frame is padded to. */
  readonly length: number | undefined
}

export async function sendRequests(
  all: readonly OutgoingRequest[],
  spec: ParallelSpec,
  options: SendOptions,
): Promise<void> {
  spec.begin()
  if (!all.some(({ request }) => isSilent(request, options))) return sendTogether(all, spec, options)
  // An unanswered `closeSession` has no zxid to order it among other clients' requests. So the clients take turns.
  for (const client of new Set(all.map(({ from }) => from)))
    await sendTogether(
      all.filter(({ from }) => from === client),
      spec,
      options,
    )
}

const isSilent = ({ op }: Asked, { closesSilently }: SendOptions): boolean =>
  closesSilently && op === 'closeSession'

async function sendTogether(
  all: readonly OutgoingRequest[],
  spec: ParallelSpec,
  options: SendOptions,
): Promise<void> {
  const { pace } = options
  const requests: SettledRequest[] = []
  const isSplit = countWrites(all) > maxUnsplitWrites
  for (let at = 0; at < all.length;) {
    const batch = all.slice(at, isSplit ? at + pace.window : undefined)
    at += batch.length
    const exchange = () => sendAndWait(batch, options)
    const writes = countWrites(batch)
    requests.push(...(await (isSplit ? pace.send(batch.length, exchange) : pace.sendBurst(writes, exchange))))
  }
  for await (const { from, xid, request, reply } of interleaved(inServedOrder(requests))) {
    if (!spec.isOpen(from.id)) continue
    if (reply === undefined && isSilent(request, options)) spec.closeSilently(from.id, xid)
    else spec.request(from.id, xid, request, reply)
  }
}

const countWrites = (all: readonly OutgoingRequest[]): number =>
  all.filter(({ request }) => isWriteRequest(request)).length

async function sendAndWait(
  all: readonly OutgoingRequest[],
  options: SendOptions,
): Promise<readonly SettledRequest[]> {
  const sent = all
    .filter(({ from }) => !from.client.isClosed)
    .map(({ from, request, length }) => ({
      from,
      length,
      ...from.send(length === undefined ? request : fillFrame(request, length)),
    }))
  const requests: SettledRequest[] = []
  for (const { from, length, ...each } of sent) {
    if (isSilent(each.request, options)) {
      await withLimit(from.client.closed, closingTime)
      // A later write shows that the session's end has been applied.
      await options.catchUp()
      from.client.destroy()
    }
    const reply = await from.answer(each)
    if (!from.isIgnored && length !== undefined && reply === undefined) throw refusedFrame(length)
    if (!from.isIgnored) requests.push({ from, ...each, reply })
    else if (reply !== undefined && isWriteRequest(each.request))
      throw new DeviationError(
        'SESSION-52',
        `answered-after-move ${from.name} ${each.request.op}`,
        `${each.request.op} of ${from.name} is answered, though its session has moved to another server`,
        ['the connection is closed without a reply'],
      )
  }
  return requests
}

const refusedFrame = (length: number): DeviationError =>
  new DeviationError(
    'WIRE-16',
    'frame-refused',
    `the connection is closed at a frame of ${length} bytes`,
    ['a reply (state a lower limit with --configured jute.maxbuffer=N)'],
    'a frame within jute.maxbuffer is refused',
  )

/** A request that has been answered, or will never be: `reply` is undefined then. */
interface SettledRequest {
  readonly from: CaseClient
  readonly xid: number
  readonly request: Asked
  readonly reply: Reply | undefined
}

/**
 * Finds the order in which concurrent requests took effect. Writes have zxids, a read saw the write with its reply's zxid (SERVICE-30), and
 * each client's requests take effect in order (SERVICE-11).
 * @param requests in the order in which they were sent
 */
function inServedOrder(requests: readonly SettledRequest[]): readonly SettledRequest[] {
  const reached = new Map<CaseClient, bigint>()
  const placed = requests.map((each) => {
    // Some replies have no zxid; their requests were served after the client's earlier ones.
    const earlier = reached.get(each.from) ?? 0n
    const { request, reply } = each
    // Sorts by zxid, then by 3 ranks: the write, failed writes (some targets give them the previous zxid), and reads.
    const rank = !isWriteRequest(request) ? 2n : reply !== undefined && hasFailed(reply) ? 1n : 0n
    const own = 3n * placeOf(request.op, reply) + rank
    const place = own < earlier ? earlier : own
    reached.set(each.from, place)
    return { each, place }
  })
  return placed.sort((a, b) => (a.place < b.place ? -1 : a.place > b.place ? 1 : 0)).map(({ each }) => each)
}
