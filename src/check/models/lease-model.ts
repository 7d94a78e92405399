/** The model of `zoospec check --model lease`: a session's expiry and its client's lease, on three servers in discrete time, with faults. */
import { leaseMachine } from '../../../spec/session/ensemble/lease-machine.js'
import { SessionLife } from '../../../spec/session/lease/leader-session.js'
import { leaseInvariants } from '../../../spec/session/lease/lease-invariants.js'
import { LeaseStepper } from '../../../spec/session/lease/lease-step.js'
import {
  type Handles,
  type LeaseStep,
  type LeaseWorld,
  isLinked,
  possibleSteps,
  serverOf,
  sids,
} from '../../../spec/session/lease/lease-world.js'
import { sessionMachine } from '../../../spec/session/session-machine.js'
import { sessionServerMachine } from '../../../spec/session/ensemble/session-server-machine.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import { type BoundOptions, type BoundValues, withDefaults } from '../model/model-options.js'
import type { Model } from '../model/model.js'
import { showLeaseWorld, tellLeaseStep } from './session/format-lease.js'

const defaultNote = 'off by default with any-answer, or if a variant changes only session'

/** The model's flags. `demands` marks those that go beyond the spec's promises, so automatic searches leave them alone. */
export const leaseBounds = {
  timeout: { default: 3, min: 2, max: 100, about: 'the session timeout, in ticks' },
  'sync-limit': { default: 5, min: 1, max: 100, about: 'syncLimit, in ticks' },
  delay: { default: 1, max: 10, demands: true, about: 'the longest delay between servers, in half ticks' },
  failures: {
    default: 1,
    fault: true,
    about: 'partitions and their ends, crashes and lost connections, together',
  },
  stalls: {
    default: true,
    onlyIfGiven: true,
    about: `the client's link delays messages until the last fault; ${defaultNote}`,
  },
  releases: {
    default: true,
    onlyIfGiven: true,
    about: `the client releases its lock and acquires it again; ${defaultNote}`,
  },
  'any-answer': { default: false, demands: true, about: 'any answer renews the lease, as in other clients' },
  'stop-on-disconnect': { default: false, demands: true, about: 'the lease also ends with the connection' },
} satisfies BoundOptions

interface LeaseState {
  readonly world: LeaseWorld
  /** The faults and connects that are still allowed. Each fault allows one more connect. */
  readonly faults: number
  readonly connections: number
}

const isFault = ({ kind }: LeaseStep): boolean => ['cut', 'heal', 'crash', 'disconnect', 'die'].includes(kind)

/**
 * Whether a run ends: the client's lease has no time `left`, and it can't reconnect. A dead client's run ends with its session.
 */
const isOver = ({ world, connections }: LeaseState): boolean =>
  world.deadFor === null
    ? world.connection === null && connections === 0 && world.client.context.left === 0
    : world.hasEnded

/** After the last fault, it makes no difference when a server rejoins, or which of two idle followers the client chooses. */
function withoutRepeats(world: LeaseWorld, steps: readonly LeaseStep[]): readonly LeaseStep[] {
  const join = steps.find(({ kind }) => kind === 'join')
  if (join !== undefined) return [join]
  const areIdle = [1, 2].every((sid) => isLinked(world, sid) && serverOf(world, sid).up.length === 0)
  return steps.filter((step) => !(areIdle && step.kind === 'connect' && step.sid === 2))
}

/** Drops the packets to (`down`) and from (`up`) a follower behind a partition that can no longer heal. */
function withoutCutPackets(world: LeaseWorld): LeaseWorld {
  const servers = world.servers.map((server, at) =>
    isLinked(world, sids[at]!) ? server : { ...server, down: [], up: [] },
  )
  return { ...world, servers }
}

export function lease(
  given: Partial<BoundValues<typeof leaseBounds>> = {},
  variant?: Variant,
): Model<LeaseState, LeaseStep> {
  const bounds = withDefaults(leaseBounds, given)
  // The model counts in half ticks.
  const timing = { timeout: 2 * bounds.timeout, syncLimit: 2 * bounds['sync-limit'], delay: bounds.delay }
  // Stalls and releases test how our client renews its lease, and multiply the states. So they are off by default for other
  // clients (`any-answer`), and for a variant that changes only the machine `session`.
  const isAboutRenewal = !bounds['any-answer'] && Object.keys(variant?.machines ?? {}).join() !== 'session'
  const { stalls = isAboutRenewal, releases = isAboutRenewal } = given
  const coverage = new Coverage()
  const client = coveredMachine(leaseMachine, variant, coverage)
  const server = coveredMachine(sessionServerMachine, variant, coverage)
  const session = new SessionLife(
    coveredMachine(sessionMachine, variant, coverage),
    timing.timeout,
    variant?.replaces,
  )
  const machines = { lease: client.step, server: server.step, session }

  function take(world: LeaseWorld, step: LeaseStep): LeaseStepper {
    const stepper = new LeaseStepper(world, machines, timing)
    stepper.take(step)
    return stepper
  }

  const newClient = () =>
    client.initial({
      timeout: timing.timeout,
      trustsAnyAnswer: bounds['any-answer'],
      stopsOnDisconnect: bounds['stop-on-disconnect'],
    })

  /** Server 3 leads a new session. The session starts as an `orphan`, without a leader, and the election hands it over. */
  function firstWorld(): LeaseWorld {
    const idle = { leader: null, down: [], up: [], session: null, log: [] }
    const looking: LeaseWorld = {
      client: newClient(),
      connection: null,
      servers: sids.map((sid) => ({ ...server.initial({ sid, maxSilence: timing.syncLimit }), ...idle })),
      leader: 3,
      cut: null,
      orphan: session.created(),
      violated: [],
      hasEnded: false,
      deadFor: null,
      misjudged: null,
    }
    return take(looking, { kind: 'elect', sid: 3 }).world
  }

  /** After the last fault, there are no stalls or releases: they would multiply the states. More `failures` explore them. */
  const isAfterLastFault = (faults: number): boolean => faults === 0 && bounds.failures > 0

  /** A step, and the same with each message that the client's link can hold back. */
  function withStalls({ world, faults }: LeaseState, step: LeaseStep): readonly LeaseStep[] {
    if (!stalls || isAfterLastFault(faults) || isFault(step) || step.kind === 'half tick') return [step]
    return [step, ...[...take(world, step).used].map((direction) => ({ stalls: direction, ...step }))]
  }

  function actions({ world, faults, connections }: LeaseState): readonly LeaseStep[] {
    // The first step connects the client to the leader (3) or to follower 1. Follower 2 would be symmetric.
    if (faults === bounds.failures && connections > 0) return [1, 3].map((sid) => ({ kind: 'connect', sid }))
    if (isOver({ world, faults, connections })) return []
    const handles: Handles = {
      client: (type) => client.can(world.client.value, world.client.context, { type }),
      server: ({ value, context }, event) => server.can(value, context, event),
    }
    // A release only decides whether a due request is a ping. So it comes right before that, and ends right after it.
    const isDue = handles.client('KEEP_ALIVE')
    if (!isDue && handles.client('ACQUIRE')) return [{ kind: 'acquire' }]
    return possibleSteps(world, timing, handles).filter((step) => {
      if (step.kind === 'release') return releases && !isAfterLastFault(faults) && isDue
      // No stall may outlast the last fault (see `isAfterLastFault`), so that fault waits until the stalled message arrives.
      if (isFault(step) && faults === 1 && world.connection?.stalled) return false
      if (step.kind === 'expire') return take(world, step).taken.length > 0
      return step.kind === 'connect' ? connections > 0 : !isFault(step) || faults > 0
    })
  }

  const allActions = (state: LeaseState) => actions(state).flatMap((step) => withStalls(state, step))

  function next(before: LeaseState, step: LeaseStep): LeaseState {
    const after = take(before.world, step).world
    // A dead client's state is reset. Runs with a lost connection already check the rest of its lease.
    const world = step.kind === 'die' ? { ...after, client: newClient() } : after
    // The client's death costs no fault, so that it can be combined with a failover.
    const spent = Number(isFault(step) && step.kind !== 'die')
    const faults = before.faults - spent
    const connections = before.connections + spent - Number(step.kind === 'connect')
    // Crash a partitioned server that nobody can reach again, because its timers would multiply the states.
    const { cut, connection } = world
    const isForgotten = cut !== null && faults + connections === 0 && cut !== connection?.sid
    const rest = isForgotten ? take(world, { kind: 'crash', sid: cut }).world : world
    return { world: cut !== null && faults === 0 ? withoutCutPackets(rest) : rest, faults, connections }
  }

  return {
    name: 'lease',
    coverage,
    processes: ['client', ...sids.map((sid) => `server ${sid}`)],
    initial: () => [{ world: firstWorld(), faults: bounds.failures, connections: 1 }],
    actions: (state) =>
      state.faults === 0 ? withoutRepeats(state.world, allActions(state)) : allActions(state),
    allActions,
    next,
    invariants: leaseInvariants.map((each) => ({
      ...each,
      broken: ({ world }) => each.broken(world, timing),
    })),
    mayEnd: isOver,
    // A client that never gets a lease would satisfy all invariants. So `isDone` requires some state in which it has one.
    goal: {
      rule: 'CLIENT-51',
      name: 'the client gets a lease',
      holds: () => true,
      isDone: ({ world }) => world.client.context.left > 0,
      isFault,
    },
    tell: ({ world }, step) => tellLeaseStep(world, step, take(world, step)),
    show: ({ world }) => showLeaseWorld(world),
  }
}
