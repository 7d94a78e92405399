/**
 * Counts the votes of an election: who supports a vote, whether that is a quorum, and whether its leader is known to lead. A
 * tally has the newest notification of each sender. A claim is the notification of a server that already leads or follows.
 *
 * A server has two tallies. `received` is for its own round (Apache's `recvset`). `established` has the claims of any
 * round, "outside" of the election (`outofelection`). `ensemble.quorums` has the active configuration first, and then a
 * pending one.
 */
import { isQuorumOfAll } from '../quorum/quorum.js'
import type { ElectionContext, Heard, Supporter } from './election-types.js'
import { isSameVote } from './vote.js'

/** Replaces a sender's earlier notification by its newest. */
export function put(tally: readonly Heard[], heard: Heard): readonly Heard[] {
  return [...tally.filter(({ from }) => from !== heard.from), heard].sort((a, b) => a.from - b.from)
}

/**
 * The supporters of a server's own proposal: itself, unless it is an observer (ELECTION-60), and every voter of this round with
 * the same vote (ELECTION-43).
 */
export function supportersOfProposal({ server, vote, received }: ElectionContext): readonly Supporter[] {
  if (vote === null) return []
  const others = received.filter((heard) => isSameVote(heard.vote, vote)).map(supporter)
  return inOrder(server.isVoter ? [...others, { sid: server.sid, isLooking: true }] : others)
}

/**
 * The supporters, in this round, of a leader that a leading or following server has named (ELECTION-52). Looking servers must
 * have exactly the same vote. For servers that lead or follow, the same leader is enough: their epochs may have changed.
 */
export function supportersInRound(context: ElectionContext, claim: Heard): readonly Supporter[] {
  const { server, vote } = context
  const others = put(context.received, claim).filter((heard) =>
    heard.state === 'looking' ? isSameVote(heard.vote, claim.vote) : heard.vote.leader === claim.vote.leader,
  )
  const isMine = server.isVoter && vote !== null && isSameVote(vote, claim.vote)
  return inOrder([...others.map(supporter), ...(isMine ? [{ sid: server.sid, isLooking: true }] : [])])
}

/** The servers that lead or follow and name the same leader with the same peer epoch, in any round and with any zxid (ELECTION-54). */
export function supportersOutside(context: ElectionContext, claim: Heard): readonly Supporter[] {
  return inOrder(
    put(context.established, claim)
      .filter(({ vote }) => vote.leader === claim.vote.leader && vote.peerEpoch === claim.vote.peerEpoch)
      .map(supporter),
  )
}

/** Whether some servers are a quorum (ELECTION-42). */
export function isEnough({ server }: ElectionContext, supporters: readonly Supporter[]): boolean {
  return isQuorumOfAll(server.ensemble.quorums, sidsOf(supporters))
}

/**
 * Whether a leader's followers are a quorum of the active configuration. A pending one is ignored: the others may never have
 * seen it, and this server could then never join them (RECONFIGURATION-44).
 */
export function isEnoughToJoin({ server }: ElectionContext, supporters: readonly Supporter[]): boolean {
  return isQuorumOfAll(server.ensemble.quorums.slice(0, 1), sidsOf(supporters))
}

/**
 * Whether a notification's leader is known to lead: it has announced so itself, or it is this server and the notification has
 * this server's round (ELECTION-53). Otherwise followers that haven't noticed a crash could make others follow a dead leader.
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
