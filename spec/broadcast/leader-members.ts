/**
 * This file contains the leader's decisions during a reconfiguration, as pure functions of its context. "Members" means a
 * configuration of the ensemble. A configuration is pending from its proposal to its commit, and active afterwards. Its
 * version is the zxid of its proposal.
 *
 * `ensemble` is the active configuration, and `isChanging` holds while there is also a `pending` one. During that time,
 * `isQuorum` needs a quorum of both. `isVoter` looks only at the active configuration, and `areEnoughFor` only at the
 * configuration that is passed to it.
 */
import { note } from './effects.js'
import { type LeaderContext, type Learner, learnerOf, type On, type Outstanding } from './leader-context.js'
import { isQuorum } from './ensemble-quorums.js'
import {
  activate,
  activeOf,
  areEnoughFor,
  decidingOn,
  isChanging,
  isNewVoter,
  isVoter,
  missesReconfig,
  seeFirst,
  seenBy,
} from './members.js'
import { lacks } from './repairs.js'
import type { Configuration, Ensemble, Members, Voters } from './broadcast-types.js'
import { counterOf, makeZxid, type Sid } from './zxid.js'

/**
 * RECONFIGURATION-21: returns the voters of the active configuration, to be stored with a proposal that is made while a
 * configuration is pending. The proposal needs their quorum too, even if the new configuration becomes active first.
 */
export const alsoNeeding = (ensemble: Ensemble): Pick<Outstanding, 'earlier'> =>
  isChanging(ensemble) ? { earlier: votersOf(ensemble) } : {}

const votersOf = ({ participants, groups }: Voters): Voters =>
  groups === undefined ? { participants } : { participants, groups }

/**
 * Whether a proposal has a quorum of ACKs in every configuration that it needs. `decidingOn` ignores a pending configuration
 * that was proposed later than this proposal.
 */
export const isAcked = ({ ensemble }: LeaderContext, { txn, acks, earlier }: Outstanding): boolean =>
  isQuorum(decidingOn(ensemble, txn.zxid), acks, 'write') &&
  (earlier === undefined || areEnoughFor(earlier, acks))

/**
 * RECONFIGURATION-45: whether the leader accepts a learner even if the learner is ahead. It does so for a learner that has no
 * vote in the active configuration. Such a learner's extra transactions were never committed, and the pending configuration
 * may have no quorum without that learner. The same holds for one that has no vote in the remembered lists (HISTORY-31).
 */
export const mayBeAhead = ({ ensemble }: LeaderContext, sid: Sid): boolean =>
  (isChanging(ensemble) && !isVoter(ensemble, sid)) || isNewVoter(ensemble, sid)

type Info = On<'FOLLOWERINFO' | 'OBSERVERINFO'>

/**
 * BROADCAST-68: whether a learner has activated a newer configuration than this leader. The leader refuses such a learner,
 * because it might otherwise ignore the newer configuration's quorums.
 */
export const hasNewerMembers = ({ ensemble }: LeaderContext, { configVersion = 0 }: Info): boolean =>
  configVersion > (ensemble.version ?? 0)

export const isAdmitted = (leader: LeaderContext, event: Info): boolean => !hasNewerMembers(leader, event)

/**
 * RECONFIGURATION-46: whether a learner that is ready for NEWLEADER has missed a reconfig, and can't learn of it from
 * NEWLEADER. NEWLEADER is enough only if it carries the active configuration (none is pending), and the leader is already
 * established without this learner's ACK.
 */
export function wouldSkipMembers(leader: LeaderContext, { to }: On<'SYNCHRONIZED'>): boolean {
  const { stage, configVersion } = learnerOf(leader, to) ?? {}
  const isEstablished = leader.lastCommitted > 0
  return (
    stage === 'synchronizing' &&
    configVersion !== undefined &&
    missesReconfig(configVersion, leader.ensemble) &&
    (isChanging(leader.ensemble) || !isEstablished)
  )
}

/**
 * BROADCAST-101: returns the leader's configurations as NEWLEADER announces them, with the version (epoch, 0) in place of the
 * initial version 0. The leader stores that version only once it is established. If it stored the version earlier and
 * discovery then failed, that version could outrank the reconfigs of an earlier epoch.
 */
export const withFirstVersion = ({ ensemble, epoch }: LeaderContext): Ensemble =>
  seeFirst(ensemble, makeZxid(epoch, 0))

/**
 * Returns the fields to store with a learner when it is sent NEWLEADER. The version of the configuration in NEWLEADER is
 * recorded, and the learner's own version is cleared.
 */
export function sentVersion(leader: LeaderContext): Pick<Learner, 'configVersion' | 'sentVersion'> {
  const sent = seenBy(withFirstVersion(leader))
  return sent === undefined ? {} : { configVersion: 0, sentVersion: sent.version }
}

/**
 * RECONFIGURATION-40: whether the leader has activated the configuration that it sent in a learner's NEWLEADER. The leader
 * sends UPTODATE only then, because otherwise the learner would activate a configuration that may never be committed.
 */
export const hasActiveMembers = ({ ensemble }: LeaderContext, { sentVersion = 0 }: Learner): boolean =>
  sentVersion <= (ensemble.version ?? 0) || lacks({ ensemble }, 'RECONFIGURATION-40')

/**
 * Whether the leader accepts a reconfig (RECONFIGURATION-11). No other reconfig may be pending, because quorums cover only
 * two configurations at a time. A quorum of the new configuration must be up to date, or all writes would stall. The epoch
 * must have a zxid left (BROADCAST-51). If the ensemble has no `version`, reconfiguration is disabled.
 */
export const mayReconfigure = (leader: LeaderContext, { members }: On<'RECONFIG'>): boolean => {
  const upToDate = leader.learners
    .filter(({ stage, observes }) => stage === 'uptodate' && observes !== true)
    .map(({ sid }) => sid)
    // A follower that was made an observer is about to leave (RECONFIGURATION-33).
    .filter((sid) => !leader.ensemble.observers.includes(sid))
  const { ensemble, sid } = leader
  return (
    ensemble.version !== undefined &&
    ensemble.reconfigEnabled !== false &&
    ensemble.pending === null &&
    counterOf(leader.lastProposed) + 1 < ensemble.counterLimit &&
    isVoter(ensemble, sid) &&
    areEnoughFor(members, [sid, ...upToDate])
  )
}

/**
 * RECONFIGURATION-30: returns the servers that may lead next if this leader is no longer a voter. They are the voters of the
 * new configuration that have acknowledged the reconfig.
 */
const successorsOf = (
  { sid }: LeaderContext,
  { participants }: Members,
  acks: readonly Sid[],
): readonly Sid[] => (participants.includes(sid) ? [] : acks.filter((acked) => participants.includes(acked)))

/**
 * Activates a configuration, if there is one, and records that for the invariants. `acks` are the servers that have
 * acknowledged it.
 */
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

/**
 * RECONFIGURATION-31: a leader commits only while it is a voter. If a reconfig has removed its vote, it has already chosen
 * its successor, and commits nothing more.
 */
export const mayCommit = ({ ensemble, sid }: LeaderContext): boolean => isVoter(ensemble, sid)
