/**
 * Elections as one step, like those of ensemble/elections.ts, but of servers that know different members: each counts votes by
 * its own list (RECONFIGURATION-43, RECONFIGURATION-50).
 */
import { isQuorum, isQuorumToJoin, mayLead } from '../broadcast/ensemble-quorums.js'
import { activeOf, adopt, gainsVote, isChanging, isVoter, willVote } from '../broadcast/members.js'
import type { Configuration, Ensemble, Members } from '../broadcast/broadcast-types.js'
import type { Sid } from '../broadcast/zxid.js'
import { election, isBetter } from '../ensemble/elections.js'
import {
  type PossibleSteps,
  counts,
  none,
  reaches,
  sidsWhere,
  type View,
  viewOf,
  type World,
  type WorldAction,
  type WorldStep,
} from '../ensemble/ensemble-world.js'
import { subsets } from '../notation/subsets.js'
import { hasSameVotes } from './compare-lists.js'

/** A summary of a server for the model's environment ("world"). `life` is its role, and `knows` its own configuration. */
export type OwnView = View & { readonly knows: Ensemble }

/** A step of an ensemble whose members change. */
export type ChangingStep = Omit<WorldStep, 'action'> & {
  readonly action:
    | WorldAction
    | { readonly do: 'reconfigure'; readonly server: Sid; readonly members: Members }
    /** A competing `reconfig`, which the spec's leader refuses. */
    | { readonly do: 'compete'; readonly server: Sid; readonly members: Members }
    | { readonly do: 'take over'; readonly server: Sid }
}

export type ChangingPart = PossibleSteps<World, OwnView, ChangingStep>

/** Whether a server may vote for the candidate with this sid, apart from the order of votes. */
export type Supports = (voter: OwnView, candidate: OwnView, sid: Sid) => boolean

/** The generators of election steps. @param anyTie whether any server can win among equal histories, not only the highest sid */
export const electionsByOwnLists = (
  all: readonly Sid[],
  anyTie: boolean,
  supports: Supports = () => true,
): readonly ChangingPart[] => [
  (world, views) => elections(world, views, all, anyTie, supports),
  (world, views) => all.flatMap((sid) => joins(world, views, sid)),
  (world, views) => all.flatMap((sid) => takesOver(world, views, sid)),
]

/** A group of looking servers settles on its best one if each of them counts a quorum in the group. */
function elections(
  world: World,
  views: readonly OwnView[],
  all: readonly Sid[],
  anyTie: boolean,
  supports: Supports,
): readonly ChangingStep[] {
  const looking = all.filter((sid) => viewOf(views, sid).life === 'looking')
  return looking.flatMap((leader) => {
    const mayVote = (sid: Sid) =>
      reaches(world, leader, sid) && supports(viewOf(views, sid), viewOf(views, leader), leader)
    const groups = subsets(looking.filter((sid) => sid !== leader && mayVote(sid)))
      .map((others) => [leader, ...others].sort((a, b) => a - b))
      .filter((group) => haveElected(views, group, leader, anyTie))
    // Others can join right after. A larger group matters only if it knows newer members.
    const isNeeded = (group: readonly Sid[]): boolean =>
      !groups.some(
        (other) =>
          other.length < group.length &&
          other.every((sid) => group.includes(sid)) &&
          newestOf(views, other)?.version === newestOf(views, group)?.version,
      )
    return groups.filter(isNeeded).map((quorum) => ({
      ...election(world, leader, quorum),
      events: quorum.map((sid) => elected(sid, leader, newestOf(views, quorum))),
      rules: ['ENSEMBLE-20', 'RECONFIGURATION-43'],
    }))
  })
}

const elected = (sid: Sid, leader: Sid, members: Configuration | undefined) => ({
  process: sid - 1,
  event: { type: 'ELECTED', leader, ...(members === undefined ? {} : { members }) } as const,
})

/**
 * Whether a group elects `leader`, after all adopt its newest configuration. A non-voter can't object, however recent its data.
 */
function haveElected(
  views: readonly OwnView[],
  group: readonly Sid[],
  leader: Sid,
  anyTie: boolean,
): boolean {
  const newest = newestOf(views, group)
  const adopted = (sid: Sid) => ({ knows: adopt(viewOf(views, sid).knows, newest) })
  return group.every((sid) => {
    const { knows } = adopted(sid)
    // RECONFIGURATION-47: an observer's vote counts where its promotion is pending.
    const voting = group.filter((other) => counts(adopted(other), other) || gainsVote(knows, other))
    const isAgainst =
      isVoter(knows, sid) && isBetter(viewOf(views, sid), sid, viewOf(views, leader), leader, anyTie)
    return mayLead(knows, leader) && !isAgainst && isQuorum(knows, voting, 'epoch')
  })
}

/** ELECTION-77: the newest active members among those of some servers. */
function newestOf(views: readonly OwnView[], sids: readonly Sid[]): Configuration | undefined {
  return sids
    .map((sid) => activeOf(viewOf(views, sid).knows))
    .reduce((newest, each) => ((each?.version ?? 0) > (newest?.version ?? 0) ? each : newest))
}

/** ENSEMBLE-21: a looking server finds a leading one. */
function joins(world: World, views: readonly OwnView[], sid: Sid): readonly ChangingStep[] {
  const own = viewOf(views, sid)
  if (own.life !== 'looking') return []
  return views.flatMap(({ life, knows }, at) => {
    const leader = at + 1
    if (life !== 'leading' || !reaches(world, sid, leader)) return []
    const after = adopt(own.knows, activeOf(knows))
    if (!willVote(after, leader)) return []
    const isAlike = !isChanging(after) && hasSameVotes(after, knows)
    if (!isAlike && !hasQuorumFor(world, views, sid, leader, after)) return []
    return {
      ...none,
      action: { do: 'join', server: sid, leader } as const,
      world,
      events: [elected(sid, leader, activeOf(knows))],
      text: `server ${sid} learns that server ${leader} leads`,
      rules: ['ENSEMBLE-21'],
    }
  })
}

/** Whether a server that knows other members than the leader counts a quorum for it. */
function hasQuorumFor(
  world: World,
  views: readonly OwnView[],
  sid: Sid,
  leader: Sid,
  knows: Ensemble,
): boolean {
  const reached = (isOf: (view: OwnView) => boolean): readonly Sid[] =>
    sidsWhere(
      views,
      (view, other) => other !== sid && reaches(world, sid, other) && counts(view, other) && isOf(view),
    )
  const followers = reached((view) => view.leader === leader)
  const voters = [sid, ...reached((view) => view.leader === leader || view.life === 'looking')]
  // Settled servers need no quorum of a pending configuration (RECONFIGURATION-44). With looking ones, they do (ELECTION-52).
  return isQuorumToJoin(knows, followers) || isQuorum(knows, voters, 'epoch')
}

/** RECONFIGURATION-32: the server that the last leader has named leads without an election. It can be any of the successors. */
function takesOver(world: World, views: readonly OwnView[], sid: Sid): readonly ChangingStep[] {
  const { activations = [] } = world
  const last = activations.at(-1)
  const { life, knows } = viewOf(views, sid)
  if (last?.successors.includes(sid) !== true || life !== 'looking' || knows.version !== last.members.version)
    return []
  return [
    {
      ...none,
      action: { do: 'take over', server: sid },
      world: { ...world, activations: [...activations.slice(0, -1), { ...last, successors: [] }] },
      events: [elected(sid, sid, undefined)],
      text: `server ${sid} leads, as the last leader has named it`,
      rules: ['RECONFIGURATION-32'],
    },
  ]
}
