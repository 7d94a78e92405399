/** Chooses the rule under which `schedule-run.ts` reports a mismatch: that of a known bug with the same symptom, or that of the packet's type. */
import { nameOfPacket } from '../../../simulate/on-servers/spec-packets.js'
import type { Notification } from '../../../core/wire/peer/notification.js'
import type { QuorumMessage } from '../../../core/wire/peer/quorum-message.js'
import { isSameHistory } from './same-history.js'
import { type Divergence, voteOf } from './mistaken-servers.js'

/** The rule that an unexpected packet violates. */
export const ruleOfPacket: Readonly<Partial<Record<QuorumMessage['type'], string>>> = {
  FOLLOWERINFO: 'BROADCAST-20',
  LEADERINFO: 'BROADCAST-21',
  ACKEPOCH: 'BROADCAST-24',
  DIFF: 'BROADCAST-28',
  TRUNC: 'BROADCAST-28',
  SNAP: 'BROADCAST-28',
  NEWLEADER: 'BROADCAST-37',
  UPTODATE: 'BROADCAST-39',
  REQUEST: 'BROADCAST-50',
  PROPOSAL: 'BROADCAST-51',
  COMMIT: 'BROADCAST-54',
  COMMITANDACTIVATE: 'RECONFIGURATION-23',
}

/** The rule of a known bug whose model sends this packet too. */
export const ruleOfSent = (
  divergences: readonly Divergence[],
  to: number,
  name: string,
): string | undefined =>
  divergences.find(({ reaction }) =>
    reaction?.sends.some((sent) => sent.to === to && nameOfPacket(sent.packet) === name),
  )?.mistake.rule

/** The rule of a known bug whose model sends the same vote. */
export const ruleOfVote = (
  divergences: readonly Divergence[],
  { peerEpoch, zxid }: Pick<Notification, 'peerEpoch' | 'zxid'>,
): string | undefined =>
  divergences.find(({ reaction }) => {
    const vote = reaction && voteOf(reaction.server)
    return vote !== undefined && BigInt(vote[0]) === peerEpoch && isSameHistory(zxid, BigInt(vote[1]))
  })?.mistake.rule
