/**
 * One server's election state as the model checker stores it ("local"), and the step on it. It leaves out two fields of the
 * machine's context: `server` follows from the configuration, and `outbox` is empty between steps.
 */
import { otherFields } from '../notation/added-fields.js'
import type { StepElection } from './step-election.js'
import {
  type ElectionContext,
  type ElectionEvent,
  nothingKnown,
  type Notification,
  type Send,
  type Server,
} from './election-types.js'

/** `value` is the machine's state, such as `looking.settling`. */
export type ElectionLocal = Omit<ElectionContext, 'server' | 'outbox'> & { readonly value: string }

/** A step of one server. */
export interface LocalStep {
  readonly local: ElectionLocal
  readonly sends: readonly Send[]
  readonly rules: readonly string[]
}

/** A server that has not started. */
export const stoppedLocal: ElectionLocal = { value: 'stopped', ...nothingKnown }

/** A server's initial state. A variant (a user's change of the protocol) may add variables to it. */
export function firstLocal(step: StepElection, server: Server): ElectionLocal {
  if (step.first === undefined) return stoppedLocal
  const { value, context } = step.first(server)
  if (value !== 'stopped' || context.outbox.length > 0)
    throw new Error(
      'machine election: a server begins in stopped, and sends nothing; change the transition on START instead',
    )
  return localOf(value, context)
}

/** A server's step by its machine; null if no transition accepts the event. */
export function stepLocal(
  step: StepElection,
  server: Server,
  local: ElectionLocal,
  event: ElectionEvent,
): LocalStep | null {
  const { value, ...known } = local
  const taken = step({ value, context: { ...known, server, outbox: [] } }, event)
  if (taken === null) return null
  return { local: localOf(taken.value, taken.context), sends: taken.sends, rules: taken.rules }
}

const timeouts: readonly ElectionEvent[] = [{ type: 'SETTLE' }, { type: 'RESEND' }]

/** A timeout can fire wherever the machine handles it. */
export function timeoutsOf(
  step: StepElection,
  server: Server,
  local: ElectionLocal,
): readonly ElectionEvent[] {
  const { value, ...known } = local
  const state = { value, context: { ...known, server, outbox: [] } }
  return timeouts.filter((event) => step.can?.(state, event) ?? step(state, event) !== null)
}

/** @deprecated Use {@link timeoutsOf}, which knows the states of a variant too. */
export function ownEvents({ value }: ElectionLocal): readonly ElectionEvent[] {
  if (value === 'looking.settling') return [{ type: 'SETTLE' }]
  return value === 'looking.collecting' ? [{ type: 'RESEND' }] : []
}

export const isLooking = ({ value }: { readonly value: string }): boolean => value.startsWith('looking')

/** A channel with one more notification: in a full channel, it replaces the newest (ELECTION-75). */
export function queued(
  channel: readonly Notification[],
  newest: Notification,
  capacity: number,
): readonly Notification[] {
  return [...channel.slice(0, capacity - 1), newest]
}

/** The number of fields in the machine's context: the stored ones, `server` and `outbox`. Any more come from a variant. */
const variables = Object.keys(nothingKnown).length + 2

/** Drops `server` and `outbox` from a context. Counting the fields is a fast test for those that a variant has added. */
function localOf(value: string, context: ElectionContext): ElectionLocal {
  const { round, own, vote, last, received, established, supporters } = context
  const local = { value, round, own, vote, last, received, established, supporters }
  if (Object.keys(context).length === variables) return local
  return { ...otherFields(context, [...Object.keys(local), 'server', 'outbox']), ...local }
}
