/** A session's state in the checker's model `session`, and invariants on its side effects, such as the deletion of ephemeral znodes. */
import { type Invariant, statement } from '../../../../spec/notation/invariant.js'
import { specStateOf } from './session-differences.js'

/** A session's machine, and what its actions have caused. Times are relative to now. */
export interface PlainSession {
  readonly value: string
  readonly timeOut: number
  /** Negative if it has been overdue for some time. */
  readonly overdueIn: number
  readonly connection: number | null
  /** A closeSession transaction is ordered, and has not taken effect. Only this causes ENDED. */
  readonly isOrdered: boolean
  /** Its ephemeral znodes were deleted after its end was decided. */
  readonly isEmptied: boolean
}

type Place = Pick<PlainSession, 'value' | 'connection'>

/** Whether a session is in a state of the spec, or in one that a variant adds within it. */
export const isIn = (state: string, { value, connection }: Place): boolean =>
  specStateOf(value, connection) === state

/** Whether a session's end is decided. */
export const isOver = (session: Place): boolean => isIn('closing', session) || isIn('ended', session)

type EffectInvariant = Invariant<[before: PlainSession, actions: readonly string[], after: PlainSession]>

const hasMoved = (before: Place, { connection }: Place): boolean =>
  connection !== null && connection !== before.connection

export const effectInvariants: readonly EffectInvariant[] = [
  statement(
    'SESSION-81',
    'a session that has ended stays ended',
    (before, _actions, after) => !isIn('ended', before) || isIn('ended', after),
  ),
  statement(
    'SESSION-32',
    'closeSession is ordered only for a session whose end is decided',
    (_before, _actions, after) => !after.isOrdered || isOver(after),
  ),
  statement(
    'SERVICE-59',
    'a session that has ended leaves no ephemeral znodes',
    (_before, _actions, after) => !isIn('ended', after) || after.isEmptied,
  ),
  statement(
    'SESSION-18',
    'a client whose session moves to its connection is answered',
    (before, actions, after) => !hasMoved(before, after) || actions.includes('welcome'),
  ),
  statement(
    'SESSION-80',
    'a session that moves leaves no connection behind',
    (before, actions, after) =>
      !hasMoved(before, after) || before.connection === null || actions.includes('closeEarlierConnection'),
  ),
]
