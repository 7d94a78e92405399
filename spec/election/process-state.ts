/**
 * This file defines one server's election state in the form that the model checker stores ("local"), and applies events to
 * it. That form leaves out two fields of the machine's context, because `server` follows from the configuration, and `outbox`
 * is empty between events.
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

/**
 * One server's election state as the model checker stores it. `value` is the state of its election machine, such as
 * `looking.settling`.
 */
export type ElectionLocal = Omit<ElectionContext, 'server' | 'outbox'> & { readonly value: string }

/** The result of applying one event to a server. */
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

/**
 * Applies one event to a server's stored state by running its election machine. Returns the new state, the notifications to
 * send and the rules that applied, or null if the machine has no transition for the event.
 */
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

/** Returns the timeouts that can fire in a server's current state, which are those for which the machine has a transition. */
export function timeoutsOf(
  step: StepElection,
  server: Server,
  local: ElectionLocal,
): readonly ElectionEvent[] {
  const { value, ...known } = local
  const state = { value, context: { ...known, server, outbox: [] } }
  return timeouts.filter((event) => step.can?.(state, event) ?? step(state, event) !== null)
}

export const isLooking = ({ value }: { readonly value: string }): boolean => value.startsWith('looking')

/** Appends a notification to a channel. If the channel is full, the notification replaces the newest one in it (ELECTION-75). */
export function queued(
  channel: readonly Notification[],
  newest: Notification,
  capacity: number,
): readonly Notification[] {
  return [...channel.slice(0, capacity - 1), newest]
}

/**
 * The number of fields in an `ElectionContext`, which are those of `nothingKnown` plus `server` and `outbox`. If a context
 * has more fields, a variant has added them.
 */
const variables = Object.keys(nothingKnown).length + 2

/** Removes `server` and `outbox` from a context. Counting the fields is a fast way to see whether a variant has added any. */
function localOf(value: string, context: ElectionContext): ElectionLocal {
  const { round, own, vote, last, received, established, supporters } = context
  const local = { value, round, own, vote, last, received, established, supporters }
  if (Object.keys(context).length === variables) return local
  return { ...otherFields(context, [...Object.keys(local), 'server', 'outbox']), ...local }
}
