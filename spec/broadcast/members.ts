/** A server's knowledge of its ensemble's members, and how it changes (BROADCAST-100 to 104, RECONFIGURATION-20 to 45). */
import { isQuorum as decides } from '../quorum/quorum.js'
import { quorumsOf } from './ensemble-quorums.js'
import type { Configuration, Ensemble, Members, Txn, Voters } from './broadcast-types.js'
import type { Sid, Zxid } from './zxid.js'

export const isVoter = ({ participants }: Ensemble, sid: Sid): boolean => participants.includes(sid)

/** Whether members are pending. */
export const isChanging = ({ pending }: Ensemble): boolean => (pending ?? null) !== null

/** Whether a server votes now, or will when the pending members are active. */
export const willVote = (ensemble: Ensemble, sid: Sid): boolean =>
  isVoter(ensemble, sid) || ensemble.pending?.participants.includes(sid) === true

/** The members that a transaction proposes; undefined for any other write. */
export const proposedBy = ({ zxid, members }: Txn): Configuration | undefined =>
  members === undefined ? undefined : { version: zxid, ...members }

/** The members that are active; undefined if they can't change. */
export const activeOf = ({ version, participants, observers, groups }: Ensemble): Configuration | undefined =>
  version === undefined
    ? undefined
    : { version, participants, observers, ...(groups === undefined ? {} : { groups }) }

/** An ensemble with other members. Groups and weights belong to a list: none of the earlier ones are left. */
export function withMembers(ensemble: Ensemble, members: Members): Ensemble {
  const { groups, ...others } = ensemble
  return groups === undefined ? { ...ensemble, ...members } : { ...others, ...members }
}

/** The last members that a server has seen. */
export const seenBy = (ensemble: Ensemble): Configuration | undefined =>
  ensemble.pending ?? activeOf(ensemble)

/** BROADCAST-102, RECONFIGURATION-22, RECONFIGURATION-41: members that a leader has sent, even if they are older than those seen before. */
export const see = (ensemble: Ensemble, sent: Configuration | undefined): Ensemble =>
  sent === undefined
    ? ensemble
    : { ...ensemble, pending: sent.version > (ensemble.version ?? 0) ? sent : null }

/** BROADCAST-101: the first leader gives the members its epoch's own zxid as version. */
export function seeFirst(ensemble: Ensemble, epochZxid: Zxid): Ensemble {
  const seen = seenBy(ensemble)
  return seen?.version === 0 ? see(ensemble, { ...seen, version: epochZxid }) : ensemble
}

/** BROADCAST-103, RECONFIGURATION-23, RECONFIGURATION-24, ELECTION-77: members are active from now on. Later ones stay pending. */
export function activate(ensemble: Ensemble, active: Configuration | undefined): Ensemble {
  const { version, pending } = ensemble
  if (active === undefined || version === undefined || active.version <= version) return ensemble
  return {
    ...withMembers(ensemble, active),
    pending: pending && pending.version > active.version ? pending : null,
  }
}

/** RECONFIGURATION-21: the members whose quorums a proposal needs: pending ones count only from their own proposal on. */
export const decidingOn = (ensemble: Ensemble, zxid: Zxid): Ensemble =>
  (ensemble.pending?.version ?? 0) <= zxid ? ensemble : { ...ensemble, pending: null }

/** RECONFIGURATION-11: whether some servers would be a quorum of new members. */
export const areEnoughFor = (members: Voters, sids: readonly Sid[]): boolean =>
  decides(quorumsOf(members, 'write'), sids)
