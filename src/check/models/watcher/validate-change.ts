/** The checker's oracle for a znode's change: validates the notifications (`told`) against the watches before and after it. */
import type { Change } from '../../../../spec/tree/tree-types.js'
import { statement } from '../../../../spec/notation/invariant.js'
import {
  type Modes,
  noModes,
  noWatches,
  setIn,
  type Watches,
  withModes,
} from '../../../../spec/watcher/watch-tables.js'
import type { EffectOf } from '../../../../spec/watcher/watch-events.js'
import { firingInvariants } from '../../../../spec/watcher/watcher-invariants.js'
import { fire, type Fired } from '../../../../spec/watcher/watcher-model.js'
import { type StepViolation, violationsOf } from '../statements.js'
import type { AddedModes } from './added-modes.js'
import { paths } from './watcher-steps.js'

/** Watches by connection, then by path. */
type AllModes = readonly (readonly Modes[])[]

export const tablesOf = (watches: AllModes): Watches =>
  watches.reduce(
    (tables, own, connection) =>
      own.reduce((made, modes, path) => withModes(made, paths[path]!, connection, modes), tables),
    noWatches,
  )

/** Needed only for added modes. For the spec's modes, the comparison with the spec already finds a missing notification. */
export const stillNotifies = statement<[due: readonly Fired[], told: readonly Fired[]]>(
  'WATCHER-11',
  'a persistent watch notifies of every change',
  (due, told) =>
    due.every(({ connection, event }) =>
      told.some((each) => each.connection === connection && each.event.type === event.type),
    ),
)

/**
 * A user's variant of the spec may add watch modes to standard, persistent and recursive. The invariants know only these three,
 * so `added.inSpec` translates each added mode. One that holds two watches counts as its persistent or recursive one. `expected`
 * is the unchanged spec's transition function.
 */
export function changeOracle(added: AddedModes, expected: EffectOf) {
  const hasAdded = (watches: AllModes): boolean =>
    watches.flat().some((modes) => setIn(modes).some((watch) => added.has(...watch)))
  const inSpec = (watches: AllModes, convert = (modes: Modes) => added.inSpec(modes)): Watches =>
    tablesOf(watches.map((own) => own.map(convert)))

  /** The persistent and recursive watches that are in added modes. */
  function persistentInAdded(modes: Modes): Modes {
    const watches = setIn(added.inSpec(modes)).filter(
      ([table, mode]) => mode !== 'standard' && added.has(table, modes[table]!),
    )
    return { ...noModes, ...Object.fromEntries(watches) }
  }

  return (
    describeStep: () => string,
    before: AllModes,
    change: Change,
    after: AllModes,
    told: readonly Fired[],
  ): readonly StepViolation[] => {
    if (!hasAdded(before) && !hasAdded(after))
      return violationsOf(firingInvariants, describeStep, tablesOf(before), change, tablesOf(after), told)
    const due = fire(inSpec(before, persistentInAdded), change, expected).notifications
    const [specBefore, specAfter] = [inSpec(before), inSpec(after)]
    return [
      ...firingInvariants.flatMap((invariant) => {
        // A recursive watch gets no child events, but a standard one beside it may. So this rule sees the standard watch.
        const had =
          invariant.rule === 'WATCHER-34'
            ? inSpec(before, (modes) => added.inSpec(modes, 'standard'))
            : specBefore
        return violationsOf([invariant], describeStep, had, change, specAfter, told)
      }),
      ...violationsOf([stillNotifies], describeStep, due, told),
    ]
  }
}
