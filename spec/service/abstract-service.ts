/**
 * The reference model of ZooKeeper as clients see it: a pure function from (state, event) to (state, outputs), or to the rule
 * that forbids the event. It runs `service-machine.ts` without an actor. `standard-service.ts` instantiates it.
 */
import { type AnyStateMachine, transition } from 'xstate'
import { defaultSettings } from '../tree/default-settings.js'
import type { Settings } from '../tree/tree-types.js'
import { addedToService } from './added-to-service.js'
import type { ServiceEvent, ServiceOutput } from './service-events.js'
import { serviceMachineOver, type ServiceMachine } from './service-machine.js'
import { readOnlyMachineOver } from './read-only-machine.js'
import type { Submodels } from './submodels.js'
import { isToBeGlobal, waitsToOwn } from './local-sessions.js'
import { next } from './serve-requests.js'
import { isOverdue } from './serve-sessions.js'
import type { Service } from './service-state.js'

/** The result of an event. */
export type Step =
  | {
      readonly ok: true
      readonly state: Service
      readonly outputs: readonly ServiceOutput[]
      /** The rules that decided, and the transition that was taken (`event:action`). */
      readonly rules: readonly string[]
      readonly transition: string
    }
  | { readonly ok: false; readonly rule: string; readonly why: string }

/** The initial state: the disk's content, or nothing. */
type Recovered = Partial<Pick<Service, 'now' | 'zxid' | 'epoch' | 'tree' | 'sessions'>>

/** A server as a pure step. */
export interface SteppedService {
  /** The state after a start. Milliseconds since 1970. */
  initial(settings: Settings, from?: Recovered): Service
  step(state: Service, event: ServiceEvent): Step
  /** The service's own possible steps at a time: requests to serve, sessions to expire, nodes to reap. */
  allowed(state: Service, now: number): readonly ServiceEvent[]
}

/** The abstract ZooKeeper over given submodels. */
export interface AbstractService extends SteppedService {
  readonly machine: ServiceMachine
}

/** The abstract ZooKeeper over given submodels; `change` replaces its machine. */
export function abstractService(
  submodels: Submodels<unknown>,
  change: (machine: ServiceMachine) => ServiceMachine = (machine) => machine,
): AbstractService {
  const machine = change(serviceMachineOver(submodels, initialOver(submodels)(defaultSettings)))
  return { machine, ...stepped(submodels, machine) }
}

/** The same for a server without a quorum that serves reads (SERVICE-80). */
export function readOnlyServiceOver(submodels: Submodels<unknown>): SteppedService {
  const { initial, step, allowed } = stepped(
    submodels,
    readOnlyMachineOver(submodels, initialOver(submodels)(defaultSettings)),
  )
  return {
    initial,
    step,
    allowed: (state, now) => allowed(state, now).filter((event) => step(state, event).ok), // SERVICE-85
  }
}

function initialOver(submodels: Submodels<unknown>): SteppedService['initial'] {
  return (settings, from = {}) => ({
    settings,
    now: 0,
    zxid: 0n,
    tree: submodels.emptyTree(settings),
    history: null,
    sessions: new Map(),
    connections: new Map(),
    watches: submodels.noWatches,
    outputs: [],
    rules: [],
    ...from,
  })
}

function stepped(submodels: Submodels<unknown>, machine: AnyStateMachine): SteppedService {
  const { value, context } = machine.getInitialSnapshot(undefined as never)

  function step(state: Service, event: ServiceEvent): Step {
    const snapshot = machine.resolveState({ value, context: state })
    const taken = machine.getTransitionData(snapshot, event)[0]
    if (taken === undefined) return { ok: false, ...refusal(state, event) }
    const [after] = transition(machine, snapshot, event)
    const { outputs, rules } = after.context
    const action = taken.actions[0]
    const name = typeof action === 'string' ? action : ((action as { type?: string } | undefined)?.type ?? '')
    return {
      ok: true,
      state: after.context,
      outputs,
      rules,
      transition: `${event.type}:${name}:${(taken.meta as { rule: string } | undefined)?.rule ?? ''}`,
    }
  }

  function allowed(state: Service, now: number): readonly ServiceEvent[] {
    const events: ServiceEvent[] = []
    for (const { id, life, session, waiting } of state.connections.values()) {
      if (waiting.length === 0) continue
      if (isToBeGlobal(state, { session })) events.push({ type: 'makeGlobal', session, now })
      else events.push({ type: 'serve', connection: id, now })
      if (life === 'gone') events.push({ type: 'abandon', connection: id, now })
    }
    for (const { id: session, givenUp } of state.sessions.values()) {
      const giveUp = { type: 'giveUp', session, now } as const
      if (givenUp) events.push({ type: 'expire', session, now })
      else if (isOverdue(state, giveUp, submodels)) events.push(giveUp)
    }
    for (const path of submodels.reapable(state.tree, now, state.settings))
      events.push({ type: 'reap', path, now })
    return events
  }

  const variables = addedToService(context)
  return { initial: (...given) => ({ ...variables, ...initialOver(submodels)(...given) }), step, allowed }
}

/** Why no transition takes an event. */
function refusal(state: Service, event: ServiceEvent): { rule: string; why: string } {
  switch (event.type) {
    case 'connect':
      return { rule: 'SERVICE-10', why: `connection ${event.connection} has made its handshake already` }
    case 'request':
    case 'disconnect':
      return { rule: 'SERVICE-10', why: `connection ${event.connection} is not open` }
    case 'abandon':
      return { rule: 'SERVICE-55', why: `connection ${event.connection} is not gone, or waits for nothing` }
    case 'makeGlobal':
      return {
        rule: 'SESSION-96',
        why: `session 0x${event.session.toString(16)} is not local, or has not asked for an ephemeral`,
      }
    case 'serve': {
      if (waitsToOwn(state, event.connection))
        return { rule: 'SESSION-96', why: `the session of connection ${event.connection} is not global yet` }
      const isKnown = state.connections.has(event.connection)
      const why =
        isKnown && next(state, event.connection) === undefined
          ? `connection ${event.connection} has no request waiting`
          : `there is no connection ${event.connection}`
      return { rule: 'SERVICE-12', why }
    }
    case 'giveUp':
    case 'expire': {
      const session = state.sessions.get(event.session)
      const name = `session 0x${event.session.toString(16)}`
      const why =
        session === undefined
          ? `there is no ${name}`
          : `${name} was heard of ${event.now - session.heard} ms ago, and its timeout is ${session.timeOut} ms`
      return { rule: 'SERVICE-56', why }
    }
    case 'reap':
      return { rule: 'SERVICE-60', why: `${event.path} is neither an empty container nor past its time` }
    case 'throttle':
      return {
        rule: 'WIRE-80',
        why: 'ThrottledOp needs throttled_op_wait_time, and a request that may fail with it',
      }
    case 'skip':
      return { rule: 'SERVICE-20', why: `the last zxid is 0x${state.zxid.toString(16)} already` }
    default:
      return { rule: event.type === 'moved' ? 'SESSION-51' : 'SERVICE-15', why: 'no transition takes it' }
  }
}
