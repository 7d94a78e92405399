/** What a server does beside peers that have returned to a static list. It learns their lists from notifications, which the machines lack. */
import type { Configuration, Ensemble } from '../broadcast/broadcast-types.js'
import { activate, activeOf, adopts, proposedBy, seenBy } from '../broadcast/members.js'
import type { Server } from '../ensemble/ensemble-server.js'
import { hasSameVotes } from './compare-lists.js'

/** The version that a leader counts for a learner with this active configuration. */
export function countedVersion(leader: Server, learner: Configuration): number {
  if (leader.life !== 'leading') return learner.version
  const { ensemble, lastCommitted } = leader.peer
  const { version = 0, overridden = 0 } = ensemble
  const isAlike = hasSameVotes(ensemble, learner)
  // RECONFIGURATION-46c
  if (learner.version === 0) return isAlike && lastCommitted === 0 ? version : 0
  // BROADCAST-105. The leader may have heard the overridden version, with its own votes, from any server.
  const isTolerated = !adopts(ensemble, learner) && (isAlike || learner.version <= overridden)
  return isTolerated ? Math.min(learner.version, version) : learner.version
}

/** The last reconfig in a server's snapshot and log. */
export const loggedBy = ({ peer: { disk } }: Server): Configuration | undefined =>
  [...disk.snapshot.txns, ...disk.log].flatMap((txn) => proposedBy(txn) ?? []).at(-1)

/** RECONFIGURATION-55: a learner's configurations after UPTODATE. @param sent those of NEWLEADER */
export function reconcile(learner: Server, sent: Configuration): Ensemble {
  const { ensemble, database } = learner.peer
  const logged = database.txns.flatMap((txn) => proposedBy(txn) ?? []).at(-1)
  const { reconfigEnabled = true, overridden = 0 } = ensemble
  if (logged === undefined || logged.version <= Math.max(seenBy(ensemble)!.version, overridden))
    return ensemble
  const isStatic = !reconfigEnabled && ensemble.version === 0
  return isStatic || hasSameVotes(sent, activeOf(ensemble)!)
    ? { ...ensemble, overridden: logged.version }
    : activate(ensemble, logged)
}
