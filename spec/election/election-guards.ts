/**
 * The guards of `election-machine.ts` (fast leader election): pure functions of a server's state and a notification. A round is
 * Apache's `electionEpoch`, and a proposal is a looking server's current vote.
 *
 * `own` is the server's epoch and last zxid. `received` has the votes of this round, and `established` those of servers
 * that lead or follow. `isEnough` tests for a quorum. The parameter `order` lets a user replace the comparison of votes.
 */
import {
  isEnough,
  isEnoughToJoin,
  leads,
  supportersInRound,
  supportersOfProposal,
  supportersOutside,
} from './tally.js'
import type { ElectionContext, Notification, On } from './election-types.js'
import { isActive, isBetter, isJoining, nobody, unknownZxid, type VoteOrder } from './vote.js'

type NotificationEvent = On<'NOTIFICATION'>

/** Whether the sender is an observer, or doesn't belong to the ensemble (ELECTION-62, ELECTION-63). */
export function isFromNonVoter({ server }: ElectionContext, { from }: NotificationEvent): boolean {
  return !server.voters.includes(from)
}

/** ELECTION-36: a looking sender needs an answer, or it would never learn of an existing leader. */
export function isFromLooking(_: ElectionContext, { state }: NotificationEvent): boolean {
  return state === 'looking'
}

/** ELECTION-33: the sender looks in an earlier round. Its vote may be stale, so it doesn't count. */
export function isLagging(context: ElectionContext, notification: NotificationEvent): boolean {
  return notification.state === 'looking' && notification.round < context.round && !joinsAnyRound(context)
}

/**
 * ELECTION-27: a server that a reconfig is adding, and that votes for nobody yet, adopts even an earlier round. The others
 * ignore a vote for nobody, so they would never move to its round.
 */
const joinsAnyRound = ({ server, vote }: ElectionContext): boolean =>
  vote?.leader === nobody && isJoining(server)

/**
 * ELECTION-32: ignores observing senders, and votes for non-voters. A server that may have lost its data (`unknownZxid`) takes
 * no part in a round: it could help to elect a leader that lacks a write which it once acknowledged.
 */
export function isIgnored(context: ElectionContext, notification: NotificationEvent): boolean {
  const { server, own } = context
  const { state, vote } = notification
  if (state === 'observing') return true
  if (!server.voters.includes(vote.leader) && !isFromObserverAhead(context, notification)) return true
  return state === 'looking' && (own.zxid === unknownZxid || vote.zxid === unknownZxid)
}

/**
 * ELECTION-28: whether this is the first vote of a later round, from an observer that doesn't know of its pending promotion. Its
 * vote may be needed, and it adopts no proposal of an earlier round.
 */
const isFromObserverAhead = ({ server, round }: ElectionContext, heard: NotificationEvent): boolean =>
  heard.state === 'looking' &&
  heard.vote.zxid === nobody &&
  heard.round > round &&
  !isActive({ sid: heard.from, ensemble: server.ensemble })

/**
 * ELECTION-34: whether the server must switch to the sender's round. Despite the name, that round is an earlier one in the
 * case of `joinsAnyRound`.
 */
export function isOfLaterRound(context: ElectionContext, notification: NotificationEvent): boolean {
  const { state, round } = notification
  return state === 'looking' && (round > context.round || (round < context.round && joinsAnyRound(context)))
}

/** ELECTION-40: whether a looking sender's vote beats this server's proposal. Earlier guards have handled other rounds. */
export function isBetterProposal(
  context: ElectionContext,
  notification: NotificationEvent,
  order?: VoteOrder,
): boolean {
  return notification.state === 'looking' && isBetterThanMine(context, notification, order)
}

/**
 * ELECTION-44: whether a notification is dropped during the final wait for a better vote, even if it has a later round or
 * comes from a leader. Non-voters and lagging senders are excluded, because they still need their answers.
 */
export function isNothingBetter(
  context: ElectionContext,
  notification: NotificationEvent,
  order?: VoteOrder,
): boolean {
  return (
    !isFromNonVoter(context, notification) &&
    !isLagging(context, notification) &&
    !isBetterThanMine(context, notification, order)
  )
}

/** ELECTION-42. A server that may have lost its data counts no votes, not even its own (ELECTION-22). */
export function hasQuorum(context: ElectionContext): boolean {
  return context.own.zxid !== unknownZxid && isEnough(context, supportersOfProposal(context))
}

/** ELECTION-52: a quorum of this round supports the sender's leader, and that leader is known to lead. */
export function isDecidedInRound(context: ElectionContext, notification: NotificationEvent): boolean {
  return (
    leadsOrFollows(notification) &&
    notification.round === context.round &&
    isEnough(context, supportersInRound(context, notification)) &&
    leads(context, context.received, notification)
  )
}

/**
 * ELECTION-54, RECONFIGURATION-44: a quorum already follows the sender's leader, in whichever round (Apache's `outofelection`).
 * The leader must confirm it, because its followers may not have noticed its crash yet.
 */
export function isDecidedOutside(context: ElectionContext, notification: NotificationEvent): boolean {
  return (
    leadsOrFollows(notification) &&
    isEnoughToJoin(context, supportersOutside(context, notification)) &&
    leads(context, context.established, notification)
  )
}

/** ELECTION-50: the sender has finished its election. */
export function isFromDecided(_: ElectionContext, notification: NotificationEvent): boolean {
  return leadsOrFollows(notification)
}

/** ELECTION-47: a server that has elected itself leads. */
export function isMyself({ server, vote }: ElectionContext): boolean {
  return vote?.leader === server.sid
}

/** ELECTION-47: a voter that has elected another server follows it. */
export function isVoter({ server }: ElectionContext): boolean {
  return server.isVoter
}

function leadsOrFollows({ state }: Notification): boolean {
  return state === 'following' || state === 'leading'
}

function isBetterThanMine(
  { server, vote }: ElectionContext,
  notification: Notification,
  order?: VoteOrder,
): boolean {
  return vote !== null && isBetter(server, notification.vote, vote, order)
}
