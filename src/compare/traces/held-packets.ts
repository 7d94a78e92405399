/** BROADCAST-36: whether a leader holds back proposals and commits until UPTODATE. A trace doesn't say it; the leader's packets show it. */
import { type Learner, learnerOf, put } from '../../../spec/broadcast/leader-context.js'
import type { Sid } from '../../../spec/broadcast/zxid.js'
import type { SentPacket } from './leader-packets.js'
import type { SpecLeader } from './spec-leader.js'

/** Packets that a leader may hold back. */
const forwarded: readonly SentPacket['type'][] = [
  'PROPOSAL',
  'COMMIT',
  'INFORM',
  'COMMITANDACTIVATE',
  'INFORMANDACTIVATE',
]

/** Lets the spec's leader choose for a learner as the real one has. @param sent to this learner, in the next turn */
export function chooseAsSent(spec: SpecLeader, sid: Sid, sent: readonly SentPacket[]): void {
  const place = sent.findIndex(({ type }) => type === 'NEWLEADER')
  if (place === -1) release(spec, sid, sent)
  else if (sent.slice(0, place).some((packet) => isOutstanding(spec, packet))) spec.holding.delete(sid)
  else spec.holding.add(sid)
}

/** Nothing was to be held back so far, and now the leader sends such a packet before UPTODATE. */
function release(spec: SpecLeader, sid: Sid, [first]: readonly SentPacket[]): void {
  const { isHeld, ...learner } = learnerOf(spec.context, sid) ?? { queue: [] }
  if (isHeld !== true || learner.queue.length > 0 || first === undefined) return
  if (forwarded.includes(first.type)) spec.context = put(spec.context, learner as Learner)
}

const isOutstanding = ({ context }: SpecLeader, { type, zxid }: SentPacket): boolean =>
  type === 'PROPOSAL' && context.outstanding.some(({ txn }) => txn.zxid === Number(zxid))
