/** Differential check of a user's variant of the watch machines: compares a step's watch tables and notifications with the spec's. */
import type { AnyStateMachine } from 'xstate'
import { AddWatchMode, EventType, WatcherType } from '../../../../spec/vocabulary/index.js'
import type { Effect, WatcherEvents } from '../../../../spec/watcher/watch-events.js'
import { type Modes, setIn, type TableName, tableNames } from '../../../../spec/watcher/watch-tables.js'
import { rulesOf, type Transition } from '../../../core/machine/structure.js'
import { transitionsOf } from '../../coverage/transitions-of.js'
import { formatCode, formatError } from '../format-codes.js'
import { type StepViolation, comparison, differs, type Statement } from '../statements.js'
import type { AddedModes } from './added-modes.js'

export const sameWatches = comparison('WATCHER-12', 'keep the same watches')
export const sameTold = comparison('WATCHER-35', 'tell the same')

/** A step's result, with its transitions: the watch in each table (`modes`), and the notifications (`tells`). */
export interface TakenEffect extends Effect {
  readonly taken: readonly Transition[]
}

export interface ComparedStep {
  readonly before: Modes
  readonly event: WatcherEvents
  readonly found: TakenEffect
  /** The spec's effect on the watches that `before` stands for. */
  readonly expected: TakenEffect
}

/**
 * One violation for each table that differs, and one if the notifications do. Each cites the rules that decided the step. `spec`
 * is the unchanged machine, and `added` maps the variant's new watch modes to the spec's.
 */
export function watchDifferences(
  spec: AnyStateMachine,
  added: AddedModes,
  step: ComparedStep,
): readonly StepViolation[] {
  const { before, event, found, expected } = step
  const differsIn = (
    tables: readonly TableName[],
    same: Statement,
    format: (effect: Effect) => string,
  ): StepViolation => {
    const [own, usual] = [rulesIn(tables, found), rulesIn(tables, expected)]
    // Without READ permission, a separate rule decides: one for a change (which has `at`), and one for setWatches.
    const ofRead = isUnreadable(event) ? ['at' in event ? 'WATCHER-39' : 'WATCHER-67'] : []
    const decided = [...ofRead, ...(usual.length > 0 ? usual : rulesOfEvent(spec, tables, event))]
    const difference = {
      variant: { outcome: format(found), rules: own },
      spec: { outcome: format(expected), rules: decided },
      example: formatStep(before, event),
    }
    return differs(same, difference, [
      ...decided,
      ...own,
      ...tables.flatMap((table) => widerRules(table, added, step)),
    ])
  }
  const kept = added.inSpec(found.modes)
  const inTables = tableNames
    .filter((table) => modeIn(kept, table) !== modeIn(expected.modes, table))
    .map((table) => differsIn([table], sameWatches, ({ modes }) => `${table}.${modeIn(modes, table)}`))
  if (formatTells(found) === formatTells(expected)) return inTables
  const telling = [...found.taken, ...expected.taken].filter(({ actions }) => actions.length > 0)
  const tables = tableNames.filter((table) => telling.some((each) => concerns([table], each)))
  return [...inTables, differsIn(tables.length > 0 ? tables : tableNames, sameTold, formatTells)]
}

export const isUnreadable = (event: WatcherEvents): boolean => 'isReadable' in event && !event.isReadable

export const formatStep = (before: Modes, event: WatcherEvents): string =>
  `${formatEvent(event)}${isUnreadable(event) ? ' without READ' : ''}, with ${formatWatches(before)}`

export const formatEffect = (effect: Effect): string =>
  `${formatWatches(effect.modes)}, ${formatTells(effect)}`

const modeIn = (modes: Modes, table: TableName): string => modes[table] ?? 'none'

/** Whether a transition affects one of the tables. Each table is a region `watching.TABLE`; other transitions affect all. */
const concerns = (tables: readonly string[], { source: { path } }: Transition): boolean =>
  path[0] !== 'watching' || path.length < 2 || tables.includes(path[1]!)

const rulesIn = (tables: readonly TableName[], { taken }: TakenEffect): readonly string[] => [
  ...new Set(taken.filter((each) => concerns(tables, each)).flatMap(({ meta }) => rulesOf(meta))),
]

/** The rules to cite if the spec ignores an event: those of its first transition on that event, preferably in these tables. */
function rulesOfEvent(
  spec: AnyStateMachine,
  tables: readonly TableName[],
  { type }: WatcherEvents,
): readonly string[] {
  const all = transitionsOf(spec).filter(({ event }) => event === type)
  return (all.find(({ definition }) => concerns(tables, definition)) ?? all[0]!).rules
}

/** Rules that no transition of the step names, and that describe it too. */
function widerRules(
  table: TableName,
  added: AddedModes,
  { before, event, expected }: ComparedStep,
): readonly string[] {
  if (event.type === 'CONNECTION_LOST') return ['WATCHER-81']
  // In Apache 3.8, two watches compete for one place in a table.
  const [old, next] = [modeIn(added.inSpec(before), table), modeIn(expected.modes, table)]
  const isReplaced = old !== next && old !== 'none' && next !== 'none'
  if (isReplaced || added.holdsTwo(table, modeIn(before, table))) return ['WATCHER-12']
  return event.type === 'CHILDREN_CHANGED' && old === 'persistentRecursive' ? ['WATCHER-34'] : []
}

const formatTells = ({ tells }: Effect): string =>
  tells
    .map((type) => formatCode(EventType, type))
    .sort()
    .join(' and ') || 'no notification'

const formatWatches = (modes: Modes): string =>
  setIn(modes)
    .map((watch) => watch.join('.'))
    .join(' and ') || 'no watch'

function formatEvent(event: WatcherEvents): string {
  if ('err' in event) return `${event.type} ${formatError(event.err)}`
  if ('mode' in event) return `${event.type} ${formatCode(AddWatchMode, event.mode)}`
  if ('kind' in event) return `${event.type} ${formatCode(WatcherType, event.kind)}`
  if ('at' in event) return `${event.type} ${event.at}`
  if (!('node' in event)) return event.type
  const { type, relativeZxid, node } = event
  const znode = node === undefined ? 'no znode' : `mzxid ${node.mzxid}, pzxid ${node.pzxid}`
  return `${type} from zxid ${relativeZxid} (${znode})`
}
