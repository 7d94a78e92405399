/** What a leader decides while the ensemble's members change, as functions of its context. */
import { note } from './effects.js'
import { type LeaderContext, type Learner, type On, type Outstanding } from './leader-context.js'
import { isQuorum } from './ensemble-quorums.js'
import { activate, activeOf, areEnoughFor, decidingOn, isChanging, isVoter } from './members.js'
import type { Configuration, Ensemble, Members, Voters } from './broadcast-types.js'
import { counterOf, type Sid } from './zxid.js'

/** RECONFIGURATION-21: what is proposed while members are pending needs a quorum of the earlier ones, too, even later on. */
export const alsoNeeding = (ensemble: Ensemble): Pick<Outstanding, 'earlier'> =>
  isChanging(ensemble) ? { earlier: votersOf(ensemble) } : {}

const votersOf = ({ participants, groups }: Voters): Voters =>
  groups === undefined ? { participants } : { participants, groups }

export const isAcked = ({ ensemble }: LeaderContext, { txn, acks, earlier }: Outstanding): boolean =>
  isQuorum(decidingOn(ensemble, txn.zxid), acks, 'write') &&
  (earlier === undefined || areEnoughFor(earlier, acks))

/** RECONFIGURATION-45: a learner that has no vote yet may be ahead of a leader that needs it. */
export const mayBeAhead = ({ ensemble }: LeaderContext, sid: Sid): boolean =>
  isChanging(ensemble) && !isVoter(ensemble, sid)

export const sentVersion = ({ ensemble }: LeaderContext): Pick<Learner, 'sentVersion'> =>
  ensemble.version === undefined ? {} : { sentVersion: ensemble.pending?.version ?? ensemble.version }

/** RECONFIGURATION-40: UPTODATE makes the members of NEWLEADER active, so it waits until they are active here. */
export const hasActiveMembers = ({ ensemble }: LeaderContext, { sentVersion = 0 }: Learner): boolean =>
  sentVersion <= (ensemble.version ?? 0)

/** RECONFIGURATION-11: nothing is pending, and a quorum of the new members is up to date. BROADCAST-51: a zxid is left. */
export const mayReconfigure = (leader: LeaderContext, { members }: On<'RECONFIG'>): boolean => {
  const upToDate = leader.learners
    .filter(({ stage, observes }) => stage === 'uptodate' && observes !== true)
    .map(({ sid }) => sid)
  const { ensemble, sid } = leader
  return (
    ensemble.version !== undefined &&
    ensemble.pending === null &&
    counterOf(leader.lastProposed) + 1 < ensemble.counterLimit &&
    isVoter(ensemble, sid) &&
    areEnoughFor(members, [sid, ...upToDate])
  )
}

/** RECONFIGURATION-30: nobody if this leader goes on; else the voters of the new members that have acknowledged them. */
const successorsOf = (
  { sid }: LeaderContext,
  { participants }: Members,
  acks: readonly Sid[],
): readonly Sid[] => (participants.includes(sid) ? [] : acks.filter((acked) => participants.includes(acked)))

export function activateMembers(
  leader: LeaderContext,
  members: Configuration | null | undefined,
  acks: readonly Sid[],
): LeaderContext {
  const before = activeOf(leader.ensemble)
  if (!members || before === undefined) return leader
  const activated = { ...leader, ensemble: activate(leader.ensemble, members) }
  const successors = successorsOf(leader, members, acks)
  return note(activated, { type: 'activated', before, members, successors })
}

/** RECONFIGURATION-31: a leader without a vote has named another one. */
export const mayCommit = ({ ensemble, sid }: LeaderContext): boolean => isVoter(ensemble, sid)
