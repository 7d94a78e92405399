/**
 * These functions count the votes of an election. They find who supports a vote, whether those servers are a quorum, and
 * whether the vote's leader is known to lead. A "tally" stores the newest notification from each sender. A "claim" is a
 * notification from a server that already leads or follows.
 *
 * A server keeps two tallies. `received` holds the votes of its own round (Apache's `recvset`). `established` holds the
 * claims of any round, which are "outside" the election (`outofelection`). `ensemble.quorums` lists the active configuration
 * first, followed by the pending one if there is one.
 */
import { isQuorumOfAll } from '../quorum/quorum.js'
import type { ElectionContext, Heard, Supporter } from './election-types.js'
import { isSameVote } from './vote.js'

/** Replaces a sender's earlier notification by its newest. */
export function put(tally: readonly Heard[], heard: Heard): readonly Heard[] {
  return [...tally.filter(({ from }) => from !== heard.from), heard].sort((a, b) => a.from - b.from)
}

/**
 * Returns the supporters of a server's own proposal. They are every voter that sent the same vote in this round
 * (ELECTION-43), and the server itself, unless it is an observer (ELECTION-60).
 */
export function supportersOfProposal({ server, vote, received }: ElectionContext): readonly Supporter[] {
  if (vote === null) return []
  const others = received.filter((heard) => isSameVote(heard.vote, vote)).map(supporter)
  return inOrder(server.isVoter ? [...others, { sid: server.sid, isLooking: true }] : others)
}

/**
 * `claim` is a notification from a server that already leads or follows. Returns the servers of this round that support the
 * same leader (ELECTION-52). A looking server must have exactly the same vote. A server that leads or follows only needs the
 * same leader, because the epoch in its vote may have changed since the election.
 */
export function supportersInRound(context: ElectionContext, claim: Heard): readonly Supporter[] {
  const { server, vote } = context
  const others = put(context.received, claim).filter((heard) =>
    heard.state === 'looking' ? isSameVote(heard.vote, claim.vote) : heard.vote.leader === claim.vote.leader,
  )
  const isMine = server.isVoter && vote !== null && isSameVote(vote, claim.vote)
  return inOrder([...others.map(supporter), ...(isMine ? [{ sid: server.sid, isLooking: true }] : [])])
}

/**
 * Returns the leading or following servers whose vote has the same leader and peer epoch as the notification `claim`. Their
 * rounds and zxids don't matter (ELECTION-54).
 */
export function supportersOutside(context: ElectionContext, claim: Heard): readonly Supporter[] {
  return inOrder(
    put(context.established, claim)
      .filter(({ vote }) => vote.leader === claim.vote.leader && vote.peerEpoch === claim.vote.peerEpoch)
      .map(supporter),
  )
}

/**
 * Whether the given supporters are a quorum. During a reconfiguration, they must be a quorum of both configurations
 * (ELECTION-42). They must also be a quorum of each list that the server remembers (HISTORY-31).
 */
export function isEnough({ server }: ElectionContext, supporters: readonly Supporter[]): boolean {
  const { quorums, previous } = server.ensemble
  return isQuorumOfAll(previous === undefined ? quorums : [...quorums, ...previous], sidsOf(supporters))
}

/**
 * Whether a leader's followers are a quorum of the active configuration. A pending configuration is ignored, because the
 * other servers may never have seen it, and requiring its quorum could keep this server from ever joining them
 * (RECONFIGURATION-44). A quorum of the remembered lists is enough too, because the leader may still count by those (HISTORY-31).
 */
export function isEnoughToJoin({ server }: ElectionContext, supporters: readonly Supporter[]): boolean {
  const { quorums, previous } = server.ensemble
  const sids = sidsOf(supporters)
  return isQuorumOfAll(quorums.slice(0, 1), sids) || (previous !== undefined && isQuorumOfAll(previous, sids))
}

/**
 * Whether the server that the notification `claim` reports as the leader is known to lead (ELECTION-53). If it is another
 * server, it must itself have sent a notification with the state `leading`. If it is this server, `claim` must be from this
 * server's round. Without this check, followers that haven't noticed a crash could make other servers follow a dead leader.
 */
export function leads({ server, round }: ElectionContext, tally: readonly Heard[], claim: Heard): boolean {
  const { leader } = claim.vote
  if (leader === server.sid) return claim.round === round
  return put(tally, claim).some(({ from, state }) => from === leader && state === 'leading')
}

const sidsOf = (supporters: readonly Supporter[]) => supporters.map(({ sid }) => sid)
const supporter = ({ from, state }: Heard): Supporter => ({ sid: from, isLooking: state === 'looking' })

function inOrder(supporters: readonly Supporter[]): readonly Supporter[] {
  return [...supporters].sort((a, b) => a.sid - b.sid)
}
