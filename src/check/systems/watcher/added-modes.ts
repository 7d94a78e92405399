/** The watches that a client has in a mode that a variant adds. They follow from the requests that lead there, not from its name. */
import { AddWatchMode } from '../../../../spec/vocabulary/index.js'
import {
  type Mode,
  modesOf,
  noModes,
  noWatches,
  type TableName as Table,
  withModes,
} from '../../../../spec/watcher/watch-tables.js'
import type { EffectOf } from '../../../../spec/watcher/watch-events.js'
import { changes, happen, paths, watchActions, type WatcherStep } from './watcher-steps.js'

/** A client's watches in one table. */
export interface Held {
  readonly lasting: Exclude<Mode, 'standard'> | null
  readonly hasStandard: boolean
}

const nothing: Held = { lasting: null, hasStandard: false }

const ofSpec: Readonly<Record<string, Held>> = {
  none: nothing,
  standard: { lasting: null, hasStandard: true },
  persistent: { lasting: 'persistent', hasStandard: false },
  persistentRecursive: { lasting: 'persistentRecursive', hasStandard: false },
}

export const isAdded = (mode: string): boolean => !Object.hasOwn(ofSpec, mode)

/** The requests on a path, and the changes at it and below it. */
const steps: readonly WatcherStep[] = [
  ...watchActions.map((deed) => ({ kind: 'deed' as const, connection: 0, path: 0, deed })),
  ...[0, 1].flatMap((path) => changes.map((type) => ({ kind: 'change' as const, type, path }))),
]

/** The watches in each mode; undefined for a mode that one table alone doesn't reach. */
export function heldBy(effect: EffectOf): (table: Table, mode: string) => Held | undefined {
  const known: Partial<Record<Table, ReadonlyMap<string, Held>>> = {}
  return (table, mode) => ofSpec[mode] ?? (known[table] ??= exploreModes(table, effect)).get(mode)
}

/** `none` comes first: a read that leads to the same mode with and without a persistent watch has replaced that watch (WATCHER-12). */
function exploreModes(table: Table, effect: EffectOf): ReadonlyMap<string, Held> {
  const found = new Map(Object.entries(ofSpec))
  for (const [mode, held] of found)
    for (const step of steps) {
      const before = withModes(noWatches, paths[0], 0, { ...noModes, [table]: mode })
      const { watches, notifications } = happen(before, step, effect)
      const next = modesOf(watches, paths[0], 0)[table] ?? 'none'
      if (!found.has(next)) found.set(next, heldAfter(held, step, notifications.length > 0))
    }
  return found
}

function heldAfter(held: Held, step: WatcherStep, isTold: boolean): Held {
  if (step.kind !== 'deed') return isTold ? { ...held, hasStandard: false } : held
  const { deed } = step
  if (deed.kind === 'remove') return nothing
  if (deed.kind === 'add')
    return { ...held, lasting: deed.mode === AddWatchMode.persistent ? 'persistent' : 'persistentRecursive' }
  if (deed.kind === 'set' && deed.list === 'persistent') return { ...held, lasting: 'persistent' }
  if (deed.kind === 'set' && deed.list === 'recursive') return { ...held, lasting: 'persistentRecursive' }
  return { ...held, hasStandard: true }
}
