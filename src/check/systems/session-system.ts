/**
 * The model `session`: a machine for each session. A variant's steps are compared with the spec's. Time passes in half ticks,
 * until some ticks after a session is overdue, so the number of states is finite.
 */
import { sessionInvariants, sessionStepInvariants } from '../../../spec/session/session-invariants.js'
import {
  sessionMachine,
  type SessionContext,
  type SessionEvents,
  type SessionInput,
} from '../../../spec/session/session-machine.js'
import type { Session, Sessions, SessionSettings } from '../../../spec/session/session-model.js'
import { type Variant } from '../../../spec/variants/variant.js'
import type { PureMachine, PureState } from '../../core/machine/compile-pure.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import { type BoundOptions, type BoundValues, withDefaults } from '../model/model-options.js'
import type { Model } from '../model/model.js'
import {
  asked,
  epoch,
  eventOf,
  idOf,
  settings,
  formatAction,
  ticksAfterDeadline,
  type SessionAction,
  type SessionStep,
} from './session/session-steps.js'
import { specBeside } from './ignored-events.js'
import { brokenOf, comparison, type Broken, type Statement, violationsOf } from './statements.js'

export const sessionBounds = {
  sessions: { default: 2, min: 1, about: 'client sessions' },
  connections: { default: 2, min: 1, about: 'open connections' },
  failovers: { default: true, about: 'a new leader takes over the sessions; in traces only with this flag' },
} satisfies BoundOptions

/** A session's machine. Times are relative to now. */
interface PlainSession {
  readonly value: string
  readonly timeOut: number
  /** Negative if it has been overdue for some time. */
  readonly overdueIn: number
  readonly connection: number | null
}

export interface SessionState {
  /** The time since the last tick. */
  readonly phase: number
  readonly machines: readonly (PlainSession | null)[]
  /** How long each client has been silent. It stops with the clock. */
  readonly silent: readonly number[]
  readonly broken: readonly Broken[]
}

const agree = comparison('SESSION-10', 'agree')
const statements: readonly Statement[] = [
  ...sessionInvariants,
  ...sessionStepInvariants,
  // Last: a rule that is broken says more than that something differs.
  agree,
]

type Machine = PureMachine<SessionContext, SessionEvents>

/** The model within bounds, with the spec's machine or a variant's. */
export function session(
  bounds: Partial<BoundValues<typeof sessionBounds>> = {},
  variant?: Variant,
): Model<SessionState, SessionAction> {
  const { sessions, connections, failovers } = withDefaults(sessionBounds, bounds)
  const coverage = new Coverage()
  const machine = coveredMachine(sessionMachine, variant, coverage)
  const spec = specBeside(sessionMachine, variant)
  const all = Array.from({ length: sessions }, (_, at) => at)
  const none = all.map(() => null)

  const places = Array.from({ length: connections }, (_, at) => at + 1)
  /** Connections that no session is on. */
  const free = ({ machines }: SessionState): readonly number[] =>
    places.filter((connection) => !machines.some((each) => each?.connection === connection))

  function actionsOn(state: SessionState, at: number): readonly SessionAction[] {
    const known = state.machines[at]
    const [connection] = free(state)
    const handshakes = connection === undefined ? [] : asked.map((each) => ({ asked: each, connection }))
    if (known === null || known === undefined)
      return handshakes.map((each) => ({ kind: 'open', session: at, ...each }))
    if (known.value === 'ended') return []
    const renewals = handshakes.flatMap((each) =>
      [true, false].map((isRight) => ({ kind: 'renew' as const, session: at, isRight, ...each })),
    )
    const kinds = ['created', 'touch', 'disconnect', 'check expiry', 'close', 'ended'] as const
    const others = [
      ...kinds.map((kind) => ({ kind, session: at })),
      ...places.map((each) => ({ kind: 'learner silent' as const, session: at, connection: each })),
      ...(failovers ? timeOuts : []).map((timeOut) => ({
        kind: 'new leader' as const,
        session: at,
        timeOut,
      })),
    ]
    const context = machineContext(state, at)
    const now = epoch + state.phase
    const check = (time: number) =>
      machine.can(known.value, context, eventOf({ kind: 'check expiry', session: at }, time))
    if (known.overdueIn === latest(state.phase) && !check(now) && check(now + muchLater))
      throw new Error(
        `the clock of the model session stops ${ticksAfterDeadline} tick after a session is overdue, and this change waits longer`,
      )
    return [...(known.value === 'opening' ? [] : renewals), ...others].filter(
      (action) => machine.can(known.value, context, eventOf(action, now)) || ignored(state, action) !== null,
    )
  }

  /** An action's step by the machine, or by the spec beside it. */
  const stepBy = (step: Machine['step'] | null, state: SessionState, action: SessionStep) => {
    const { value } = state.machines[action.session]!
    const event = eventOf(action, epoch + state.phase)
    return step?.(value, machineContext(state, action.session), event) ?? null
  }
  /** The spec's step with what a client or the network does, for a machine that ignores it. */
  const ignored = (state: SessionState, action: SessionStep) =>
    outside.includes(action.kind) ? stepBy(spec, state, action) : null

  return {
    name: 'session',
    coverage,
    processes: [],
    initial: () => [{ phase: 0, machines: none, silent: all.map(() => 0), broken: [] }],
    actions(state) {
      if (state.broken.length > 0) return []
      const actions = all.flatMap((at) => actionsOn(state, at))
      const isAlive = state.machines.some((each) => each !== null && each.value !== 'ended')
      return isAlive ? [...actions, { kind: 'pass' }] : actions
    },
    next(state, action) {
      if (action.kind === 'pass') return passed(state)
      const at = action.session
      if (action.kind === 'open') {
        const { asked, connection } = action
        const input: SessionInput = { id: idOf(at), settings, asked, connection, now: epoch + state.phase }
        return judged(state, action, machine.initial(input), null, true)
      }
      const known = state.machines[at]!
      const taken = stepBy(machine.step, state, action)
      if (taken === null && ignored(state, action) === null)
        throw new Error(`no rule allows: ${formatAction(action)}`)
      const unchanged = { value: known.value, context: machineContext(state, at) }
      const isComparable = spec !== null && known.value in sessionMachine.states
      const expected = isComparable ? (stepBy(spec, state, action) ?? unchanged) : null
      const hears =
        action.kind === 'touch' ||
        action.kind === 'new leader' ||
        (action.kind === 'renew' && action.isRight && !isOver(known))
      return judged(state, action, taken ?? unchanged, expected, hears)
    },
    invariants: statements.map(brokenOf),
    mayEnd: ({ machines, broken }) =>
      broken.length > 0 || machines.every((each) => each !== null && each.value === 'ended'),
    goal: {
      rule: 'SESSION-33',
      name: 'every session can end',
      holds: ({ machines }) => machines.every((each) => each === null || each.value === 'ended'),
      // It must not take its client for that: one that hangs for ever, on an open connection, is what expiry is for.
      isFault: ({ kind }) =>
        ['open', 'learner silent', 'new leader'].includes(kind) || outside.includes(kind),
    },
    tell(state, action) {
      if (action.kind === 'pass' || action.kind === 'open')
        return { text: formatAction(action), rules: [action.kind === 'pass' ? 'SESSION-30' : 'SESSION-16'] }
      const step = stepBy(machine.step, state, action) ?? ignored(state, action)
      return { text: formatAction(action), rules: step?.transition.rules ?? [] }
    },
    view: ({ phase, machines }) => ({ phase, sessions: machines.map((each) => each ?? { value: 'none' }) }),
    show: ({ machines, silent }) =>
      Object.fromEntries(
        machines.map((each, at) => {
          if (each === null) return [`session ${at + 1}`, 'none']
          const place = each.connection === null ? 'on no connection' : `on connection ${each.connection}`
          const time = `overdue in ${each.overdueIn} of ${each.timeOut}, silent for ${silent[at]}`
          return [`session ${at + 1}`, `${each.value}, ${place}, ${time}`]
        }),
      ),
  }
}

/** What clients and the network do, whether a machine takes it or not. */
const outside: readonly SessionAction['kind'][] = ['renew', 'touch', 'disconnect', 'close']

const timeOuts = [settings.minSessionTimeout, settings.maxSessionTimeout]

/** Longer than any change waits. */
const muchLater = 1000 * settings.tickTime

/** The least value of `overdueIn`: the clock stops there. */
const latest = (phase: number): number => -(phase + ticksAfterDeadline * settings.tickTime)

/** The state after a step, with what is wrong with it. */
function judged(
  state: SessionState,
  action: Exclude<SessionAction, { kind: 'pass' }>,
  { value, context }: PureState<SessionContext>,
  expected: PureState<SessionContext> | null,
  hears: boolean,
): SessionState {
  const at = action.session
  const { timeOut, expiresAt, connection } = context
  const isEnding = isOver({ value })
  // When one that is about to end would have been overdue plays no part any more.
  const overdueIn = isEnding ? 0 : overdueAt(expiresAt, state.phase)
  const after: SessionState = {
    phase: state.phase,
    machines: state.machines.with(at, { value, timeOut, overdueIn, connection }),
    silent: hears || isEnding ? state.silent.with(at, 0) : state.silent,
    broken: [],
  }
  const [before, , heardBefore] = sessionsSeen(state)
  const seen = sessionsSeen(after)
  const now = epoch + state.phase
  const cause = action.kind === 'check expiry' || action.kind === 'learner silent' ? 'expiry' : 'other'
  const broken: Broken[] = []
  const [found, wanted] = [formatStep({ value, context }), expected && formatStep(expected)]
  if (wanted !== null && found !== wanted) broken.push({ ...agree, found: `${found}; by the spec ${wanted}` })
  const text = () => formatAction(action)
  broken.push(...violationsOf(sessionInvariants, text, ...seen))
  // SESSION-72: a new leader doesn't know that its predecessor had decided an end.
  const isEndLost = action.kind === 'new leader' && isOver(state.machines[at]!)
  if (!isEndLost)
    broken.push(...violationsOf(sessionStepInvariants, text, before, seen[0], now, cause, heardBefore))
  return { ...after, broken }
}

/** What clients and other servers notice of a session. */
function formatStep({ value, context }: PureState<SessionContext>): string {
  if (value === 'ended') return value
  const life = isClosing(value) ? 'closing' : 'open'
  return `${life} on connection ${context.connection}, overdue at ${context.expiresAt}, timeout ${context.timeOut}`
}

const overdueAt = (expiresAt: number, phase: number): number =>
  Math.max(latest(phase), expiresAt - epoch - phase)

/** Half a tick later. */
function passed(state: SessionState): SessionState {
  const phase = (state.phase + 1) % settings.tickTime
  const later = (overdueIn: number): number => Math.max(latest(phase), overdueIn - 1)
  return {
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

/** Whether a session's end is decided. When it would have been overdue plays no part any more. */
/** Variants can add states within `closing`. */
const isClosing = (value: string): boolean => value.split('.')[0] === 'closing'
const isOver = ({ value }: Pick<PlainSession, 'value'>): boolean => value === 'ended' || isClosing(value)

function machineContext({ machines, phase }: SessionState, at: number): SessionContext {
  const { timeOut, overdueIn, connection } = machines[at]!
  return { id: idOf(at), settings, timeOut, expiresAt: epoch + phase + overdueIn, connection }
}

/** What the spec's invariants see of a state: the machines' sessions, and when each was heard of. */
export function sessionsSeen(
  state: SessionState,
): [sessions: Sessions, SessionSettings, ReadonlyMap<bigint, number>] {
  const sessions = new Map<bigint, Session>()
  state.machines.forEach((machine, at) => {
    if (machine === null || machine.value === 'ended') return
    const { id, timeOut, expiresAt, connection } = machineContext(state, at)
    const closing = isClosing(machine.value)
    sessions.set(id, { id, timeOut, expiresAt, connection, owner: null, closing })
  })
  const heard = new Map(state.silent.map((each, at) => [idOf(at), epoch + state.phase - each]))
  return [sessions, settings, heard]
}
