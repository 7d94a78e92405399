/** Differential check of a user's variant of the machine `session`: compares a step's observable state and effects with the spec's. */
import {
  type SessionContext,
  type SessionEvents,
  type SessionInput,
  sessionMachine,
} from '../../../../spec/session/session-machine.js'
import {
  compilePure,
  firstContext,
  type PureState,
  type PureStep,
} from '../../../core/machine/compile-pure.js'
import type { Difference } from '../../coverage/excused.js'
import { transitionsOf } from '../../coverage/transitions-of.js'
import { type StepViolation, comparison, differs } from '../statements.js'

type State = PureState<SessionContext>
/** A step; null if the machine ignores the event. */
type Step = PureStep<SessionContext> | null

export const agree = comparison('SESSION-10', 'agree')
export const openAlike = comparison('SESSION-16', 'open a session alike')

const spec = compilePure(sessionMachine)
const transitions = transitionsOf(sessionMachine)

/** The actions that stand for effects on other subsystems. */
const effects = [
  'welcome',
  'refuse',
  'closeEarlierConnection',
  'orderCloseSession',
  'deleteEphemerals',
  'closeConnection',
]

/** Maps a variant's state to the spec's top-level state. An added one counts as an open session. */
export function specStateOf(value: string, connection: number | null): string {
  const outer = value.split('.')[0]!
  if (spec.values.includes(outer)) return outer
  return connection === null ? 'detached' : 'attached'
}

export const stepBySpec = ({ value, context }: State, event: SessionEvents): Step =>
  spec.step(specStateOf(value, context.connection), context, event)

/** @param taken the variant's step */
export function sessionDifferences(
  before: State,
  event: SessionEvents,
  taken: Step,
  example: () => string,
): readonly StepViolation[] {
  const [found, expected] = [noticed(before, taken), noticed(before, stepBySpec(before, event))]
  const difference = compare(found, expected, () => `${example()}, when ${before.value}`)
  return difference === null ? [] : [differs(agree, difference, changedRules(event, found, expected))]
}

/** @param first the variant's first state for the handshake */
export function openingDifferences(
  input: SessionInput,
  first: State,
  example: () => string,
): readonly StepViolation[] {
  const expected = noticed(spec.initial(firstContext(sessionMachine, input)), null)
  const difference = compare(noticed(first, null), expected, example)
  return difference === null
    ? []
    : [differs(openAlike, difference, ['SESSION-16', 'SESSION-30', 'SESSION-82'])]
}

/** `life` is `open`, `closing` or `ended`. */
interface ObservableOutcome {
  readonly life: string
  readonly effects: readonly string[]
  readonly variables: Readonly<Record<string, number | null>>
  readonly rules: readonly string[]
}

function noticed(before: State, step: Step): ObservableOutcome {
  const { value, context } = step ?? before
  const { connection, timeOut: timeout, expiresAt: deadline } = context
  const state = specStateOf(value, connection)
  return {
    life: state === 'closing' || state === 'ended' ? state : 'open',
    effects: step?.transition.actions.filter((name) => effects.includes(name)) ?? [],
    variables: state === 'ended' ? {} : { connection, timeout, deadline },
    rules: step?.transition.rules ?? [],
  }
}

function compare(
  found: ObservableOutcome,
  expected: ObservableOutcome,
  example: () => string,
): Difference | null {
  const format = ({ life, effects: done }: ObservableOutcome) =>
    done.length === 0 ? life : `${life} after ${done.join(', ')}`
  const changed = Object.keys(found.variables).filter(
    (name) => name in expected.variables && found.variables[name] !== expected.variables[name],
  )
  if (changed.length === 0 && format(found) === format(expected)) return null
  const others = changed.length === 0 ? '' : ` with another ${changed.join(' and ')}`
  const values = changed.map(
    (name) => `; ${name} ${found.variables[name] ?? 'none'}, not ${expected.variables[name] ?? 'none'}`,
  )
  return {
    variant: { outcome: format(found) + others, rules: found.rules },
    spec: { outcome: format(expected), rules: expected.rules },
    example: example() + values.join(''),
  }
}

/**
 * The rules that a variant may declare as replaced to excuse a difference: that of the spec's transition, and that of its own if
 * it refuses or the rule is new for the event. Its own doesn't always count, because the rule of a renewal
 * would excuse a renewal with a wrong password.
 */
function changedRules(
  { type }: SessionEvents,
  found: ObservableOutcome,
  expected: ObservableOutcome,
): readonly string[] {
  const ofEvent = transitions.filter(({ event }) => event === type).flatMap(({ rules }) => rules)
  if (expected.rules.length === 0) return [...found.rules, ...ofEvent]
  if (found.effects.includes('refuse')) return [...found.rules, ...expected.rules]
  const rules = [...expected.rules, ...found.rules.filter((rule) => !ofEvent.includes(rule))]
  // SESSION-26 chooses the timeout of a touch.
  const isOtherTimeout = type === 'TOUCH' && found.variables['timeout'] !== expected.variables['timeout']
  return isOtherTimeout ? [...rules, 'SESSION-26'] : rules
}
