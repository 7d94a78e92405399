/**
 * This class stores the votes that a server has received, and finds the servers that support a vote (ELECTION-41 to
 * ELECTION-55).
 *
 * A "claim" is a notification from a server that is already FOLLOWING or LEADING. A claim is counted among the votes of its
 * round. It is also counted in a second map that ignores rounds ("outside"), so that a restarted server can join a running
 * ensemble. Apache calls the two maps `recvset` and `outofelection`.
 */
import type { PeerNotification } from './election-event.js'
import { isSameVote, type Vote } from './vote.js'

type Votes = Map<bigint, PeerNotification>

export class Tally {
  /** The votes of this round, by sender. */
  private readonly received: Votes = new Map()
  /** The votes of leading and following servers in any round, by sender. */
  private readonly established: Votes = new Map()

  clear(): void {
    this.received.clear()
    this.established.clear()
  }

  clearRound(): void {
    this.received.clear()
  }

  /** ELECTION-41: stores a vote of this round, replacing the sender's earlier vote. */
  record(notification: PeerNotification): void {
    this.received.set(notification.from, notification)
  }

  /** ELECTION-51, ELECTION-55: stores the vote of a server that already leads or follows, whatever its round. */
  recordEstablished(notification: PeerNotification): void {
    this.established.set(notification.from, notification)
  }

  /** Returns the servers whose latest vote in this round equals the given vote. */
  supportersOf(vote: Vote): Set<bigint> {
    const supporters = new Set<bigint>()
    for (const [sid, heard] of this.received) if (isSameVote(heard.vote, vote)) supporters.add(sid)
    return supporters
  }

  /**
   * ELECTION-52: `claim` is a notification from a server that already follows or leads. Returns the servers of this round
   * that support the same leader, including that sender. A looking server must have exactly the same vote. A server that
   * follows or leads only needs the same leader, because the epoch in its vote may have changed since the election.
   */
  supportersInRound(claim: PeerNotification): Set<bigint> {
    return sendersOf(this.received, claim, ({ state, vote }) =>
      state === 'LOOKING' ? isSameVote(vote, claim.vote) : vote.leader === claim.vote.leader,
    )
  }

  /**
   * ELECTION-54: returns the following or leading servers, of any round, that report the same leader and epoch as the
   * notification `claim`. The sender of `claim` is included.
   */
  supportersOutside(claim: PeerNotification): Set<bigint> {
    const { leader, peerEpoch } = claim.vote
    return sendersOf(
      this.established,
      claim,
      ({ vote }) => vote.leader === leader && vote.peerEpoch === peerEpoch,
    )
  }

  /**
   * ELECTION-53: whether the server that the notification `claim` reports as the leader has itself announced, in this round,
   * that it leads. Without this check, stale votes could elect a crashed leader again and again.
   */
  hasLeaderInRound(claim: PeerNotification): boolean {
    return hasLeader(this.received, claim)
  }

  /** Whether the server that the notification `claim` reports as the leader has itself announced, in any round, that it leads. */
  hasLeaderOutside(claim: PeerNotification): boolean {
    return hasLeader(this.established, claim)
  }
}

/** ELECTION-50: returns the sender of `claim`, and the servers whose last notification satisfies `counts`. */
function sendersOf(
  votes: Votes,
  claim: PeerNotification,
  counts: (notification: PeerNotification) => boolean,
): Set<bigint> {
  const senders = new Set([claim.from])
  for (const [sid, heard] of votes) if (counts(heard)) senders.add(sid)
  return senders
}

function hasLeader(votes: Votes, claim: PeerNotification): boolean {
  const { leader } = claim.vote
  const last = claim.from === leader ? claim : votes.get(leader)
  return last?.state === 'LEADING'
}
