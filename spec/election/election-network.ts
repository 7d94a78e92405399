/**
 * This is the model of an election that the checker explores. A "process" is a server's index, and `local` is the state of
 * its machine. The "world" is the environment. It holds the channels, and its steps deliver notifications and start or crash
 * servers. A server can't change the world directly. Instead it returns "notes", which the checker passes to `recordNote`.
 *
 * `channels[from][to]` is a channel. `sent[from][to]` is the last notification on that channel, and is kept only with the
 * option `repeats`. A channel delivers in order, and holds up to `capacity` notifications. When it is full, a new
 * notification replaces the newest one, because a real server keeps only one unsent notification for each peer (ELECTION-75).
 * A crash loses no notifications, because servers send them when they reconnect. With `repeats`, the last one is even sent
 * twice (ELECTION-76).
 *
 * There is no clock, so any timeout can fire at any moment, even while a better vote is in flight (ELECTION-48). The model
 * therefore already covers a server that ends its wait early (ELECTION-49).
 */
import { isQuorumOfAll, type Sid } from '../quorum/quorum.js'
import { serverName } from '../quorum/server-name.js'
import { arrival, type BrokenByStep, type ElectionWorld, type ServerData } from './election-world.js'
import { brokenByStep } from './election-invariants.js'
import { type ElectionLocal, firstLocal, isLooking, queued, stepLocal, timeoutsOf } from './process-state.js'
import { formatAction, type ElectionWorldAction } from './format-election-step.js'
import { stepElection, type StepElection } from './step-election.js'
import type { ElectionEvent, Ensemble, Send, Server, Vote } from './election-types.js'
import { serverOf } from './vote.js'
import { isWithin } from '../notation/is-within.js'

/** The members of an election, and their initial state. */
export interface ElectionSetup {
  readonly ensemble: Ensemble
  /** Each server's initial epoch and last zxid, sorted by sid. Observers are included. */
  readonly histories: readonly ServerData[]
  /** The number of notifications that a channel holds; at least 1. */
  readonly capacity: number
  /** Whether the other servers resend their last notification to a server when it starts. */
  readonly repeats: boolean
}

/** What a server reports to the environment after an event: the notifications that it sends, or an invariant that it violated. */
export type ElectionNote =
  | { readonly type: 'sends'; readonly sends: readonly Send[] }
  | ({ readonly type: 'broken' } & BrokenByStep)

/** The part of a server's state that the environment can read when it chooses its next action. */
export interface ElectionView {
  readonly value: string
  readonly round: number
  readonly vote: Vote | null
}

/**
 * The result of one server handling one event. `sends` and `closes` are always empty, because they are for the checker's
 * built-in connections, which this model doesn't use.
 */
export interface ElectionNetworkStep {
  readonly local: ElectionLocal
  readonly sends: readonly never[]
  readonly closes: readonly number[]
  readonly notes: readonly ElectionNote[]
  readonly rules: readonly string[]
}

/**
 * An action of the environment, with the environment's next state and the events that it delivers to servers. `crashed` and
 * `cut` are always empty in this model.
 */
export interface ElectionWorldStep {
  readonly action: ElectionWorldAction
  readonly world: ElectionWorld
  readonly events: readonly { readonly process: number; readonly event: ElectionEvent }[]
  readonly crashed: readonly number[]
  readonly cut: readonly (readonly [number, number])[]
  readonly isFault: boolean
  /** Whether this action starts a server. If a quorum is running, it must elect a leader without such an action (ELECTION-87). */
  readonly isRepair?: true
  readonly text: string
  readonly rules: readonly string[]
}

export interface ElectionNetwork {
  /** All servers, including observers, sorted by sid. A server's index in this list is its `process` number. */
  readonly servers: readonly Server[]
  initial(): { readonly locals: readonly ElectionLocal[]; readonly world: ElectionWorld }
  events(process: number, local: ElectionLocal): readonly ElectionEvent[]
  step(process: number, local: ElectionLocal, event: ElectionEvent): ElectionNetworkStep | null
  view(process: number, local: ElectionLocal): ElectionView
  worldSteps(world: ElectionWorld, views: readonly ElectionView[]): readonly ElectionWorldStep[]
  /** Updates the environment with what a server has reported after an event: the notifications that it sends, or a violation. */
  recordNote(world: ElectionWorld, process: number, note: ElectionNote): ElectionWorld
  /**
   * ELECTION-87: whether the election is over, which means that one server leads a quorum, and all others that are up follow
   * or observe it.
   */
  isSettled(world: ElectionWorld, views: readonly ElectionView[]): boolean
  /** Whether a server has a reason to start a new election, because the result of its last one no longer holds (ELECTION-24). */
  hasCause(process: number, views: readonly ElectionView[]): boolean
}

/** Whether a server's process runs. */
export const isUp = ({ value }: ElectionView): boolean => value !== 'stopped'

/**
 * Builds the model of an election that the checker explores. `step` applies an event to one server, by default with xstate's
 * interpreter.
 */
export function electionNetwork(setup: ElectionSetup, step: StepElection = stepElection): ElectionNetwork {
  const { ensemble, histories, capacity, repeats } = setup
  // All servers have the same list of voters, so any sid will do.
  const voters = serverOf(0, ensemble).voters
  const sids = [...voters, ...ensemble.observers].sort((a, b) => a - b)
  const servers = sids.map((sid) => serverOf(sid, ensemble))
  const names = sids.map((sid) => serverName(sid, ensemble))
  const processOf = new Map(sids.map((sid, process) => [sid, process]))
  const everyPair = <Value>(value: Value) => sids.map(() => sids.map(() => value))

  const leads = (view: ElectionView): boolean => isWithin(view.value, 'leading')
  const followersOf = (leader: Sid, views: readonly ElectionView[]): readonly Sid[] =>
    sids.filter((_, process) => {
      const { value, vote } = views[process]!
      return (isWithin(value, 'following') || isWithin(value, 'leading')) && vote?.leader === leader
    })
  const isFollowed = (leader: Sid, views: readonly ElectionView[]): boolean =>
    leads(views[processOf.get(leader)!]!) && isQuorumOfAll(ensemble.quorums, followersOf(leader, views))

  const isFollowedByAll = (leader: Sid, views: readonly ElectionView[]): boolean =>
    views.every((view) => !isUp(view) || (!isLooking(view) && view.vote?.leader === leader))

  /**
   * Whether a server has a reason to start a new election (ELECTION-24). It has one if the server that it elected isn't
   * leading, or if it leads without a quorum of followers.
   */
  function hasCause(process: number, views: readonly ElectionView[]): boolean {
    const { value, vote } = views[process]!
    if (value === 'stopped' || isLooking({ value }) || vote === null) return false
    if (isWithin(value, 'leading')) return !isFollowed(vote.leader, views)
    const leader = processOf.get(vote.leader)
    return leader === undefined || !leads(views[leader]!)
  }

  /**
   * Returns the environment after a server has started. With `repeats`, the last notification is put back into each empty
   * channel that leads to that server.
   */
  function started(process: number, world: ElectionWorld): ElectionWorld {
    if (!repeats) return world
    const channels = world.channels.map((row, from) => {
      const last = world.sent[from]![process]!
      return last === null || row[process]!.length > 0 ? row : row.with(process, [last])
    })
    return { ...world, channels }
  }

  /** The environment's possible steps for one server. */
  function stepsOf(
    process: number,
    world: ElectionWorld,
    views: readonly ElectionView[],
  ): ElectionWorldStep[] {
    const steps: ElectionWorldStep[] = []
    const add = (
      action: ElectionWorldAction,
      after: ElectionWorld,
      events: ElectionWorldStep['events'],
      rule: string,
      { isFault } = { isFault: false },
    ) => {
      const text = formatAction(action, names)
      steps.push({ action, world: after, events, crashed: [], cut: [], isFault, text, rules: [rule] })
    }
    const view = views[process]!
    const history = world.histories[process]!
    if (!isUp(view)) {
      const events = [{ process, event: { type: 'START' as const, history } }]
      add({ type: 'start', process }, started(process, withoutRole(process, world)), events, 'ELECTION-23')
      return steps.map((start) => ({ ...start, isRepair: true }))
    }
    world.channels.forEach((row, from) => {
      const [notification, ...rest] = row[process]!
      if (notification === undefined) return
      const channels = world.channels.with(from, row.with(process, rest))
      const event = arrival(
        sids[from]!,
        notification,
        history,
        world.histories[sids.indexOf(notification.vote.leader)],
      )
      add({ type: 'deliver', from, process }, { ...world, channels }, [{ process, event }], 'ELECTION-75')
    })
    add(
      { type: 'crash', process },
      withoutRole(process, world),
      [{ process, event: { type: 'CRASH' } }],
      'ELECTION-25',
      {
        isFault: true,
      },
    )
    if (!isLooking(view)) {
      // The server returns to the election, either for a real reason (`look`), or after a spurious timeout (`lapse`). A
      // spurious timeout counts as a fault.
      const type = hasCause(process, views) ? 'look' : 'lapse'
      const event = { type: 'LOOK', history } as const
      add({ type, process }, withoutRole(process, world), [{ process, event }], 'ELECTION-24', {
        isFault: type === 'lapse',
      })
    }
    if (leads(view) && isFollowed(sids[process]!, views)) {
      const { after, events } = established(process, world, views)
      add({ type: 'establish', process }, after, events, 'ELECTION-58')
    }
    const leader = isLooking(view) ? undefined : processOf.get(view.vote!.leader)
    if (leader !== undefined && awaitsSynchronization(process, leader, world, views)) {
      const { after, events } = synchronize([process], world.histories[leader]!, world)
      add({ type: 'synchronize', process }, after, events, 'ELECTION-58')
    }
    return steps
  }

  /**
   * Models discovery and synchronization as a single action, which gives the leader and its followers the next epoch and the
   * leader's zxid.
   */
  function established(process: number, world: ElectionWorld, views: readonly ElectionView[]) {
    const members = followersOf(sids[process]!, views).map((sid) => processOf.get(sid)!)
    const peerEpoch = Math.max(...world.histories.map((history) => history.peerEpoch)) + 1
    const next = { ...world, established: world.established + 1 }
    const { zxid, term } = world.histories[process]!
    return synchronize(members, { zxid, peerEpoch, ...(term !== undefined && { term }) }, next)
  }

  /**
   * Whether a follower or observer has chosen an established leader, and has yet to be synchronized with it since that
   * choice.
   */
  function awaitsSynchronization(
    process: number,
    leader: number,
    { synchronized, histories }: ElectionWorld,
    views: readonly ElectionView[],
  ): boolean {
    if (!leads(views[leader]!) || synchronized?.[leader] !== true) return false
    const [own, offered] = [histories[process]!.peerEpoch, histories[leader]!.peerEpoch]
    // A learner refuses an earlier epoch than its own.
    return own < offered || (own === offered && !synchronized[process])
  }

  /** Synchronizes the servers in `members`, which gives each of them the leader's epoch and last zxid (`history`). */
  function synchronize(members: readonly number[], history: ServerData, world: ElectionWorld) {
    const after: ElectionWorld = {
      ...world,
      synchronized: sids.map((_, at) => members.includes(at) || world.synchronized?.[at] === true),
      histories: world.histories.map((own, at) => (members.includes(at) ? history : own)),
    }
    const event = { type: 'ESTABLISHED' as const, peerEpoch: history.peerEpoch }
    return { after, events: members.map((process) => ({ process, event })) }
  }

  return {
    servers,
    initial: () => ({
      locals: servers.map((server) => firstLocal(step, server)),
      world: {
        established: 0,
        histories,
        channels: everyPair([]),
        sent: repeats ? everyPair(null) : [],
        broken: null,
      },
    }),
    events: (process, local) => timeoutsOf(step, servers[process]!, local),
    step(process, local, event) {
      const server = servers[process]!
      const taken = stepLocal(step, server, local, event)
      if (taken === null) return event.type === 'NOTIFICATION' ? refused(local, event) : null
      const { sends, rules } = taken
      const broken = brokenByStep(server, local, event, taken.local, rules, step.order)
      const notes: ElectionNote[] = sends.length === 0 ? [] : [{ type: 'sends', sends }]
      if (broken !== null) notes.push({ type: 'broken', ...broken })
      return { local: taken.local, sends: [], closes: [], notes, rules }
    },
    view: (_, { value, round, vote }) => ({ value, round, vote }),
    worldSteps: (world, views) => sids.flatMap((_, process) => stepsOf(process, world, views)),
    recordNote(world, process, note) {
      if (note.type === 'broken')
        return { ...world, broken: world.broken ?? { rule: note.rule, found: note.found } }
      let row = world.channels[process]!
      let sent = world.sent[process]
      for (const { to, notification } of note.sends) {
        const at = processOf.get(to)
        if (at === undefined) continue
        row = row.with(at, queued(row[at]!, notification, capacity))
        sent = sent?.with(at, notification)
      }
      return {
        ...world,
        channels: world.channels.with(process, row),
        sent: sent === undefined ? [] : world.sent.with(process, sent),
      }
    },
    isSettled: (_, views) =>
      sids.some((sid, at) => leads(views[at]!) && isFollowed(sid, views) && isFollowedByAll(sid, views)),
    hasCause,
  }
}

/** Returns the environment after a server has left its role. That server no longer counts as synchronized with a leader. */
function withoutRole(process: number, world: ElectionWorld): ElectionWorld {
  const { synchronized } = world
  return synchronized?.[process] === true
    ? { ...world, synchronized: synchronized.with(process, false) }
    : world
}

/** ELECTION-88: a notification that no transition handles is a violation. */
function refused(
  local: ElectionLocal,
  { from }: Extract<ElectionEvent, { type: 'NOTIFICATION' }>,
): ElectionNetworkStep {
  const rule = 'ELECTION-88'
  const found = `nothing says what a server that is ${local.value} does with a notification of ${from}`
  return { local, sends: [], closes: [], notes: [{ type: 'broken', rule, found }], rules: [rule] }
}
