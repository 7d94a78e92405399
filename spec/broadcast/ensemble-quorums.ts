/**
 * The quorums of each configuration: majorities of the participants, or of their groups. Leaders, elections, invariants and
 * goals all use these functions, so a change of the quorums affects all of them.
 * A `Decision` is the purpose of a quorum: accepting an `epoch`, or committing a `write`. Both have the same quorums, unless a
 * variant (a user's change of the protocol) defines others.
 */
import {
  type Decision,
  hierarchical,
  isQuorum as isQuorumIn,
  listed,
  majority,
  type QuorumRules,
  type QuorumSystem,
  weightOf,
} from '../quorum/quorum.js'
import type { Ensemble, Voters } from './broadcast-types.js'
import type { Sid } from './zxid.js'

/** Whether the participants among some servers are a quorum (QUORUM-12, QUORUM-21), by default one for writes. */
export function isQuorum(ensemble: Ensemble, sids: readonly Sid[], decision: Decision = 'write'): boolean {
  const { pending } = ensemble
  return (
    isQuorumIn(quorumsOf(ensemble, decision), sids) &&
    // QUORUM-30: quorums of the old and the new configuration need not intersect, so either alone could decide against the
    // other.
    (pending === undefined || pending === null || isQuorumIn(quorumsOf(pending, decision), sids))
  )
}

/** ELECTION-14, QUORUM-24, QUORUM-36: whether a server can be elected, by the active configuration or a pending one. */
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

/** Turns a variant's predicates into quorum systems, which list the smallest quorums. A missing predicate means a majority. */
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
