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
import { type Broken, violationsOf } from '../statements.js'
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

/** In the spec's modes, the comparison with the spec finds a missing notification. */
export const stillNotifies = statement<[due: readonly Fired[], told: readonly Fired[]]>(
  'WATCHER-11',
  'a persistent watch notifies of every change',
  (due, told) =>
    due.every(({ connection, event }) =>
      told.some((each) => each.connection === connection && each.event.type === event.type),
    ),
)

/** @param expected the spec's effect */
export function changeOracle(added: AddedModes, expected: EffectOf) {
  const hasAdded = (watches: AllModes): boolean =>
    watches.flat().some((modes) => setIn(modes).some((watch) => added.has(...watch)))
  const seen = (watches: AllModes, convert = (modes: Modes) => added.inSpec(modes)): Watches =>
    tablesOf(watches.map((own) => own.map(convert)))

  /** The persistent and recursive watches that are in added modes. */
  function lastingInAdded(modes: Modes): Modes {
    const watches = setIn(added.inSpec(modes)).filter(
      ([table, mode]) => mode !== 'standard' && added.has(table, modes[table]!),
    )
    return { ...noModes, ...Object.fromEntries(watches) }
  }

  return (
    found: () => string,
    before: AllModes,
    change: Change,
    after: AllModes,
    told: readonly Fired[],
  ): readonly Broken[] => {
    if (!hasAdded(before) && !hasAdded(after))
      return violationsOf(firingInvariants, found, tablesOf(before), change, tablesOf(after), told)
    const due = fire(seen(before, lastingInAdded), change, expected).notifications
    const [lasting, left] = [seen(before), seen(after)]
    return [
      ...firingInvariants.flatMap((invariant) => {
        // A standard watch beside a recursive one may hear that children changed.
        const had =
          invariant.rule === 'WATCHER-34' ? seen(before, (modes) => added.inSpec(modes, 'standard')) : lasting
        return violationsOf([invariant], found, had, change, left, told)
      }),
      ...violationsOf([stillNotifies], found, due, told),
    ]
  }
}
