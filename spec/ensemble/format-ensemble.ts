/** Transactions and packets as text, for counterexamples, scenarios and diagrams. */
import type { Members, Packet, Txn, Voters } from '../broadcast/broadcast-types.js'
import { formatZxid } from '../broadcast/zxid.js'
import { formatFields } from '../notation/added-fields.js'
import { addedToPacket, isOfSpec } from './added-to-servers.js'

/** A transaction as `0x100000001=1`: zxid and write. */
export const formatTxn = ({ zxid, request, members }: Txn): string =>
  `${formatZxid(zxid)}=${members === undefined ? request : formatMembers(members)}`

/** Members as `{1 2 3}`, with observers and groups after them: `{1 2, 3 observe}`, `{1 2 3 groups 1:2 3 weights 3=2}`. */
export function formatMembers(members: Members): string {
  const { participants, observers } = members
  const observing = observers.length > 0 ? `, ${observers.join(' ')} observe` : ''
  return `{${participants.join(' ')}${formatGroups(members)}${observing}}`
}

/** Groups, and weights other than 1, after the servers of a list; empty if majorities decide. */
export function formatGroups({ groups = [] }: Voters): string {
  const weights = groups.flat().filter(({ weight }) => weight !== 1)
  const split = groups.map((group) => group.map(({ sid }) => sid).join(':')).join(' ')
  const parts = [
    ...(groups.length > 1 ? [` groups ${split}`] : []),
    ...(weights.length > 0
      ? [` weights ${weights.map(({ sid, weight }) => `${sid}=${weight}`).join(' ')}`]
      : []),
  ]
  return parts.join('')
}

/** Several transactions, or `nothing`. */
export const formatTxns = (txns: readonly Txn[]): string => txns.map(formatTxn).join(', ') || 'nothing'

/** A packet as one line. An unknown type is shown with its fields. */
export function formatPacket(packet: Packet): string {
  const known = isOfSpec(packet) ? formatKnownPacket(packet) : packet.type
  const added = formatFields(addedToPacket(packet))
  return added === '' ? known : `${known}${isOfSpec(packet) ? ',' : ''} ${added}`
}

function formatKnownPacket(packet: Packet): string {
  switch (packet.type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return `${packet.type} accepted ${packet.acceptedEpoch}`
    case 'LEADERINFO':
      return `LEADERINFO epoch ${packet.epoch}`
    case 'NEWLEADER':
      return `NEWLEADER epoch ${packet.epoch}${packet.members === undefined ? '' : `, members ${formatMembers(packet.members)}`}`
    case 'ACKEPOCH':
      return `ACKEPOCH current ${packet.currentEpoch}, last ${formatZxid(packet.lastZxid)}${packet.needsSnapshot ? ', needs SNAP' : ''}`
    case 'SNAP':
      return `SNAP ${formatZxid(packet.zxid)} with ${formatTxns(packet.txns)}`
    case 'DIFF':
    case 'TRUNC':
    case 'COMMIT':
    case 'ACK':
      return `${packet.type} ${formatZxid(packet.zxid)}`
    case 'PROPOSAL':
    case 'INFORM':
      return `${packet.type} ${formatTxn(packet.txn)}`
    case 'COMMITANDACTIVATE':
      return `COMMITANDACTIVATE ${formatZxid(packet.zxid)}${packet.leads ? '' : ', another one leads'}`
    case 'INFORMANDACTIVATE':
      return `INFORMANDACTIVATE ${formatTxn(packet.txn)}${packet.leads ? '' : ', another one leads'}`
    case 'REQUEST':
      return `REQUEST write ${packet.request}`
    case 'UPTODATE':
    case 'SYNC':
    case 'PING':
    case 'REVALIDATE':
      return packet.type
  }
}
