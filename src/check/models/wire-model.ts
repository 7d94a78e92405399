/** The model of `zoospec check --model wire`: one client connection, with the invariants of spec/wire and a count of the replies due. */
import { otherFields } from '../../../spec/notation/added-fields.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { wireInvariants } from '../../../spec/wire/wire-invariants.js'
import { wireMachine, type WireContext, type WireEvents } from '../../../spec/wire/wire-machine.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import { type BoundOptions, type BoundValues, withDefaults } from '../model/model-options.js'
import type { Model } from '../model/model.js'
import { specBeside } from './ignored-events.js'
import {
  brokenOf,
  comparison,
  differs,
  statement,
  type StepViolation,
  type Statement,
  violationsOf,
} from './statements.js'
import { isWithin } from '../../../spec/notation/is-within.js'

export const wireBounds = {
  outstanding: { default: 5, min: 1, about: 'requests waiting for a reply' },
} satisfies BoundOptions

interface WireState {
  readonly value: string
  readonly answered: boolean
  readonly outstanding: number
  /** The replies due, counted from the actions `take` and `reply`. It checks the machine's own count, `outstanding`. */
  readonly owed: number
  /** The client has asked to close its session. */
  readonly isLeaving: boolean
  readonly broken: readonly StepViolation[]
}

const sessions = [
  'unreadable',
  'not served',
  'client ahead',
  'new',
  'to be asked for',
  'renewed',
  'refused',
] as const
const frames = [
  'no header',
  'unknown type',
  'unreadable auth',
  'failed auth',
  'auth',
  'unproved',
  'close',
  'other',
] as const
const events: readonly WireEvents[] = [
  ...(['BAD_LENGTH', 'WORD', 'ESTABLISHED', 'REPLY', 'SESSION_CLOSED', 'NOTIFY'] as const).map((type) => ({
    type,
  })),
  ...(['END', 'IDLE', 'SENT', 'LOST'] as const).map((type) => ({ type })),
  ...[true, false].map((alive) => ({ type: 'REVALIDATED' as const, alive })),
  ...sessions.map((session) => ({ type: 'HANDSHAKE' as const, session })),
  ...frames.map((frame) => ({ type: 'REQUEST' as const, frame })),
]

/** The machine's actions that send something to the client. `answers` are those that answer the handshake. */
const sends: ReadonlySet<string> = new Set([
  'welcome',
  'refuse',
  'answerWord',
  'reply',
  'notify',
  'replyAuth',
  'replyAuthFailed',
  'replyUnimplemented',
  'replyUnproved',
])
const answers: ReadonlySet<string> = new Set(['welcome', 'refuse', 'answerWord'])

const early = statement('WIRE-90', 'nothing is sent before the handshake is answered, nor when closing')
const once = statement('WIRE-90', 'the handshake is answered once')
const counted = statement('WIRE-91', 'what is outstanding is what the client waits for')
const notLost = statement('WIRE-91', 'no reply is owed when all that was due is sent')
const alike = comparison('WIRE-30', 'take the same events')
const leaving = statement('WIRE-70', 'nothing is taken behind closeSession')
/** Handshakes whose only answer is the end of the connection. */
const unanswered: Readonly<Record<string, Statement>> = {
  unreadable: statement('WIRE-23', 'a handshake that cannot be read is not answered'),
  'not served': statement('SESSION-48', 'a client that is not served is not answered'),
  'client ahead': statement('SESSION-47', 'a client that has seen more than the server has is not answered'),
}
const statements: readonly Statement[] = [
  ...Object.values(unanswered),
  ...wireInvariants,
  early,
  once,
  counted,
  notLost,
  leaving,
  alike,
]

/** A variant that ignores one of these can't close in order. The goal reports that, so `ignored` needn't. */
const progress: readonly WireEvents['type'][] = [
  ...(['HANDSHAKE', 'ESTABLISHED', 'REVALIDATED', 'SESSION_CLOSED', 'SENT'] as const),
]

/** The model within bounds, with the spec's machine or a variant's. */
export function wire(
  bounds: Partial<BoundValues<typeof wireBounds>> = {},
  variant?: Variant,
): Model<WireState, WireEvents> {
  const { outstanding: max } = withDefaults(wireBounds, bounds)
  const coverage = new Coverage()
  const machine = coveredMachine(wireMachine, variant, coverage)
  const spec = specBeside(wireMachine, variant)
  const contextOf = (state: WireState): WireContext => ({
    ...otherFields(state, ['value', 'owed', 'isLeaving', 'broken']),
    answered: state.answered,
    outstanding: state.outstanding,
  })
  const start = machine.initial()
  /** The spec's step on an event. If a variant has none there, that is reported as a difference. */
  const ignored = (state: WireState, event: WireEvents) =>
    spec === null || progress.includes(event.type) ? null : spec(state.value, contextOf(state), event)

  return {
    name: 'wire',
    coverage,
    processes: [],
    initial: () => [{ value: start.value, ...start.context, owed: 0, isLeaving: false, broken: [] }],
    actions(state) {
      if (state.broken.length > 0) return []
      const can = (event: WireEvents) => machine.can(state.value, contextOf(state), event)
      // Filter by the bound before `can`, so that a difference beyond the bound doesn't count as exercised.
      const within = events.filter(({ type }) => type !== 'REQUEST' || state.outstanding < max)
      const taken = within.filter(can)
      // A state that takes nothing is a deadlock.
      if (taken.length === 0 && !events.some(can)) return []
      return [...taken, ...within.filter((event) => !taken.includes(event) && ignored(state, event) !== null)]
    },
    next(state, event) {
      const step = machine.step(state.value, contextOf(state), event)
      if (step === null) {
        const expected = ignored(state, event)
        if (expected === null) throw new Error(`no rule allows ${formatEvent(event)}`)
        const difference = {
          variant: { outcome: 'ignored', rules: [] },
          spec: { outcome: 'taken', rules: expected.transition.rules },
          example: `${formatEvent(event)} when ${state.value}`,
        }
        return { ...state, broken: [differs(alike, difference)] }
      }
      const { value, context, transition } = step
      const { actions } = transition
      const count = (name: string) => actions.filter((each) => each === name).length
      const owed = state.owed + count('take') - count('reply')
      const isOver = value === 'closed' || actions.includes('dropOutstanding')
      const after = { value, ...context, owed: isOver ? 0 : owed, isLeaving: isLeaving(state, event) }
      const said = event.type === 'HANDSHAKE' && value !== 'closed' ? unanswered[event.session] : undefined
      const violations = validated(state, actions, { ...after, broken: [] })
      return {
        ...after,
        broken: said === undefined ? violations : [...violations, { ...said, found: `it is ${value}` }],
      }
    },
    invariants: statements.map(brokenOf),
    mayEnd: ({ value, broken }) => value === 'closed' || broken.length > 0,
    goal: {
      rule: 'WIRE-71',
      name: 'a connection can end in order',
      holds: ({ value }) => value === 'closed',
      isFault,
    },
    tell: (before, event) => ({
      text: formatEvent(event),
      rules:
        (machine.step(before.value, contextOf(before), event) ?? ignored(before, event))?.transition.rules ??
        [],
    }),
    show: ({ value, answered, outstanding, owed }) => ({
      connection: value,
      handshake: answered ? 'answered' : 'not answered',
      outstanding: String(outstanding),
      owed: String(owed),
    }),
  }
}

/** A connection must be able to end without a loss, and without input that the server answers by closing it. */
function isFault(event: WireEvents): boolean {
  if (event.type === 'HANDSHAKE') return event.session in unanswered
  if (event.type === 'REQUEST') return !['auth', 'close', 'other'].includes(event.frame)
  return ['LOST', 'END', 'IDLE', 'BAD_LENGTH', 'WORD'].includes(event.type)
}

const isLeaving = (state: WireState, event: WireEvents): boolean =>
  state.isLeaving || (event.type === 'REQUEST' && event.frame === 'close')

function validated(
  before: WireState,
  actions: readonly string[],
  after: WireState,
): readonly StepViolation[] {
  const violations = violationsOf(
    wireInvariants,
    () => `${after.value} with ${after.outstanding}`,
    after.value,
    after,
  )
  const sent = actions.filter((name) => sends.has(name))
  const isAnswer = sent.every((name) => answers.has(name))
  if (sent.length > 0 && !before.answered && !isAnswer)
    violations.push({ ...early, found: `${sent.join()} before the handshake was answered` })
  if (sent.length > 0 && (isWithin(before.value, 'closing') || before.value === 'closed'))
    violations.push({ ...early, found: `${sent.join()} when ${before.value}` })
  if (before.answered && sent.some((name) => answers.has(name)))
    violations.push({ ...once, found: sent.join() })
  if (after.outstanding !== after.owed && after.value !== 'closed')
    violations.push({ ...counted, found: `${after.outstanding} outstanding, ${after.owed} owed` })
  if (isWithin(after.value, 'closing') && after.owed > 0)
    violations.push({ ...notLost, found: `${after.owed} replies` })
  if (before.isLeaving && actions.includes('take'))
    violations.push({ ...leaving, found: `taken when ${before.value}` })
  return violations
}

function formatEvent(event: WireEvents): string {
  if (event.type === 'HANDSHAKE') return `HANDSHAKE: ${event.session}`
  return event.type === 'REQUEST' ? `REQUEST: ${event.frame}` : event.type
}
