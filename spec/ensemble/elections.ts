/** Abstracts leader election to one atomic step (ENSEMBLE-20, ENSEMBLE-21) for `ensemble-network.ts`: lists every possible outcome. */
import { isQuorum, mayLead } from '../broadcast/ensemble-quorums.js'
import type { Ensemble } from '../broadcast/broadcast-types.js'
import type { Sid } from '../broadcast/zxid.js'
import {
  type PossibleSteps,
  none,
  reaches,
  type View,
  viewOf,
  type World,
  type WorldStep,
} from './ensemble-world.js'
import { serverName } from '../quorum/server-name.js'
import { subsets } from '../notation/subsets.js'

/** The settings of an exploration. */
export interface WorldRules {
  readonly ensemble: Ensemble
  /** Whether any server can win a tie between votes, not only the one with the largest sid. Servers are then symmetric. */
  readonly anyTie: boolean
}

/**
 * The generators of election steps. `world` has the network's faults; `views` summarizes each server, with its role as `life`.
 */
export function electionSteps(rules: WorldRules): readonly PossibleSteps[] {
  const { participants, observers } = rules.ensemble
  const all = [...participants, ...observers]
  return [
    (world, views) => elections(world, views, rules),
    (world, views) => all.flatMap((sid) => joins(world, views, rules.ensemble, sid)),
  ]
}

type Vote = Pick<View, 'epoch' | 'zxid'>

/**
 * ENSEMBLE-20: an election's result as one step: a quorum of looking servers that the leader reaches, none with a better vote.
 * Smallest quorums are enough, because other looking servers can join right after.
 */
function elections(
  world: World,
  views: readonly View[],
  { ensemble, anyTie }: WorldRules,
): readonly WorldStep[] {
  const looking = ensemble.participants.filter((sid) => viewOf(views, sid).life === 'looking')
  // ELECTION-14: the quorum system may bar some voters from leading.
  const eligible = looking.filter((sid) => mayLead(ensemble, sid))
  return eligible.flatMap((leader) => {
    const voters = looking.filter(
      (sid) =>
        sid === leader ||
        (reaches(world, leader, sid) &&
          !isBetter(viewOf(views, sid), sid, viewOf(views, leader), leader, anyTie)),
    )
    return smallestQuorums(ensemble, voters, leader).map((quorum) => election(world, leader, quorum))
  })
}

/** The step in which a quorum settles on a leader. */
export const election = (world: World, leader: Sid, quorum: readonly Sid[]): WorldStep => ({
  ...none,
  action: { do: 'elect', leader, quorum },
  world,
  events: quorum.map((sid) => ({ process: sid - 1, event: { type: 'ELECTED', leader } })),
  text:
    quorum.length === 1
      ? `server ${leader} elects itself`
      : `servers ${quorum.join(', ')} elect server ${leader}`,
  rules: ['ENSEMBLE-20'],
})

/** ELECTION-20: the later epoch, then the later zxid, then the larger sid. */
export function isBetter(a: Vote, sidA: Sid, b: Vote, sidB: Sid, anyTie: boolean): boolean {
  if (a.epoch !== b.epoch) return a.epoch > b.epoch
  if (a.zxid !== b.zxid) return a.zxid > b.zxid
  return !anyTie && sidA > sidB
}

function smallestQuorums(
  ensemble: Ensemble,
  voters: readonly Sid[],
  leader: Sid,
): readonly (readonly Sid[])[] {
  const elects = (sids: readonly Sid[]): boolean => isQuorum(ensemble, sids, 'epoch')
  const isNeeded = (sid: Sid, quorum: readonly Sid[]): boolean =>
    sid === leader || !elects(quorum.filter((other) => other !== sid))
  return subsets(voters.filter((sid) => sid !== leader))
    .map((others) => [leader, ...others].sort((a, b) => a - b))
    .filter((quorum) => elects(quorum) && quorum.every((sid) => isNeeded(sid, quorum)))
}

/** ENSEMBLE-21: a looking server finds a leading one. */
function joins(world: World, views: readonly View[], ensemble: Ensemble, sid: Sid): readonly WorldStep[] {
  if (viewOf(views, sid).life !== 'looking') return []
  return views.flatMap(({ life }, at) => {
    const leader = at + 1
    if (life !== 'leading' || !reaches(world, sid, leader)) return []
    return {
      ...none,
      action: { do: 'join', server: sid, leader } as const,
      world,
      events: [{ process: sid - 1, event: { type: 'ELECTED', leader } as const }],
      text: `${serverName(sid, ensemble)} learns that server ${leader} leads`,
      rules: ['ENSEMBLE-21'],
    }
  })
}
