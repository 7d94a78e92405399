/**
 * A server's configurations ("members"), and how they change (BROADCAST-100 to 104, RECONFIGURATION-20 to 45). It has an active
 * one. A newer one that it has "seen" proposed is pending until it is activated, like Apache's `lastSeenQuorumVerifier`.
 *
 * An `Ensemble` has the active configuration's fields, and the pending one in `pending`, where null and absent both mean
 * none. A version is the zxid of the reconfig: 0 for the initial configuration, and undefined if reconfiguration is
 * disabled.
 */
import { isQuorum as isQuorumIn } from '../quorum/quorum.js'
import { quorumsOf } from './ensemble-quorums.js'
import type { Configuration, Ensemble, Members, Txn, Voters } from './broadcast-types.js'
import { counterOf, type Sid, type Zxid } from './zxid.js'

export const isVoter = ({ participants }: Ensemble, sid: Sid): boolean => participants.includes(sid)

/** Whether members are pending. */
export const isChanging = ({ pending }: Ensemble): boolean => (pending ?? null) !== null

/** Whether a server votes now, or will when the pending members are active. */
export const willVote = (ensemble: Ensemble, sid: Sid): boolean =>
  isVoter(ensemble, sid) || ensemble.pending?.participants.includes(sid) === true

/** RECONFIGURATION-47: whether the pending members give a vote to a server that has none. */
export const gainsVote = (ensemble: Ensemble, sid: Sid): boolean =>
  willVote(ensemble, sid) && !isVoter(ensemble, sid)

/** The reconfig that has made a version, or 0: the versions 0 and (epoch, 0) all name the first configuration (BROADCAST-101). */
export const reconfigOf = (version: Zxid): Zxid => (counterOf(version) === 0 ? 0 : version)

/** RECONFIGURATION-46: whether a server with this active version has missed a reconfig. */
export const missesReconfig = (known: Zxid, { version = 0 }: Ensemble): boolean => known < reconfigOf(version)

/** The members that a transaction proposes; undefined for any other write. */
export const proposedBy = ({ zxid, members }: Txn): Configuration | undefined =>
  members === undefined ? undefined : { version: zxid, ...members }

/** The members that are active; undefined if they can't change. */
export const activeOf = ({ version, participants, observers, groups }: Ensemble): Configuration | undefined =>
  version === undefined
    ? undefined
    : { version, participants, observers, ...(groups === undefined ? {} : { groups }) }

/** Replaces the active configuration. The old groups and weights are dropped, even if the new configuration has none. */
export function withMembers(ensemble: Ensemble, members: Members): Ensemble {
  const withoutGroups = { ...ensemble }
  delete withoutGroups.groups
  return { ...withoutGroups, ...members }
}

/** The last members that a server has seen. */
export const seenBy = (ensemble: Ensemble): Configuration | undefined =>
  ensemble.pending ?? activeOf(ensemble)

/** RECONFIGURATION-54: without `reconfigEnabled`, a server adopts only the reconfigs that it hasn't overridden. */
export const adopts = (
  { reconfigEnabled = true, overridden = 0 }: Ensemble,
  { version }: Configuration,
): boolean => reconfigEnabled || reconfigOf(version) > overridden

/** Whether a configuration would replace a server's active one. */
export const isNewerFor = (ensemble: Ensemble, sent: Configuration): boolean =>
  sent.version > (ensemble.version ?? 0) && adopts(ensemble, sent)

/**
 * Records a leader's configuration as pending, if it is newer than the active one (BROADCAST-102, RECONFIGURATION-22). It
 * replaces even a newer pending one: an earlier leader proposed that, and never committed it (RECONFIGURATION-41).
 */
export const see = (ensemble: Ensemble, sent: Configuration | undefined): Ensemble =>
  sent === undefined ? ensemble : { ...ensemble, pending: isNewerFor(ensemble, sent) ? sent : null }

/** BROADCAST-101: the first leader gives the initial configuration the version (epoch, 0), so that it wins over every server's own. */
export function seeFirst(ensemble: Ensemble, epochZxid: Zxid): Ensemble {
  const seen = seenBy(ensemble)
  return seen?.version === 0 && ensemble.reconfigEnabled !== false
    ? see(ensemble, { ...seen, version: epochZxid })
    : ensemble
}

/**
 * Activates a configuration, if it is newer than the active one. A still newer one stays pending (BROADCAST-103,
 * RECONFIGURATION-23, RECONFIGURATION-24, ELECTION-77).
 */
export function activate(ensemble: Ensemble, active: Configuration | undefined): Ensemble {
  const { version, pending } = ensemble
  if (active === undefined || version === undefined || !isNewerFor(ensemble, active)) return ensemble
  return {
    ...withMembers(ensemble, active),
    pending: pending && pending.version > active.version ? pending : null,
  }
}

/** ELECTION-77: activates a configuration from a notification, unless it precedes an overridden one (RECONFIGURATION-52). */
export const adopt = (ensemble: Ensemble, sent: Configuration | undefined): Ensemble =>
  (sent?.version ?? 0) < (ensemble.overridden ?? 0) ? ensemble : activate(ensemble, sent)

/** RECONFIGURATION-21: the configurations whose quorums a proposal needs. Proposals before a reconfig need only the old one. */
export function decidingOn(ensemble: Ensemble, zxid: Zxid): Ensemble {
  const precedesReconfig = zxid < (ensemble.pending?.version ?? 0)
  return precedesReconfig ? { ...ensemble, pending: null } : ensemble
}

/** RECONFIGURATION-11: whether some servers would be a quorum of new members. */
export const areEnoughFor = (members: Voters, sids: readonly Sid[]): boolean =>
  isQuorumIn(quorumsOf(members, 'write'), sids)
