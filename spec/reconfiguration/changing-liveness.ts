/** RECONFIGURATION-85, the checker's liveness goal: writes can commit while quorums of the active and pending configurations are connected. */
import type { OwnView } from './own-elections.js'
import { isQuorum } from '../broadcast/ensemble-quorums.js'
import { isVoter, withMembers } from '../broadcast/members.js'
import type { Ensemble } from '../broadcast/broadcast-types.js'
import type { Sid } from '../broadcast/zxid.js'
import { connectedSets, servesAll } from '../ensemble/liveness.js'
import { reaches, sidsWhere, viewOf, type World } from '../ensemble/ensemble-world.js'

/**
 * The configurations whose quorums these servers need: the newest active one that any of them `knows`, and newer pending ones.
 */
function inForce(views: readonly OwnView[], sids: readonly Sid[]): readonly Ensemble[] {
  const known = sids.map((sid) => viewOf(views, sid).knows)
  const newest = Math.max(...known.map(({ version }) => version!))
  const active = known.find(({ version }) => version === newest)!
  const pending = known.flatMap((each) =>
    each.pending && each.pending.version > newest ? [withMembers(active, each.pending)] : [],
  )
  return [active, ...pending].map((members) => ({ ...members, pending: null }))
}

/**
 * A state in which `holds` is true must stay reachable. Where `endures` is true, that must work without restarting a server or
 * healing a link. `views` has a summary of each server, and `world` the network's faults and the committed writes.
 */
export const canGoOn = {
  rule: 'RECONFIGURATION-85',
  name: 'quorums of the active and the pending members can come to serve all that was committed',

  holds: (world: World, views: readonly OwnView[]): boolean =>
    views.some(({ life, isServing, knows }, at) => {
      const leader = at + 1
      if (life !== 'leading' || !isServing || !isVoter(knows, leader) || knows.pending !== null) return false
      const ready = sidsWhere(
        views,
        (view, sid) => view.leader === leader && reaches(world, leader, sid) && servesAll(world, view),
      )
      return isQuorum(knows, ready)
    }),

  endures(world: World, views: readonly OwnView[]): boolean {
    const running = sidsWhere(views, ({ life }) => life !== 'down')
    return (
      running.length > 0 &&
      connectedSets(world, running).some((sids) =>
        inForce(views, sids).every((members) => isQuorum(members, sids)),
      )
    )
  },

  lacks: (): string => 'no leader with a quorum of its members ever serves all that was committed',
}
