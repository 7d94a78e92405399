/**
 * This file defines votes, how they are compared, and an observer's first vote (ELECTION-11 to ELECTION-14, ELECTION-20 to
 * ELECTION-22).
 */

/** How recent a server's data is when it begins to look for a leader (ELECTION-12). */
export interface History {
  /** The last zxid; {@link unknownZxid} if the server may have lost data. */
  readonly zxid: bigint
  readonly peerEpoch: bigint
}

/** A server's own history, and what it knows about the data behind it. */
export interface OwnHistory extends History {
  /** `empty`: it presumes that the ensemble is new (ELECTION-22). */
  readonly origin?: 'empty'
}

/** A vote consists of the proposed leader's sid, epoch and last zxid (ELECTION-11). */
export interface Vote extends History {
  readonly leader: bigint
}

/** A value that is less than every sid, zxid and epoch. An observer's first vote uses it for all three fields (ELECTION-21). */
export const nobody = -(1n << 63n)

/** The zxid of a server that may have lost data (ELECTION-22). */
export const unknownZxid = -1n

/**
 * Compares votes by peer epoch, then zxid, then sid (ELECTION-13). The winner therefore has the latest history in its quorum,
 * and that history contains every committed write. The epoch comes first, because a longer log from an earlier epoch may end
 * in proposals that a later leader has discarded.
 */
export function isGreater(vote: Vote, than: Vote): boolean {
  if (vote.peerEpoch !== than.peerEpoch) return vote.peerEpoch > than.peerEpoch
  if (vote.zxid !== than.zxid) return vote.zxid > than.zxid
  return vote.leader > than.leader
}

/** Whether two votes are for the same leader with the same history. */
export function isSameVote(one: Vote, other: Vote): boolean {
  return one.leader === other.leader && one.zxid === other.zxid && one.peerEpoch === other.peerEpoch
}

/** An observer's first vote in a round (ELECTION-21). */
export const observersVote: Vote = { leader: nobody, zxid: nobody, peerEpoch: nobody }
