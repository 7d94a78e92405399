/** Judges a change by the watches that clients have set and the notifications that they get. */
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
import { type Held, heldBy, isAdded } from './added-modes.js'
import { paths } from './watcher-steps.js'

/** Watches by connection, then by path. */
type AllModes = readonly (readonly Modes[])[]
type Mode = Modes['data']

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

const lastingFirst = ({ lasting, hasStandard }: Held): Mode => lasting ?? (hasStandard ? 'standard' : 'none')
const standardFirst = ({ lasting, hasStandard }: Held): Mode =>
  hasStandard ? 'standard' : (lasting ?? 'none')

/** @param effect that of the machine, whose modes may be a variant's own @param expected the spec's */
export function changeJudge(effect: EffectOf, expected: EffectOf) {
  const held = heldBy(effect)

  /** The tables in the spec's modes, which have room for one watch of a client. */
  function seen(watches: AllModes, choose: (held: Held, mode: Mode) => Mode): Watches {
    const inSpec = (modes: Modes): Modes => {
      const chosen = { ...noModes }
      for (const [table, mode] of setIn(modes)) {
        const own = held(table, mode)
        chosen[table] = own === undefined ? mode : choose(own, mode)
      }
      return chosen
    }
    return tablesOf(watches.map((own) => own.map(inSpec)))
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
    const added = seen(before, ({ lasting }, mode) => (isAdded(mode) ? (lasting ?? 'none') : 'none'))
    const [lasting, left] = [seen(before, lastingFirst), seen(after, lastingFirst)]
    return [
      ...firingInvariants.flatMap((invariant) => {
        // A standard watch beside a recursive one may hear that children changed.
        const had = invariant.rule === 'WATCHER-34' ? seen(before, standardFirst) : lasting
        return violationsOf([invariant], found, had, change, left, told)
      }),
      ...violationsOf([stillNotifies], found, fire(added, change, expected).notifications, told),
    ]
  }
}

const hasAdded = (watches: AllModes): boolean =>
  watches.some((own) => own.some((modes) => setIn(modes).some(([, mode]) => isAdded(mode))))
