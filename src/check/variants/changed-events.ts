/** Finds the events whose handling a variant (a user's change of the spec) alters. A model that never causes them can't test it. */
import type { AnyStateMachine } from 'xstate'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { leaderMachine } from '../../../spec/broadcast/leader-machine.js'
import { varied, type Variant } from '../../../spec/variants/variant.js'
import { isSameValue } from '../../core/machine/same-value.js'
import { statesOf, transitionsApart, transitionsOf } from '../coverage/transitions-of.js'
import type { ModelOption } from '../model/model-options.js'

/** Whether a model never brings about any event whose handling the variant changes. */
export function neverTests({ never = [] }: ModelOption, variant: Variant): boolean {
  if (never.length === 0) return false
  const events = changedEvents(variant)
  return events !== null && events.every((event) => never.includes(event))
}

/**
 * The events of the changed transitions. Null if there are none, or if more than transitions of leader and follower has changed.
 */
export function changedEvents(variant: Variant): readonly string[] | null {
  const { machines, quorums, invariants = [], goals = [] } = variant
  const own = [followerMachine, leaderMachine] as readonly AnyStateMachine[]
  const isOther = Object.keys(machines).some((id) => !own.some((machine) => machine.id === id))
  if (isOther || quorums !== undefined || invariants.length + goals.length > 0) return null
  if (own.some((machine) => !isSameValue(statesOf(machine), statesOf(varied(machine, variant))))) return null
  const events = new Set(own.flatMap((machine) => eventsApart(machine, varied(machine, variant))))
  return events.size === 0 ? null : [...events]
}

/** Events of transitions that only one of two machines has. */
export const eventsApart = (one: AnyStateMachine, other: AnyStateMachine): readonly string[] =>
  transitionsApart(one, other).map(({ event }) => event)

/** A comparable text of a machine's timeout transitions (GIVE_UP): source, guard and target, without their actions. */
const timeoutsOf = (machine: AnyStateMachine): string =>
  JSON.stringify(
    transitionsOf(machine)
      .filter(({ event }) => event === 'GIVE_UP')
      .map(({ source, guard, does: [target] }) => [source, guard, target]),
  )

const changesTimeouts = (variant: Variant): boolean =>
  [followerMachine, leaderMachine].some(
    (machine) => timeoutsOf(machine) !== timeoutsOf(varied<AnyStateMachine>(machine, variant)),
  )

/**
 * Chooses the faults for a variant that changes when servers give up a silent peer: without silence, no run shows it.
 * Default bounds that differ for this variant: a silent server in place of a crash.
 */
export const faultsFor = (variant: Variant | undefined, { bounds }: ModelOption): Record<string, number> =>
  variant !== undefined && 'silences' in bounds && changesTimeouts(variant) ? { silences: 1, crashes: 0 } : {}
