/**
 * The model of `zoospec check --model session`: one state machine for each session. A user's variant of it is compared with the
 * spec's. Time passes in half ticks, and stops some ticks after a session is overdue, so the number of states is finite.
 */
import { renewalInvariants } from '../../../spec/session/renewal-invariants.js'
import {
  type Session,
  sessionInvariants,
  type Sessions,
  sessionStepInvariants,
} from '../../../spec/session/session-invariants.js'
import {
  sessionMachine,
  type SessionContext,
  type SessionInput,
} from '../../../spec/session/session-machine.js'
import type { SessionSettings } from '../../../spec/session/timeouts.js'
import { type Variant } from '../../../spec/variants/variant.js'
import type { PureState } from '../../core/machine/compile-pure.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import { type BoundOptions, type BoundValues, withDefaults } from '../model/model-options.js'
import type { Model } from '../model/model.js'
import { checkContracts } from './replaced-rules.js'
import {
  asked,
  epoch,
  eventOf,
  idOf,
  oddTimeout,
  settings,
  formatAction,
  tick,
  ticksAfterDeadline,
  toHalfTicks,
  toMs,
  type SessionAction,
  type SessionStep,
} from './session/session-steps.js'
import {
  agree,
  openAlike,
  openingDifferences,
  sessionDifferences,
  stepBySpec,
} from './session/session-differences.js'
import { effectInvariants, isIn, isOver, type PlainSession } from './session/session-effects.js'
import { brokenOf, type StepViolation, type Statement, violationsOf } from './statements.js'

export const sessionBounds = {
  sessions: { default: 2, min: 1, about: 'client sessions' },
  connections: { default: 2, min: 1, about: 'open connections' },
  failovers: { default: true, about: 'a new leader takes over the sessions; in traces only with this flag' },
} satisfies BoundOptions

export interface SessionState {
  /** The half ticks since the last tick. All times in a state are relative; the machine sees the constant `epoch` plus this. */
  readonly phase: number
  readonly machines: readonly (PlainSession | null)[]
  /** The half ticks for which each client has been silent. It stops growing when `overdueIn` reaches its minimum. */
  readonly silent: readonly number[]
  /** Present once a session has asked for `oddTimeout`: no other one opens. */
  readonly staysAlone?: true
  readonly broken: readonly StepViolation[]
}

const statements: readonly Statement[] = [
  ...sessionInvariants,
  ...sessionStepInvariants,
  ...effectInvariants,
  ...renewalInvariants,
  // These come last, because a violated rule is a more useful report than a difference from the spec.
  agree,
  openAlike,
]

/** The model within bounds, with the spec's machine or a variant's. */
export function session(
  bounds: Partial<BoundValues<typeof sessionBounds>> = {},
  variant?: Variant,
): Model<SessionState, SessionAction> {
  const { sessions, connections, failovers } = withDefaults(sessionBounds, bounds)
  const coverage = new Coverage()
  const machine = coveredMachine(sessionMachine, variant, coverage)
  const isChanged = variant?.machines[sessionMachine.id] !== undefined
  const lifted = survivalRules.filter((rule) => variant?.replaces?.includes(rule))
  const all = Array.from({ length: sessions }, (_, at) => at)
  const none = all.map(() => null)

  const connectionIds = Array.from({ length: connections }, (_, at) => at + 1)
  /** Connections that no session is on. */
  const free = ({ machines }: SessionState): readonly number[] =>
    connectionIds.filter((connection) => !machines.some((each) => each?.connection === connection))

  function actionsOn(state: SessionState, at: number): readonly SessionAction[] {
    const known = state.machines[at]
    const [connection] = free(state)
    // A third timeout would multiply the states, so only a variant's lone session asks for it.
    const isAlone = state.machines.every((each, other) => other === at || each === null)
    const timeouts = isChanged && isAlone && at === 0 ? [...asked, oddTimeout] : asked
    const handshakes = connection === undefined ? [] : timeouts.map((each) => ({ asked: each, connection }))
    if (known === null || known === undefined)
      return state.staysAlone ? [] : handshakes.map((each) => ({ kind: 'open', session: at, ...each }))
    // The model `service` sends the spec's ended sessions a handshake. Here that would only add loops to traces.
    if (isIn('ended', known) && !isChanged) return []
    const renewals = handshakes.flatMap((each) =>
      [true, false].map((isRight) => ({ kind: 'renew' as const, session: at, isRight, ...each })),
    )
    const kinds = ['created', 'touch', 'disconnect', 'check expiry', 'close'] as const
    const others = [
      ...kinds.map((kind) => ({ kind, session: at })),
      ...(known.isOrdered ? [{ kind: 'ended' as const, session: at }] : []),
      ...connectionIds.map((each) => ({ kind: 'learner silent' as const, session: at, connection: each })),
      ...(failovers ? timeOuts : []).map((timeOut) => ({
        kind: 'new leader' as const,
        session: at,
        timeOut,
      })),
    ]
    const { context } = machineState(state, at)
    const now = epoch + state.phase
    const check = (time: number) =>
      machine.can(known.value, context, eventOf({ kind: 'check expiry', session: at }, time))
    if (known.overdueIn === minOverdueIn(state.phase) && !check(now) && check(now + muchLater))
      throw new Error(
        `the clock of the model session stops ${ticksAfterDeadline} tick after a session is overdue, and this change waits longer`,
      )
    return [...renewals, ...others].filter(
      (action) => machine.can(known.value, context, eventOf(action, now)) || ignored(state, action) !== null,
    )
  }

  function stepOf(state: SessionState, action: SessionStep) {
    const { value, context } = machineState(state, action.session)
    return machine.step(value, context, eventOf(action, epoch + state.phase))
  }

  /**
   * The spec's step on an outside event (of a client, the network or a new leader), which a variant may not ignore; else null.
   */
  function ignored(state: SessionState, action: SessionStep) {
    if (!isChanged) return null
    const before = machineState(state, action.session)
    // The transitions for a new leader lead to `detached`: a variant that removes this state loses them, and added states have none.
    const isFailover =
      action.kind === 'new leader' &&
      before.value in sessionMachine.states &&
      machine.values.includes('detached')
    if (!isFailover && !outside.includes(action.kind)) return null
    // An added state without a connection need not expect requests, only handshakes.
    const isQuiet = !(before.value in sessionMachine.states) && before.context.connection === null
    return isQuiet && action.kind !== 'renew'
      ? null
      : stepBySpec(before, eventOf(action, epoch + state.phase))
  }

  return {
    name: 'session',
    coverage,
    processes: [],
    initial: () => [{ phase: 0, machines: none, silent: all.map(() => 0), broken: [] }],
    actions(state) {
      if (state.broken.length > 0) return []
      const actions = all.flatMap((at) => actionsOn(state, at))
      const isAlive = state.machines.some((each) => each !== null && !isIn('ended', each))
      return isAlive ? [...actions, { kind: 'pass' }] : actions
    },
    next(state, action) {
      if (action.kind === 'pass') return passed(state)
      const at = action.session
      const now = epoch + state.phase
      const text = () => formatAction(action)
      if (action.kind === 'open') {
        const { asked, connection } = action
        const input: SessionInput = { id: idOf(at), settings, asked: toMs(asked), connection, now: toMs(now) }
        const first = machine.initial(input)
        return validated(state, action, first, [], isChanged ? openingDifferences(input, first, text) : [])
      }
      const taken = stepOf(state, action)
      if (taken === null && ignored(state, action) === null) throw new Error(`no rule allows: ${text()}`)
      const before = machineState(state, at)
      const differences = isChanged ? sessionDifferences(before, eventOf(action, now), taken, text) : []
      const rules =
        lifted.length === 0 ? [] : (stepBySpec(before, eventOf(action, now))?.transition.rules ?? [])
      const mayEnd = action.kind === 'close' || rules.some((rule) => lifted.includes(rule))
      const [reached, effects] = [taken ?? before, taken?.transition.actions ?? []]
      const breaches = checkContracts(differences, variant, () =>
        checkRenewal(state, action, reached, effects),
      )
      return validated(state, action, reached, effects, [...breaches, ...differences], mayEnd)
    },
    invariants: statements.map(brokenOf),
    mayEnd: ({ machines, staysAlone, broken }) =>
      broken.length > 0 || machines.every((each) => (each === null ? staysAlone : isIn('ended', each))),
    goal: {
      // A variant that ends sessions in another way must still end them.
      rule: variant?.replaces?.includes('SESSION-33') ? 'SESSION-31' : 'SESSION-33',
      name: 'every session can end',
      holds: ({ machines }) => machines.every((each) => each === null || isIn('ended', each)),
      // The goal must be reachable without the client's help: expiry exists for clients that hang on an open connection.
      isFault: ({ kind }) =>
        ['open', 'learner silent', 'new leader'].includes(kind) || outside.includes(kind),
    },
    tell(state, action) {
      if (action.kind === 'pass' || action.kind === 'open')
        return { text: formatAction(action), rules: [action.kind === 'pass' ? 'SESSION-30' : 'SESSION-16'] }
      const step = stepOf(state, action) ?? ignored(state, action)
      return { text: formatAction(action), rules: step?.transition.rules ?? [] }
    },
    view: ({ phase, machines }) => ({ phase, sessions: machines.map(tracedSession) }),
    show: ({ machines, silent }) =>
      Object.fromEntries(
        machines.map((each, at) => {
          if (each === null) return [`session ${at + 1}`, 'none']
          const place = each.connection === null ? 'on no connection' : `on connection ${each.connection}`
          const time = `overdue in ${each.overdueIn} of ${each.timeOut}, silent for ${silent[at]}`
          const order = isIn('closing', each) && !each.isOrdered ? ', no closeSession is ordered' : ''
          return [`session ${at + 1}`, `${each.value}, ${place}, ${time}${order}`]
        }),
      ),
  }
}

/** What clients and the network do, whether a machine takes it or not. */
const outside: readonly SessionAction['kind'][] = ['renew', 'touch', 'disconnect', 'close']

/** By these rules a session survives a wrong password and a lost connection. A variant that replaces one may end it there. */
const survivalRules = ['SESSION-41', 'SESSION-46']

const timeOuts = [settings.minSessionTimeout, settings.maxSessionTimeout].map(toHalfTicks)

/** Longer than any change waits. */
const muchLater = 1000 * tick

/** The least value of `overdueIn`: the clock stops there. */
const minOverdueIn = (phase: number): number => -(phase + ticksAfterDeadline * tick)

type Move = Exclude<SessionAction, { kind: 'pass' }>

/** The state after a step, with what is wrong with it. @param actions those that the machine has run */
function validated(
  state: SessionState,
  action: Move,
  reached: PureState<SessionContext>,
  actions: readonly string[],
  differences: readonly StepViolation[],
  mayEnd = false,
): SessionState {
  const after = stateAfter(state, action, reached, actions)
  const known = state.machines[action.session] ?? null
  const [before, , heardBefore] = sessionsSeen(state)
  const seen = sessionsSeen(after)
  const text = () => formatAction(action)
  const broken = [...differences, ...violationsOf(sessionInvariants, text, ...seen)]
  if (known === null) return { ...withStoppedClock(after, action.session), broken }
  // SESSION-83: any other step has to wait for the timeout.
  const cause = mayEnd ? 'other' : 'expiry'
  // SESSION-72: a new leader doesn't know that its predecessor had decided an end.
  const isEndLost = action.kind === 'new leader' && isOver(known)
  if (!isEndLost)
    broken.push(
      ...violationsOf(
        sessionStepInvariants,
        text,
        before,
        seen[0],
        toMs(epoch + state.phase),
        cause,
        heardBefore,
      ),
    )
  broken.push(...violationsOf(effectInvariants, text, known, actions, after.machines[action.session]!))
  return { ...withStoppedClock(after, action.session), broken }
}

function checkRenewal(
  { machines }: SessionState,
  action: SessionStep,
  { context }: PureState<SessionContext>,
  effects: readonly string[],
): readonly StepViolation[] {
  const known = machines[action.session]!
  // No client knows a session before its creation.
  if (action.kind !== 'renew' || isIn('opening', known)) return []
  const found = () => `${formatAction(action)}, when ${known.value}: ${effects.join(', ') || 'no effect'}`
  return violationsOf(renewalInvariants, found, {
    hasPassword: action.isRight,
    isOpen: !isOver(known),
    isRenewed: effects.includes('welcome') || context.connection === action.connection,
    isRefused: effects.includes('refuse'),
  })
}

function stateAfter(
  { phase, machines, silent, staysAlone }: SessionState,
  move: Move,
  { value, context: { timeOut, expiresAt, connection } }: PureState<SessionContext>,
  actions: readonly string[],
): SessionState {
  const { kind, session: at } = move
  const known = machines[at]
  const isEnding = isOver({ value, connection })
  // The deadline of a closing session no longer matters, so it is normalized to 0.
  const overdueIn = isEnding ? 0 : toHalfTicks(expiresAt - toMs(epoch + phase))
  // `isOrdered`: a closeSession is pending. That ends when it is applied, or when a new leader has lost it.
  const staysOrdered = known?.isOrdered === true && kind !== 'ended' && kind !== 'new leader'
  const isOrdered = staysOrdered || actions.includes('orderCloseSession')
  const isEmptied = isEnding && (known?.isEmptied === true || actions.includes('deleteEphemerals'))
  const hears =
    kind === 'renew' ? actions.includes('welcome') : ['open', 'touch', 'new leader'].includes(kind)
  return {
    phase,
    machines: machines.with(at, {
      value,
      timeOut: toHalfTicks(timeOut),
      overdueIn,
      connection,
      isOrdered,
      isEmptied,
    }),
    silent: hears || isEnding ? silent.with(at, 0) : silent,
    ...((staysAlone ?? ('asked' in move && move.asked === oddTimeout)) && { staysAlone: true }),
    broken: [],
  }
}

/** Traces have only the variables of the machine. */
function tracedSession(known: PlainSession | null) {
  if (known === null) return { value: 'none' }
  const { value, timeOut, overdueIn, connection } = known
  return { value, timeOut, overdueIn, connection }
}

/**
 * Limits how overdue a session is, after a variant has moved its deadline into the past. That turns the session's clock back, so its
 * silence shrinks by as much, provided that it still exceeds the timeout.
 */
function withStoppedClock(state: SessionState, at: number): SessionState {
  const known = state.machines[at]!
  const excess = minOverdueIn(state.phase) - known.overdueIn
  if (excess <= 0) return state
  const silence = state.silent[at]! - excess
  return {
    ...state,
    machines: state.machines.with(at, { ...known, overdueIn: known.overdueIn + excess }),
    silent: silence > known.timeOut ? state.silent.with(at, silence) : state.silent,
  }
}

/** Half a tick later. */
function passed(state: SessionState): SessionState {
  const phase = (state.phase + 1) % tick
  const later = (overdueIn: number): number => Math.max(minOverdueIn(phase), overdueIn - 1)
  return {
    ...state,
    phase,
    machines: state.machines.map((each) =>
      each === null || isOver(each) ? each : { ...each, overdueIn: later(each.overdueIn) },
    ),
    silent: state.silent.map((each, at) => {
      const known = state.machines[at] ?? null
      return known === null || isOver(known) ? 0 : each + known.overdueIn - later(known.overdueIn)
    }),
    broken: [],
  }
}

function machineState({ machines, phase }: SessionState, at: number): PureState<SessionContext> {
  const { value, timeOut, overdueIn, connection } = machines[at]!
  return {
    value,
    context: {
      id: idOf(at),
      settings,
      timeOut: toMs(timeOut),
      expiresAt: toMs(epoch + phase + overdueIn),
      connection,
    },
  }
}

/** What the spec's invariants see of a state: the machines' sessions, and when each was heard of. */
export function sessionsSeen(
  state: SessionState,
): [sessions: Sessions, SessionSettings, ReadonlyMap<bigint, number>] {
  const sessions = new Map<bigint, Session>()
  state.machines.forEach((machine, at) => {
    if (machine === null || isIn('ended', machine)) return
    const { id, timeOut, expiresAt, connection } = machineState(state, at).context
    const closing = isIn('closing', machine)
    sessions.set(id, { id, timeOut, expiresAt, connection, owner: null, closing })
  })
  const heard = new Map(state.silent.map((each, at) => [idOf(at), toMs(epoch + state.phase - each)]))
  return [sessions, settings, heard]
}
