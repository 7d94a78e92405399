/** A leader's trace events: server 2 of three leads, and its followers' connections are numbered by their sids. */
import type { LeaderEvent } from '../../src/core/broadcast/leader-event.js'
import type { MemberTrace } from '../../src/server/ensemble/member-trace.js'
import type { LeaderMessage } from '../../src/core/wire/peer/quorum-message.js'
import { startOf, threeServers, transactionOf } from './member-events.js'

/** The first zxid of the leader's epoch, 2. The leader starts with one transaction of epoch 1. */
export const epochZxid = 2n << 32n
export const history = (1n << 32n) + 1n

export const proposal = (zxid: bigint): LeaderMessage => ({
  type: 'PROPOSAL',
  transaction: transactionOf(zxid),
})
export const commit = (zxid: bigint): LeaderMessage => ({ type: 'COMMIT', zxid })
const newLeader: LeaderMessage = { type: 'NEWLEADER', epoch: 2, config: null }
export const uptodate: LeaderMessage = { type: 'UPTODATE', zxid: -1n }

type LeaderInput = { readonly type: LeaderEvent['type'] } & Readonly<Record<string, unknown>>

export class LeaderTurns {
  private state = 'elected'

  constructor(private readonly trace: MemberTrace) {
    trace.ensemble({ active: threeServers, seen: threeServers, previous: [] })
    trace.leaderBegins(startOf({ acceptedEpoch: 1, currentEpoch: 1, lastZxid: history }), [history])
  }

  /** An event, after which the leader sends messages to connections. */
  turn(event: { readonly type: LeaderEvent['type'] }, after: string, ...sent: [number, LeaderMessage][]) {
    for (const [to, message] of sent) this.trace.leaderSent(to, message)
    this.trace.leaderStep(event as LeaderEvent, this.state, after)
    this.state = after
  }

  /** A message from a follower. */
  heard(from: number, message: LeaderInput, ...then: [number, LeaderMessage][]) {
    this.turn(said(from, message), this.state, ...then)
  }

  /** Up to the offered epoch: server 1 has everything, server 3 nothing of epoch 1. */
  discover(): void {
    this.turn({ type: 'LEAD' }, 'discovery.awaitingLearners')
    this.turn(said(1, { type: 'FOLLOWERINFO', sid: 1n, acceptedEpoch: 1 }), 'discovery.acceptingEpoch')
    const info = { type: 'LEADERINFO', epoch: 2, protocolVersion: 1 } as const
    this.turn({ type: 'ACCEPTED_EPOCH_WRITTEN' }, 'discovery.awaitingEpochAcks', [1, info])
    this.heard(3, { type: 'FOLLOWERINFO', sid: 3n, acceptedEpoch: 0 }, [3, info])
  }

  /** Up to broadcast, with both followers up to date. `first`: how server 1 is synchronized. */
  establish(first: LeaderMessage = { type: 'DIFF', zxid: history }): void {
    this.discover()
    const ack = said(1, { type: 'ACKEPOCH', currentEpoch: 1, lastZxid: history })
    this.turn(ack, 'synchronization.writingEpoch', [1, first], [1, newLeader])
    const snap: LeaderMessage = { type: 'SNAP', zxid: history }
    this.heard(3, { type: 'ACKEPOCH', currentEpoch: 0, lastZxid: 0n }, [3, snap])
    this.turn(said(3, { type: 'SNAPSHOT_SENT' }), 'synchronization.writingEpoch', [3, newLeader])
    this.turn({ type: 'CURRENT_EPOCH_WRITTEN' }, 'synchronization.awaitingNewLeaderAcks')
    this.turn(said(1, { type: 'ACK', zxid: epochZxid }), 'broadcast', [1, uptodate])
    this.heard(3, { type: 'ACK', zxid: epochZxid }, [3, uptodate])
  }

  /** A follower that has everything of epoch 1 connects again, up to NEWLEADER. */
  rejoin(sid: number): void {
    const info = { type: 'LEADERINFO', epoch: 2, protocolVersion: 1 } as const
    this.heard(sid, { type: 'FOLLOWERINFO', sid: BigInt(sid), acceptedEpoch: 2 }, [sid, info])
    const ack = { type: 'ACKEPOCH', currentEpoch: 2, lastZxid: history } as const
    this.heard(sid, ack, [sid, { type: 'DIFF', zxid: history }], [sid, newLeader])
  }
}

function said(from: number, message: LeaderInput) {
  return { type: message.type, learner: { id: from }, message }
}
