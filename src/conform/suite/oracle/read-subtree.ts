/** A subtree as a map of znodes, which the test oracle compares. Extracts one from the spec's tree, and asserts that all servers have the same. */
import type { Bytes, Stat } from '../../../../spec/vocabulary/index.js'
import { parentOf } from '../../../../spec/tree/paths.js'
import { statOf } from '../../../../spec/tree/stat.js'
import type { Settings, Tree, Znode } from '../../../../spec/tree/tree-types.js'
import { isSame } from '../../../compare/traces/compare-outputs.js'
import { formatValue } from '../../../compare/traces/format-event.js'
import { DeviationError } from './deviation.js'
import { differingKeys, masked } from './failure-code.js'

export interface ReadZnode {
  readonly data: Bytes | null
  readonly stat: Stat
}

/** Znodes by path. */
export type Subtree = ReadonlyMap<string, ReadZnode>

/** A znode of the spec's and all below it. */
export function subtreeOf(tree: Tree, root: string, settings: Settings): Subtree {
  const own = [...tree].filter(([path]) => path === root || path.startsWith(`${root}/`))
  /** For each znode, a small tree of it and its children, which is all that `statOf` needs. */
  const families = new Map(own.map(([path, node]) => [path, new Map<string, Znode>([[path, node]])]))
  for (const [path, node] of own) families.get(parentOf(path)!)?.set(path, node)
  return new Map(
    own.map(([path, { data }]) => [path, { data, stat: statOf(families.get(path)!, path, settings) }]),
  )
}

/** BROADCAST-74: all servers of an ensemble have the same tree. Throws {@link DeviationError} if they differ. */
export function requireEqual(surveys: readonly Subtree[], isAfterCrash = false): Subtree {
  const [first = new Map<string, ReadZnode>(), ...others] = surveys
  for (const [at, other] of others.entries()) {
    const paths = [...new Set([...first.keys(), ...other.keys()])]
    const differing = paths.filter((path) => !isSame(first.get(path), other.get(path)))
    // A missing znode is reported before its parent's different Stat.
    const path = differing.find((each) => !first.has(each) || !other.has(each)) ?? differing[0]
    if (path === undefined) continue
    const shown = (survey: Subtree) => (survey.has(path) ? formatValue(survey.get(path)) : 'missing')
    const why = `${path} is ${shown(first)} on server 1, and ${shown(other)} on server ${at + 2}`
    throw new DeviationError(
      'BROADCAST-74',
      `trees-differ ${masked(path)} ${differingKeys(first.get(path), other.get(path))}`,
      // Baselines without codes recognize a failed crash case by its message and cause.
      isAfterCrash ? `after a crash ${why}` : why,
      ['the same on all servers'],
      isAfterCrash ? undefined : 'servers have different trees',
    )
  }
  return first
}
