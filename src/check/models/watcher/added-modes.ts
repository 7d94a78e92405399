/**
 * An abstraction function for the checker: maps a watch mode that a user adds to the spec's modes (standard, persistent,
 * recursive), so that the invariants apply. It infers a mode's meaning from the requests that lead to it.
 */
import { AddWatchMode } from '../../../../spec/vocabulary/index.js'
import {
  type Mode,
  type Modes,
  modesOf,
  noModes,
  noWatches,
  setIn,
  type TableName as Table,
  withModes,
} from '../../../../spec/watcher/watch-tables.js'
import type { EffectOf } from '../../../../spec/watcher/watch-events.js'
import { plainMode } from '../../../../spec/watcher/watch-lives.js'
import { tablesIn, type WatchRelease } from './watch-release.js'
import { changes, happen, paths, watchActions, type WatcherStep } from './watcher-steps.js'

/** What a mode means: a persistent or recursive watch (`lasting`), a one-time watch (`hasStandard`), or both. */
interface ModeMeaning {
  readonly lasting: Exclude<Mode, 'standard'> | null
  readonly hasStandard: boolean
}

const nothing: ModeMeaning = { lasting: null, hasStandard: false }

const ofSpec: Readonly<Record<string, ModeMeaning>> = {
  none: nothing,
  standard: { lasting: null, hasStandard: true },
  persistent: { lasting: 'persistent', hasStandard: false },
  persistentRecursive: { lasting: 'persistentRecursive', hasStandard: false },
}

/** The requests on a path, and the changes at it and below it. */
const steps: readonly WatcherStep[] = [
  ...watchActions.map((request) => ({ kind: 'deed' as const, connection: 0, path: 0, deed: request })),
  ...[0, 1].flatMap((path) => changes.map((type) => ({ kind: 'change' as const, type, path }))),
]

export class AddedModes {
  private readonly known: Partial<Record<Table, ReadonlyMap<string, ModeMeaning>>> = {}

  /** @param release the variant's `machine` and the spec's (`usual`) @param effect the step function of the variant's machine */
  constructor(
    private readonly release: WatchRelease,
    private readonly effect: EffectOf,
  ) {}

  has(table: Table, mode: string): boolean {
    return !this.specModes(table).includes(mode)
  }

  holdsTwo(table: Table, mode: string): boolean {
    return this.watchesIn(table, mode).length === 2
  }

  /** The same watches in the spec's modes. @param preferred the watch that stands for a mode with two */
  inSpec(modes: Modes, preferred: 'lasting' | 'standard' = 'lasting'): Modes {
    const chosen = { ...noModes }
    for (const [table, mode] of setIn(modes))
      chosen[table] = this.watchesIn(table, mode).at(preferred === 'lasting' ? 0 : -1) ?? 'none'
    return chosen
  }

  /** The watches that a mode stands for, the lasting one first. */
  private watchesIn(table: Table, mode: string): readonly Mode[] {
    const possible = this.specModes(table).filter((each) => each !== 'none') as Mode[]
    if (!this.has(table, mode)) return possible.filter((each) => each === mode)
    if (!this.release.isChanged || plainMode(mode) !== mode)
      return [possible.find((each) => each === plainMode(mode)) ?? possible[0]!]
    const meaning = this.heldIn(table).get(mode)
    if (meaning?.lasting === null && !meaning.hasStandard) return []
    const watches = possible.filter((each) =>
      each === 'standard' ? meaning?.hasStandard : each === meaning?.lasting,
    )
    // A mode that none of the table's own requests leads to counts as its usual watch.
    return watches.length > 0 ? watches.reverse() : possible.slice(0, 1)
  }

  private heldIn(table: Table): ReadonlyMap<string, ModeMeaning> {
    const isKept = (mode: string) => mode in tablesIn(this.release.machine)[table]!.states
    return (this.known[table] ??= exploreModes(table, this.specModes(table).filter(isKept), this.effect))
  }

  private specModes(table: Table): readonly string[] {
    return Object.keys(tablesIn(this.release.usual)[table]?.states ?? { none: {} })
  }
}

/**
 * Searches breadth-first from the spec's modes. The first path to a new mode defines its meaning: a read in `persistent` gives
 * "both watches". `none` is searched first: if the read leads there too, it has replaced the persistent watch (WATCHER-12).
 */
function exploreModes(
  table: Table,
  from: readonly string[],
  effect: EffectOf,
): ReadonlyMap<string, ModeMeaning> {
  const found = new Map(from.map((mode) => [mode, ofSpec[mode]!]))
  for (const [mode, held] of found)
    for (const step of steps) {
      const before = withModes(noWatches, paths[0], 0, { ...noModes, [table]: mode })
      const { watches, notifications } = happen(before, step, effect)
      const next = modesOf(watches, paths[0], 0)[table] ?? 'none'
      if (!found.has(next)) found.set(next, heldAfter(held, step, notifications.length > 0))
    }
  return found
}

/** The watches that a client expects after a step. A notification consumes the one-time watch. */
function heldAfter(meaning: ModeMeaning, step: WatcherStep, isTold: boolean): ModeMeaning {
  if (step.kind !== 'deed') return isTold ? { ...meaning, hasStandard: false } : meaning
  const { deed: request } = step
  if (request.kind === 'remove') return nothing
  if (request.kind === 'add')
    return {
      ...meaning,
      lasting: request.mode === AddWatchMode.persistent ? 'persistent' : 'persistentRecursive',
    }
  if (request.kind === 'set' && request.list === 'persistent') return { ...meaning, lasting: 'persistent' }
  if (request.kind === 'set' && request.list === 'recursive')
    return { ...meaning, lasting: 'persistentRecursive' }
  return { ...meaning, hasStandard: true }
}
