/**
 * Finds the order in which concurrent requests took effect. Writes have zxids, a read saw the write with its reply's zxid (SERVICE-30), and
 * each client's requests take effect in order (SERVICE-11).
 */
import type { Reply } from '../../../../spec/vocabulary/index.js'
import type { Asked } from '../../../../spec/service/service-events.js'
import { isWriteRequest } from '../../../../spec/service/serve-requests.js'
import type { CaseClient } from '../case-client.js'

/** A request that has been answered, or will never be: `reply` is undefined then. */
export interface Answered {
  readonly from: CaseClient
  readonly xid: number
  readonly request: Asked
  readonly reply: Reply | undefined
}

/** @param answered in the order in which they were sent */
export function inServedOrder(answered: readonly Answered[]): readonly Answered[] {
  const reached = new Map<CaseClient, bigint>()
  const placed = answered.map((each) => {
    // Some replies have no zxid; their requests were served after the client's earlier ones.
    const earlier = reached.get(each.from) ?? 0n
    const zxid = each.reply === undefined || each.reply.zxid < earlier ? earlier : each.reply.zxid
    reached.set(each.from, zxid)
    return { each, place: 2n * zxid + (isWriteRequest(each.request) ? 0n : 1n) }
  })
  return placed.sort((a, b) => (a.place < b.place ? -1 : a.place > b.place ? 1 : 0)).map(({ each }) => each)
}
