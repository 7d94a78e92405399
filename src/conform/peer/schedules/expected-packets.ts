/** Assertions for `schedule-run.ts`: the real server must send the packets that the spec's model sends in the same step. */
import { formatHex } from '../../../core/tree/zxid.js'
import type { LeaderPacket, LearnerPacket, Packet, Txn } from '../../../../spec/broadcast/broadcast-types.js'
import type { Server } from '../../../../spec/ensemble/ensemble-server.js'
import { nameOfMessage, nameOfPacket } from '../../../simulate/on-servers/spec-packets.js'
import { DeviationError } from '../../suite/oracle/deviation.js'
import type { LeaderConnection } from '../leader-connection.js'
import type { LearnerConnection } from '../learner-connection.js'
import { holdsWithin } from '../../suite/wait-until.js'
import { isSameHistory } from './same-history.js'
import { placesIn } from '../../suite/oracle/failure-code.js'

/** Milliseconds after which a packet counts as held back (see {@link isHeldBack}). */
const packetWaitMs = 400

/** Checks the packets of a server that is a learner. @param rule the rule that fails on a mismatch */
export async function expectFromLearner(
  link: LearnerConnection,
  rule: string,
  packets: readonly LearnerPacket[],
): Promise<void> {
  for (const packet of packets) {
    if (packet.type === 'ACK') {
      const zxid = BigInt(packet.zxid)
      // A zxid can be acknowledged more than once, so wait for as many ACKs as the model has sent.
      link.due.push(zxid)
      await link.expectAck(rule, zxid, link.due.filter((each) => each === zxid).length)
      continue
    }
    const found = await link.next(rule, packet.type)
    const wanted = nameOfPacket(packet)
    if (packet.type === 'REQUEST') continue
    let code = `wrong-packet ${found.type}`
    if (packet.type === 'ACKEPOCH' && found.type === 'ACKEPOCH') {
      const { currentEpoch, lastZxid } = found
      if (currentEpoch === packet.currentEpoch && isSameHistory(lastZxid, BigInt(packet.lastZxid))) continue
      code += ` ${placesIn([BigInt(packet.lastZxid)], [lastZxid])}`
    }
    if (nameOfMessage(found) !== wanted) throw new DeviationError(rule, code, nameOfMessage(found), [wanted])
  }
}

/** A synchronization is compared by its effect on the learner. For a variant, its kind (DIFF, TRUNC or SNAP) or every packet can matter too. */
export type SyncComparison = 'effect' | 'kind' | 'packets'

/** The zxid of DIFF or SNAP is never compared, because it depends on how far a real leader has applied its commits. */
export const nameOfCompared = (packet: Packet): string =>
  packet.type === 'DIFF' || packet.type === 'SNAP' ? packet.type : nameOfPacket(packet)

/** Checks the packets of a server that leads. */
export async function expectFromLeader(
  link: LeaderConnection,
  rule: string,
  packets: readonly LeaderPacket[],
  learner: Server,
  comparison: SyncComparison,
): Promise<void> {
  const end = packets.findIndex(({ type }) => type === 'NEWLEADER')
  const synchronization = packets.slice(0, end + 1)
  if (end !== -1) link.heldBack = []
  if (comparison === 'packets') for (const packet of synchronization) await expectNext(link, rule, packet)
  else if (end !== -1) await expectSynchronization(link, synchronization, learner, comparison)
  for (const packet of packets.slice(end + 1)) {
    if (packet.type === 'UPTODATE') await expectUpToDate(link, rule)
    else if (await isHeldBack(link)) link.heldBack!.push(packet)
    else await expectNext(link, rule, packet)
  }
}

async function expectUpToDate(link: LeaderConnection, rule: string): Promise<void> {
  while (link.heldBack?.length && isSlow(link, await link.peek())) await expectSlowPackets(link)
  await link.next(rule, 'UPTODATE')
  for (const held of link.heldBack ?? []) await expectNext(link, 'BROADCAST-36', held)
  link.heldBack = undefined
}

/** Checks the packets that seemed to be held back, but have arrived since. */
export async function expectSlowPackets(link: LeaderConnection): Promise<void> {
  while (isSlow(link, link.unread)) await expectNext(link, 'BROADCAST-36', link.heldBack!.shift()!)
}

const isSlow = (link: LeaderConnection, message: LeaderConnection['unread']): boolean =>
  !link.isOvertaken && message !== undefined && message.type === link.heldBack?.[0]?.type

async function expectNext(link: LeaderConnection, rule: string, packet: LeaderPacket): Promise<void> {
  const found = await link.next(rule, packet.type)
  const wanted = nameOfCompared(packet)
  if (nameOfMessage(found) !== wanted && found.type !== wanted)
    throw new DeviationError(rule, `wrong-packet ${found.type}`, nameOfMessage(found), [wanted])
}

/**
 * A leader may delay outstanding proposals until after UPTODATE. `link.heldBack` collects them from NEWLEADER until
 * then. If one packet is held back, so are all later ones.
 */
async function isHeldBack(link: LeaderConnection): Promise<boolean> {
  if (link.heldBack === undefined || link.heldBack.length > 0) return link.heldBack !== undefined
  return !(await holdsWithin(() => link.unread !== undefined || link.isEnded, packetWaitMs))
}

async function expectSynchronization(
  link: LeaderConnection,
  packets: readonly LeaderPacket[],
  { peer }: Server,
  comparison: SyncComparison,
): Promise<void> {
  const history = peer.database.txns.map(zxidOf)
  const wanted = after(history, packets)
  const last = packets.at(-1)!
  const found = await link.synchronized(last.type === 'NEWLEADER' ? last.epoch : 0, history)
  const kind = packets[0]!.type
  if (comparison === 'kind' && found.kind !== kind)
    throw new DeviationError(
      'BROADCAST-31',
      `wrong-kind ${found.kind}/${kind}`,
      `the learner is synchronized by ${found.kind}`,
      [kind],
    )
  const pending = packets.filter(({ type }) => type === 'PROPOSAL').slice(-wanted.pending.length)
  link.isOvertaken = found.pending.length === 0 && wanted.pending.length > 0
  if (link.isOvertaken) link.heldBack = [...pending]
  else if (found.pending.join() !== wanted.pending.join())
    throw new DeviationError(
      'BROADCAST-36',
      `wrong-proposals ${placesIn(wanted.pending, found.pending)}`,
      `outstanding proposals: ${listed(found.pending)}`,
      [listed(wanted.pending)],
    )
  // After a SNAP the history isn't compared: the snapshot doesn't show which transactions it contains.
  if (found.snapshot === undefined && found.has.join() !== wanted.has.join())
    throw new DeviationError(
      'BROADCAST-33',
      `wrong-history ${placesIn(wanted.has, found.has)}`,
      `the learner has ${listed(found.has)}`,
      [listed(wanted.has)],
    )
}

/** Applies packets to a learner's history: `has` are the committed zxids, and `pending` the uncommitted proposals. */
function after(history: readonly bigint[], packets: readonly LeaderPacket[]) {
  let has = [...history]
  const pending: bigint[] = []
  for (const packet of packets) {
    if (packet.type === 'TRUNC') has = has.filter((zxid) => zxid <= BigInt(packet.zxid))
    if (packet.type === 'SNAP') has = packet.txns.map(zxidOf)
    if (packet.type === 'PROPOSAL') pending.push(zxidOf(packet.txn))
    if (packet.type === 'INFORM') has.push(zxidOf(packet.txn))
    if (packet.type === 'COMMIT') has.push(pending.shift()!)
  }
  return { has, pending }
}

const zxidOf = ({ zxid }: Txn): bigint => BigInt(zxid)
const listed = (zxids: readonly bigint[]): string => zxids.map(formatHex).join(', ') || 'none'
