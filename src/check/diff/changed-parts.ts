/** Marks the states and transitions that differ between two versions of a state machine, for the diagrams of `zoospec diff` and reports. */
import type { ChartTransition } from '../../diagram/chart.js'
import { isCallOf, namesOf } from './compare-functions.js'
import type { MachineDiff, StateDiff } from './compare-machines.js'

export interface MarkedTransition {
  readonly kind: StateDiff['kind']
  readonly transition: ChartTransition
}

/** Whether a replaced function has one of the names. */
export const callsReplaced = ({ functions }: MachineDiff, names: readonly string[]): boolean =>
  names.some((named) => functions.some(({ name }) => isCallOf(named, name)))

/** Every transition of both versions. One with a new target counts as removed and added. */
export const markTransitions = (machine: MachineDiff): readonly MarkedTransition[] =>
  machine.states
    .flatMap(({ transitions }) => transitions)
    .flatMap((diff): MarkedTransition[] => {
      if (diff.kind !== 'changed')
        return diff.kind === 'same' && callsReplaced(machine, namesOf(diff.transition))
          ? [{ ...diff, kind: 'changed' }]
          : [diff]
      if (diff.before.target === diff.after.target) return [{ kind: 'changed', transition: diff.after }]
      return [
        { kind: 'removed', transition: diff.before },
        { kind: 'added', transition: diff.after },
      ]
    })

/** The states that differ themselves, by path. */
export const changedStates = (machine: MachineDiff): ReadonlyMap<string, StateDiff['kind']> =>
  new Map(
    machine.states.flatMap(({ path, kind, after }): [string, StateDiff['kind']][] => {
      if (kind !== 'same') return [[path, kind]]
      return callsReplaced(machine, [...after!.entry, ...after!.exit]) ? [[path, 'changed']] : []
    }),
  )
