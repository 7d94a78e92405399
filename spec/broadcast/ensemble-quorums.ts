/**
 * This file defines the quorums of each configuration, which are majorities of the participants or of their groups. Leaders,
 * elections, invariants and the checker's goals all use these functions, so changing the quorums affects all of them. A
 * `Decision` says what a quorum is for: accepting an `epoch`, or committing a `write`. Both decisions use the same quorums,
 * unless a variant (a user's change of the protocol) defines different ones.
 */
import {
  type Decision,
  hierarchical,
  isQuorum as isQuorumIn,
  isQuorumOfAll,
  listed,
  majority,
  type QuorumRules,
  type QuorumSystem,
  weightOf,
} from '../quorum/quorum.js'
import type { Ensemble, Voters } from './broadcast-types.js'
import type { Sid } from './zxid.js'

/**
 * Whether the participants among the given servers are a quorum (QUORUM-12, QUORUM-21). By default, it checks the quorum that
 * a write needs.
 */
export function isQuorum(ensemble: Ensemble, sids: readonly Sid[], decision: Decision = 'write'): boolean {
  const { pending, previous, participants } = ensemble
  return (
    isQuorumIn(quorumsOf(ensemble, decision), sids) &&
    // QUORUM-30: both configurations must agree, because a quorum of the old one need not overlap a quorum of the new one.
    (pending === undefined || pending === null || isQuorumIn(quorumsOf(pending, decision), sids)) &&
    // HISTORY-31: so must the lists of earlier leaders, which give no further server a vote.
    (previous === undefined ||
      isQuorumOfAll(
        previous,
        sids.filter((sid) => participants.includes(sid)),
      ))
  )
}

/**
 * ELECTION-54: whether a looking server joins a leader on which these servers have settled. They need no quorum of a pending
 * configuration (RECONFIGURATION-44), and one of the remembered lists is enough (HISTORY-31).
 */
export function isQuorumToJoin(ensemble: Ensemble, sids: readonly Sid[]): boolean {
  const { previous = [], participants } = ensemble
  const voters = sids.filter((sid) => participants.includes(sid))
  return (
    isQuorumIn(quorumsOf(ensemble, 'epoch'), voters) ||
    (previous.length > 0 && isQuorumOfAll(previous, voters))
  )
}

/**
 * ELECTION-14, QUORUM-24, QUORUM-36: whether a server can be elected, which requires a weight above 0 in the active or the
 * pending configuration.
 */
export const mayLead = (ensemble: Ensemble, sid: Sid): boolean =>
  [ensemble, ensemble.pending ?? ensemble].some((members) => weightOf(quorumsOf(members, 'epoch'), sid) > 0)

/** The quorum system of an ensemble, or of one of its configurations. */
export function quorumsOf(
  { participants, groups, quorums }: Voters & Pick<Ensemble, 'quorums'>,
  decision: Decision,
): QuorumSystem {
  if (quorums !== undefined) return quorums[decision]
  return groups === undefined ? majority(participants) : hierarchical(groups)
}

/**
 * Converts a variant's quorum predicates into quorum systems, which list the smallest quorums. If the variant omits a
 * predicate, a majority is used.
 */
export function quorumsBy(
  { epoch, write, mayLead }: QuorumRules,
  participants: readonly Sid[],
): Readonly<Record<Decision, QuorumSystem>> {
  const isMajority = (sids: readonly Sid[]): boolean => isQuorumIn(majority(participants), sids)
  return {
    epoch: listed(participants, epoch ?? isMajority, mayLead),
    write: listed(participants, write ?? isMajority, mayLead),
  }
}
