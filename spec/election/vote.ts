/**
 * The order of votes, and a server's first vote.
 *
 * During a reconfiguration there are two configurations. The committed one is "active", and the proposed one is "pending". A
 * "history" is a server's `peerEpoch` (its current epoch) and last zxid.
 */
import { type Sid, votersOf, weightOf } from '../quorum/quorum.js'
import type { Ensemble, History, Server, Vote } from './election-types.js'

/**
 * The value -2^63, which is less than every sid, zxid and epoch. An observer's first vote uses it for all three
 * (ELECTION-21).
 */
export const nobody = -(2 ** 63)

/** The zxid of a server that may have lost its data (ELECTION-22). */
export const unknownZxid = -1

/** Combines an epoch and a counter into a zxid, which the spec stores as a plain number. */
export function zxidOf(epoch: number, counter: number): number {
  return epoch * 2 ** 32 + counter
}

/** Returns a zxid's epoch, or 0 for the negative placeholders `unknownZxid` and `nobody`. */
export function epochOf(zxid: number): number {
  return Math.max(0, Math.floor(zxid / 2 ** 32))
}

/**
 * Compares two votes, and returns a negative number if the first is worse, or a positive number if it is better. The spec's
 * order is {@link compareVotes}, which a variant can replace.
 */
export type VoteOrder = (one: Vote, other: Vote) => number

/**
 * Compares histories by peer epoch, then by zxid. The epoch comes first, because a server of an older epoch may have a
 * greater zxid whose transaction a later leader has discarded.
 */
export function compareHistories(one: History, other: History): number {
  return one.peerEpoch - other.peerEpoch || one.zxid - other.zxid
}

/**
 * Compares two votes by epoch, then by last zxid, then by sid (ELECTION-13). The result is positive if the first vote is
 * better.
 */
export function compareVotes(one: Vote, other: Vote): number {
  return compareHistories(one, other) || one.leader - other.leader
}

/**
 * Extends an order of votes for a reconfiguration. If two candidates have the same history, a voter of the active
 * configuration beats one that votes only in the pending configuration (ELECTION-26).
 */
export const orderIn =
  (ensemble: Ensemble, order = compareVotes): VoteOrder =>
  (one, other) => {
    const rank = ({ leader }: Vote) => Number(isActive({ sid: leader, ensemble }))
    return (compareHistories(one, other) === 0 && rank(one) - rank(other)) || order(one, other)
  }

/** Whether a vote beats another. It must be greater, and its candidate's weight must not be 0 (ELECTION-13, ELECTION-14). */
export function isBetter({ ensemble }: Server, vote: Vote, than: Vote, order = compareVotes): boolean {
  return canLead(ensemble, vote.leader) && orderIn(ensemble, order)(vote, than) > 0
}

/** Whether two votes are for the same leader with the same history. */
export function isSameVote(one: Vote, other: Vote): boolean {
  return compareVotes(one, other) === 0
}

/**
 * Returns a server's vote at the beginning of a round. A server normally votes for itself, with its own history
 * (ELECTION-20). It votes for nobody if it is an observer (ELECTION-21), or isn't a voter of the active configuration yet
 * (ELECTION-26).
 */
export function firstVote({ sid, isVoter, ensemble }: Server, { zxid, peerEpoch }: History): Vote {
  if (!isVoter) return { leader: nobody, zxid: nobody, peerEpoch: nobody }
  return { leader: isActive({ sid, ensemble }) ? sid : nobody, zxid, peerEpoch }
}

/** Whether a server votes in the active configuration, which is the first of `quorums`. A second one is pending. */
export const isActive = ({ sid, ensemble }: Pick<Server, 'sid' | 'ensemble'>): boolean =>
  votersOf(ensemble.quorums[0]!).includes(sid)

/** Whether a reconfig is adding this server: it votes only in the pending configuration, or isn't listed at all (ELECTION-27). */
export const isJoining = (server: Server): boolean =>
  !isActive(server) && (server.isVoter || !server.ensemble.observers.includes(server.sid))

/**
 * Builds the description of one server in an ensemble. Its `voters` are those of the active and the pending configuration
 * together.
 */
export function serverOf(sid: Sid, ensemble: Ensemble): Server {
  const voters = [...new Set(ensemble.quorums.flatMap(votersOf))].sort((a, b) => a - b)
  return { sid, isVoter: voters.includes(sid), ensemble, voters }
}

/** Whether a server may be elected, which requires a weight above 0 in the active or the pending configuration (QUORUM-24). */
function canLead({ quorums }: Ensemble, sid: Sid): boolean {
  return quorums.some((system) => weightOf(system, sid) > 0)
}
