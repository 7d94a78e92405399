/** The model `lease`: one session on three servers in discrete time, with a budget of faults. */
import { leaseMachine } from '../../../spec/session/ensemble/lease-machine.js'
import { SessionLife } from '../../../spec/session/lease/leader-session.js'
import { leaseInvariants } from '../../../spec/session/lease/lease-invariants.js'
import { LeaseStepper } from '../../../spec/session/lease/lease-step.js'
import {
  type Handles,
  type LeaseStep,
  type LeaseWorld,
  possibleSteps,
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

export const leaseBounds = {
  timeout: { default: 3, min: 2, max: 100, about: 'the session timeout, in ticks' },
  'sync-limit': { default: 5, min: 1, max: 100, about: 'syncLimit, in ticks' },
  delay: { default: 1, max: 10, demands: true, about: 'the longest delay between servers, in half ticks' },
  failures: {
    default: 1,
    fault: true,
    about: 'partitions and their ends, crashes and lost connections, together',
  },
  'any-answer': { default: false, demands: true, about: 'any answer renews the lease, as in other clients' },
  'stop-on-disconnect': { default: false, demands: true, about: 'the lease also ends with the connection' },
} satisfies BoundOptions

interface LeaseState {
  readonly world: LeaseWorld
  /** The budgets. Each fault allows one more connection. */
  readonly faults: number
  readonly connections: number
}

const isFault = ({ kind }: LeaseStep): boolean => ['cut', 'heal', 'crash', 'disconnect', 'die'].includes(kind)

/** The client has no lease, and can't get another. Only a dead client is followed until its session ends. */
const isOver = ({ world, connections }: LeaseState): boolean =>
  world.deadFor === null
    ? world.connection === null && connections === 0 && world.client.context.left === 0
    : world.hasEnded

export function lease(
  given: Partial<BoundValues<typeof leaseBounds>> = {},
  variant?: Variant,
): Model<LeaseState, LeaseStep> {
  const bounds = withDefaults(leaseBounds, given)
  const timing = { timeout: 2 * bounds.timeout, syncLimit: 2 * bounds['sync-limit'], delay: bounds.delay }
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

  /** Server 3 leads, and has just created the session. */
  function firstWorld(): LeaseWorld {
    const idle = { leader: null, down: [], up: [], session: null, log: [] }
    const looking: LeaseWorld = {
      client: client.initial({
        timeout: timing.timeout,
        trustsAnyAnswer: bounds['any-answer'],
        stopsOnDisconnect: bounds['stop-on-disconnect'],
      }),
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

  function actions({ world, faults, connections }: LeaseState): readonly LeaseStep[] {
    // The two followers are alike at first.
    if (faults === bounds.failures && connections > 0) return [1, 3].map((sid) => ({ kind: 'connect', sid }))
    if (isOver({ world, faults, connections })) return []
    const handles: Handles = {
      client: (type) => client.can(world.client.value, world.client.context, { type }),
      server: ({ value, context }, event) => server.can(value, context, event),
    }
    return possibleSteps(world, timing, handles).filter((step) => {
      if (step.kind === 'expire') return take(world, step).taken.length > 0
      return step.kind === 'connect' ? connections > 0 : !isFault(step) || faults > 0
    })
  }

  function next(before: LeaseState, step: LeaseStep): LeaseState {
    const { world } = take(before.world, step)
    // A death leaves the budget, so that a dead client's session also meets a failover.
    const spent = Number(isFault(step) && step.kind !== 'die')
    const faults = before.faults - spent
    const connections = before.connections + spent - Number(step.kind === 'connect')
    // Nobody will hear of this server again, and its timers would multiply the states.
    const { cut, connection } = world
    const isForgotten = cut !== null && faults + connections === 0 && cut !== connection?.sid
    return {
      world: isForgotten ? take(world, { kind: 'crash', sid: cut }).world : world,
      faults,
      connections,
    }
  }

  return {
    name: 'lease',
    coverage,
    processes: ['client', ...sids.map((sid) => `server ${sid}`)],
    initial: () => [{ world: firstWorld(), faults: bounds.failures, connections: 1 }],
    actions,
    next,
    invariants: leaseInvariants.map((each) => ({
      ...each,
      broken: ({ world }) => each.broken(world, timing),
    })),
    mayEnd: isOver,
    // A client that never has a lease violates no invariant.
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
