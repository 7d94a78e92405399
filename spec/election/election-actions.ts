/**
 * This file contains the actions of `election-machine.ts` (fast leader election). Each is a pure function that returns the
 * changed fields of a server's state. A "round" is Apache's `electionEpoch`, a "proposal" is the current vote of a server
 * that is looking for a leader, and to "settle" is to decide on a leader.
 *
 * `own` is the server's epoch and last zxid. `received` stores the votes of this round (Apache's `recvset`), and
 * `established` stores the votes of servers that already lead or follow (`outofelection`). `outbox` lists the notifications
 * to send. `supporters` records the quorum behind the decision, so that the invariants can check it.
 */
import { put, supportersInRound, supportersOfProposal, supportersOutside } from './tally.js'
import {
  type ElectionContext,
  type Heard,
  nothingKnown,
  type Notification,
  type On,
  type Send,
  type ServerState,
  type Vote,
} from './election-types.js'
import { firstVote, isBetter, nobody, serverOf, unknownZxid, type VoteOrder } from './vote.js'

type Change = Partial<ElectionContext>
type NotificationEvent = On<'NOTIFICATION'>

/** Clears the fields that only a looking server needs. */
const looksNoMore = { last: null, received: [], established: [] } as const

/** Begins the next round. The server proposes itself, drops all received votes, and notifies the other voters (ELECTION-23). */
export function beginRound(context: ElectionContext, { history }: On<'START' | 'LOOK'>): Change {
  const { server } = context
  const began = {
    ...context,
    round: context.round + 1,
    own: history,
    vote: firstVote(server, history),
    // `last` is the server's vote from before this round, or its first vote if it has just started. It is only used to answer
    // observers (ELECTION-62). Without observers it stays null, so that the model checker has fewer states to visit.
    last: server.ensemble.observers.length === 0 ? null : (context.vote ?? firstVote(server, history)),
    received: [],
    established: [],
    supporters: [],
  }
  return { ...began, ...tellAll(began) }
}

/** Begins the next round as a server that may have lost its data (ELECTION-22). */
export function beginRoundAsEmpty(context: ElectionContext): Change {
  const history = { zxid: unknownZxid, peerEpoch: 0 }
  return beginRound({ ...context, vote: context.last }, { type: 'LOOK', history })
}

/** Sends this server's current vote to every other voter (ELECTION-31). */
export function tellAll(context: ElectionContext): Change {
  const { server } = context
  const notification = proposal(context)
  const others = server.voters.filter((sid) => sid !== server.sid)
  return { outbox: others.map((to): Send => ({ to, notification })) }
}

/**
 * A server that is a voter only in the pending configuration starts by voting for nobody. After a timeout, this action makes
 * it propose itself (ELECTION-26).
 */
export function nominate({ server, vote }: ElectionContext): Change {
  return server.isVoter && vote?.leader === nobody ? { vote: { ...vote, leader: server.sid } } : {}
}

/** Adopts a better vote of this round, and sends it to every other voter (ELECTION-40). */
export function adopt(context: ElectionContext, notification: NotificationEvent): Change {
  const adopted = { ...context, vote: notification.vote }
  return { ...record(context, notification), vote: adopted.vote, ...tellAll(adopted) }
}

/** Stores a received vote of this round, replacing the sender's earlier vote (ELECTION-41). */
export function record({ received }: ElectionContext, notification: NotificationEvent): Change {
  return { received: put(received, heardFrom(notification)) }
}

/**
 * Joins a later round. The server proposes either the sender's vote or its own first vote, whichever is better (ELECTION-34).
 * It drops the old round's votes, because their senders may have changed them since.
 */
export function joinRound(
  context: ElectionContext,
  notification: NotificationEvent,
  order?: VoteOrder,
): Change {
  const { server, own } = context
  const first = firstVote(server, own)
  const vote = isBetter(server, notification.vote, first, order) ? notification.vote : first
  const joined = { ...context, round: notification.round, vote }
  return { round: joined.round, vote, received: [heardFrom(notification)], ...tellAll(joined) }
}

/** Answers a sender that is in an earlier round with this server's round and vote, so that it can catch up (ELECTION-33). */
export function answerLagging(context: ElectionContext, { from }: NotificationEvent): Change {
  return { outbox: [{ to: from, notification: proposal(context) }] }
}

/** Answers a looking server with this server's final vote and its role (ELECTION-36). */
export function answer({ server, vote, round }: ElectionContext, { from }: NotificationEvent): Change {
  if (vote === null) return {}
  const state: ServerState =
    vote.leader === server.sid ? 'leading' : server.isVoter ? 'following' : 'observing'
  return { outbox: [{ to: from, notification: { state, vote, round } }] }
}

/** While this server is looking for a leader, it answers an observer with its vote from before this round (ELECTION-62). */
export function answerNonVoter(
  { server, own, last, round }: ElectionContext,
  { from }: NotificationEvent,
): Change {
  const vote = last ?? firstVote(server, own)
  return { outbox: [{ to: from, notification: { state: 'looking', vote, round } }] }
}

/**
 * Stores the vote of a sender that already leads or follows. If the sender is in this server's round, the vote also counts as
 * a vote of that round (ELECTION-51, ELECTION-55).
 */
export function remember(context: ElectionContext, notification: NotificationEvent): Change {
  const { round, established } = context
  const isOfRound = notification.round === round
  return {
    established: put(established, heardFrom(notification)),
    ...(isOfRound ? record(context, notification) : {}),
  }
}

/** Makes this server's current vote final, because a quorum shares it and no better vote has arrived in time (ELECTION-46). */
export function settle(context: ElectionContext): Change {
  return { ...looksNoMore, supporters: supportersOfProposal(context) }
}

/**
 * Accepts the successor that the old leader chose during a reconfig as the new leader, without an election
 * (RECONFIGURATION-32).
 */
export function voteForNamed({ vote, own }: ElectionContext, { leader }: On<'NAMED'>): Change {
  const { zxid, peerEpoch } = vote ?? own
  return { ...looksNoMore, vote: { leader, zxid, peerEpoch }, supporters: [] }
}

/** Accepts the leader that other servers have already elected in this round (ELECTION-52, ELECTION-56). */
export function followRound(context: ElectionContext, notification: NotificationEvent): Change {
  const supporters = supportersInRound(context, heardFrom(notification))
  return { ...looksNoMore, vote: notification.vote, supporters }
}

/** Joins an established ensemble, and adopts its round (ELECTION-54, ELECTION-56). */
export function followEstablished(context: ElectionContext, notification: NotificationEvent): Change {
  const supporters = supportersOutside(context, heardFrom(notification))
  return { ...looksNoMore, vote: notification.vote, round: notification.round, supporters }
}

/**
 * Puts the leader's new epoch into this server's final vote, so that a server that joins later receives the same vote from
 * every member of the ensemble (ELECTION-58).
 */
export function updateEpoch({ vote }: ElectionContext, { peerEpoch }: On<'ESTABLISHED'>): Change {
  return { vote: vote === null ? null : { ...vote, peerEpoch } }
}

/** Switches to the active and pending configurations in the event, which decide from now on who votes (ELECTION-77). */
export function useMembers({ server }: ElectionContext, { ensemble }: On<'RECONFIGURED'>): Change {
  return { server: serverOf(server.sid, ensemble) }
}

/**
 * Abandons this round and begins the next (ELECTION-77). Observers are still answered with the vote that this server had
 * before it began to look for a leader (ELECTION-62).
 */
export function restartRound(
  context: ElectionContext,
  { history = context.own }: On<'RECONFIGURED'>,
): Change {
  return beginRound({ ...context, vote: context.last }, { type: 'LOOK', history })
}

/** A crash loses everything: nothing of the election is on disk (ELECTION-25). */
export function forget(): Change {
  return nothingKnown
}

function proposal({ vote, round, server, own }: ElectionContext): Notification {
  return { state: 'looking', vote: vote ?? firstVote(server, own), round }
}

function heardFrom({ from, state, vote, round }: NotificationEvent): Heard {
  const { leader, zxid, peerEpoch }: Vote = vote
  return { from, state, vote: { leader, zxid, peerEpoch }, round }
}
