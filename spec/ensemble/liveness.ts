/** BROADCAST-85: the ensemble's liveness property for the model checker. A connected quorum can always get to serve all committed writes. */
import { isQuorum } from '../broadcast/ensemble-quorums.js'
import type { Ensemble } from '../broadcast/broadcast-types.js'
import { formatZxid, type Sid } from '../broadcast/zxid.js'
import { serverName } from '../quorum/server-name.js'
import { reaches, sidsWhere, type View, viewOf, type World } from './ensemble-world.js'

/** Whether a server serves all that was committed, and has nothing left to do. */
export const servesAll = ({ committed }: World, { isServing, isBehind, served }: View): boolean =>
  isServing && !isBehind && served === committed.length

/**
 * The goal: from every state, one in which `holds` is true must be reachable. `world` has the network's faults and the committed
 * writes; `views` has a summary of each server, at index sid - 1.
 * @param joinsByElection whether a server needs a quorum's notifications to join a leader (ELECTION-54)
 */
export function livenessOf(ensemble: Ensemble, joinsByElection = false) {
  // The sid of a serving leader, or 0.
  const leaderIn = (views: readonly View[]): Sid =>
    views.findIndex(({ life, isServing }) => life === 'leading' && isServing) + 1

  /** Whether some servers can elect a leader and commit writes. */
  const isEnough = (sids: readonly Sid[]): boolean =>
    isQuorum(ensemble, sids, 'epoch') && isQuorum(ensemble, sids, 'write')

  /** Whether a quorum has settled on the leader, but a looking server reaches too few of them to learn that. */
  function isKeptOut(sid: Sid, leader: Sid, world: World, views: readonly View[]): boolean {
    if (!joinsByElection || viewOf(views, sid).life !== 'looking') return false
    const settled = sidsWhere(views, (view) => view.leader === leader)
    const reached = settled.filter((other) => reaches(world, sid, other))
    return isQuorum(ensemble, settled, 'epoch') && !isQuorum(ensemble, reached, 'epoch')
  }

  /** Running servers that a leader reaches, without those that can't join it, or have accepted a later epoch (BROADCAST-26). */
  const expectedToServe = (leader: Sid, world: World, views: readonly View[]): readonly Sid[] =>
    sidsWhere(
      views,
      ({ life, isServing, acceptedEpoch }, sid) =>
        life !== 'down' &&
        reaches(world, leader, sid) &&
        !isKeptOut(sid, leader, world, views) &&
        (isServing || acceptedEpoch <= viewOf(views, leader).acceptedEpoch),
    )

  return {
    rule: 'BROADCAST-85',
    name: 'a quorum that runs can come to serve all that was committed, with nothing left to commit',

    holds(world: World, views: readonly View[]): boolean {
      const leader = leaderIn(views)
      if (leader === 0) return false
      const meant = expectedToServe(leader, world, views)
      return isQuorum(ensemble, meant, 'write') && meant.every((sid) => servesAll(world, viewOf(views, sid)))
    },

    /** Whether a quorum runs and is connected: the others can then stay down or disconnected forever. */
    endures(world: World, views: readonly View[]): boolean {
      const running = sidsWhere(views, ({ life }) => life !== 'down')
      return connectedSets(world, running).some(isEnough)
    },

    /** The part of the goal that can't be reached, for readers of a counterexample. */
    lacks(world: World, views: readonly View[]): string {
      const leader = leaderIn(views)
      const while_ = whileDown(views)
      if (leader === 0) return `no leader is ever established${while_}`
      const waiting = world.proposed.find(
        ({ request }) => !world.committed.some((txn) => txn.request === request),
      )
      const behind = expectedToServe(leader, world, views).filter(
        (sid) => !servesAll(world, viewOf(views, sid)),
      )
      if (waiting !== undefined && behind.includes(leader))
        return `${formatZxid(waiting.zxid)} (write ${waiting.request}) is proposed, and never committed${while_}`
      return behind.length === 0
        ? `${named([leader])} leads, and commits no other write${while_}`
        : `${named(behind)} never ${behind.length > 1 ? 'serve' : 'serves'} all that was committed${while_}`
    },
  }

  function whileDown(views: readonly View[]): string {
    const down = sidsWhere(views, ({ life }) => life === 'down')
    const running = ensemble.participants.filter((sid) => !down.includes(sid))
    if (down.length === 0) return ''
    const quorum = isEnough(running)
      ? `, though ${named(running)} ${running.length > 1 ? 'are' : 'is'} a quorum`
      : ''
    return ` while ${named(down)} ${down.length > 1 ? 'stay' : 'stays'} down${quorum}`
  }

  function named(sids: readonly Sid[]): string {
    return sids.map((sid) => serverName(sid, ensemble)).join(' and ')
  }
}

/** Splits servers into sets that all reach each other. A silent server is alone. A cut of 1 from 2 gives [2, 3] and [1, 3]. */
export function connectedSets(world: World, sids: readonly Sid[]): readonly (readonly Sid[])[] {
  const alone = sids.length > 1 ? sids.find((sid) => world.silent?.includes(sid)) : undefined
  const without = (sid: Sid) =>
    connectedSets(
      world,
      sids.filter((other) => other !== sid),
    )
  if (alone !== undefined) return [[alone], ...without(alone)]
  const apart = world.cut.find(([a, b]) => sids.includes(a) && sids.includes(b))
  return apart === undefined ? [sids] : apart.flatMap(without)
}
