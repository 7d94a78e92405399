/**
 * This file defines a server's configurations ("members"), and how they change (BROADCAST-100 to 104, RECONFIGURATION-20 to
 * 45). A server always has an active configuration. When it has "seen" the proposal of a newer one, that configuration is
 * pending until it is activated, like Apache's `lastSeenQuorumVerifier`.
 *
 * An `Ensemble` contains the fields of the active configuration, and stores the pending one in `pending`, which is null or
 * missing if there is none. A configuration's version is the zxid of its reconfig. The version is 0 for the initial
 * configuration, and undefined if reconfiguration is disabled.
 */
import { isQuorum as isQuorumIn, votersOf } from '../quorum/quorum.js'
import { quorumsOf } from './ensemble-quorums.js'
import type { Configuration, Ensemble, Members, Txn, Voters } from './broadcast-types.js'
import { counterOf, type Sid, type Zxid } from './zxid.js'

export const isVoter = ({ participants }: Ensemble, sid: Sid): boolean => participants.includes(sid)

/** Whether a new configuration has been proposed and is not active yet. */
export const isChanging = ({ pending }: Ensemble): boolean => (pending ?? null) !== null

/** Whether a server votes now, or will once the pending configuration is active. */
export const willVote = (ensemble: Ensemble, sid: Sid): boolean =>
  isVoter(ensemble, sid) || ensemble.pending?.participants.includes(sid) === true

/** RECONFIGURATION-47: whether a server is a voter in the pending configuration, but not in the active one. */
export const gainsVote = (ensemble: Ensemble, sid: Sid): boolean =>
  willVote(ensemble, sid) && !isVoter(ensemble, sid)

/** HISTORY-31: whether the list has changed by a restart, and a server had no vote in any list of an earlier leader. */
export const isNewVoter = ({ previous = [] }: Ensemble, sid: Sid): boolean =>
  previous.length > 0 && !previous.some((list) => votersOf(list).includes(sid))

/**
 * Returns the zxid of the reconfig that created a version, or 0 for the initial configuration. The initial configuration has
 * the version 0 or (epoch, 0) (BROADCAST-101).
 */
export const reconfigOf = (version: Zxid): Zxid => (counterOf(version) === 0 ? 0 : version)

/**
 * RECONFIGURATION-46: whether a server whose active configuration has the version `known` has missed a reconfig that the
 * given ensemble has activated.
 */
export const missesReconfig = (known: Zxid, { version = 0 }: Ensemble): boolean => known < reconfigOf(version)

/** Returns the configuration that a reconfig transaction proposes, or undefined for any other write. */
export const proposedBy = ({ zxid, members }: Txn): Configuration | undefined =>
  members === undefined ? undefined : { version: zxid, ...members }

/** Returns the active configuration, or undefined if reconfiguration is disabled. */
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

/**
 * Returns the newest configuration that a server knows, which is the pending one if there is one, and otherwise the active
 * one.
 */
export const seenBy = (ensemble: Ensemble): Configuration | undefined =>
  ensemble.pending ?? activeOf(ensemble)

/**
 * RECONFIGURATION-54: whether a server adopts a configuration. Without `reconfigEnabled`, it adopts a configuration only if
 * a reconfig created it, and the server list in its `zoo.cfg` hasn't overridden that reconfig.
 */
export const adopts = (
  { reconfigEnabled = true, overridden = 0 }: Ensemble,
  { version }: Configuration,
): boolean => reconfigEnabled || reconfigOf(version) > overridden

/** Whether a configuration would replace a server's active one. */
export const isNewerFor = (ensemble: Ensemble, sent: Configuration): boolean =>
  sent.version > (ensemble.version ?? 0) && adopts(ensemble, sent)

/**
 * Records a configuration from the leader as pending, if it is newer than the active one (BROADCAST-102, RECONFIGURATION-22).
 * It replaces an existing pending configuration even if that one has a higher version, because an earlier leader proposed
 * that one and never committed it (RECONFIGURATION-41).
 */
export const see = (ensemble: Ensemble, sent: Configuration | undefined): Ensemble =>
  sent === undefined ? ensemble : { ...ensemble, pending: isNewerFor(ensemble, sent) ? sent : null }

/**
 * BROADCAST-101: the first leader gives the initial configuration the version (epoch, 0), so that the leader's copy replaces
 * the version 0 that every server starts with.
 */
export function seeFirst(ensemble: Ensemble, epochZxid: Zxid): Ensemble {
  const seen = seenBy(ensemble)
  return seen?.version === 0 && ensemble.reconfigEnabled !== false
    ? see(ensemble, { ...seen, version: epochZxid })
    : ensemble
}

/**
 * Activates a configuration if it is newer than the active one. A pending configuration stays pending only if it is newer
 * than the activated one (BROADCAST-103, RECONFIGURATION-23, RECONFIGURATION-24, ELECTION-77).
 */
export function activate(ensemble: Ensemble, active: Configuration | undefined): Ensemble {
  const { version, pending } = ensemble
  if (active === undefined || version === undefined || !isNewerFor(ensemble, active)) return ensemble
  return {
    ...withMembers(ensemble, active),
    pending: pending && pending.version > active.version ? pending : null,
  }
}

/**
 * ELECTION-77: activates a configuration that arrived in an election notification, unless it is older than the reconfig that
 * the server list in this server's `zoo.cfg` has overridden (RECONFIGURATION-52).
 */
export const adopt = (ensemble: Ensemble, sent: Configuration | undefined): Ensemble =>
  (sent?.version ?? 0) < (ensemble.overridden ?? 0) ? ensemble : activate(ensemble, sent)

/**
 * RECONFIGURATION-21: returns the configurations in which a proposal needs a quorum. A proposal that was made before the
 * pending reconfig needs a quorum only in the old configuration.
 */
export function decidingOn(ensemble: Ensemble, zxid: Zxid): Ensemble {
  const precedesReconfig = zxid < (ensemble.pending?.version ?? 0)
  return precedesReconfig ? { ...ensemble, pending: null } : ensemble
}

/** RECONFIGURATION-11: whether the given servers are a quorum for writes in the configuration `members`. */
export const areEnoughFor = (members: Voters, sids: readonly Sid[]): boolean =>
  isQuorumIn(quorumsOf(members, 'write'), sids)
