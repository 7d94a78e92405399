/** Reads all znodes below a path, from the target or from the spec. */
import type { Bytes, Stat } from '../../../../spec/vocabulary/index.js'
import { parentOf } from '../../../../spec/tree/paths.js'
import { statOf } from '../../../../spec/tree/stat.js'
import type { Settings, Tree, Znode } from '../../../../spec/tree/tree-types.js'
import { isSame } from '../../../compare/traces/compare-outputs.js'
import { formatValue } from '../../../compare/traces/format-event.js'
import { DeviationError, generalRuleOf } from './deviation.js'
import { differences } from '../../../compare/traces/differing-fields.js'
import type { ParallelSpec } from './parallel-spec.js'
import { wrongTimes } from './unknown-times.js'
import { isZnodeDetail } from './wrong-details.js'
import { wrongField } from './wrong-output.js'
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
  /** Each znode with its children: no more is in its Stat. */
  const families = new Map(own.map(([path, node]) => [path, new Map<string, Znode>([[path, node]])]))
  for (const [path, node] of own) families.get(parentOf(path)!)?.set(path, node)
  return new Map(
    own.map(([path, { data }]) => [path, { data, stat: statOf(families.get(path)!, path, settings) }]),
  )
}

/** BROADCAST-74: all servers of an ensemble have the same tree. Throws {@link DeviationError} if they differ. */
export function requireEqual(surveys: readonly Subtree[]): Subtree {
  const [first = new Map<string, ReadZnode>(), ...others] = surveys
  for (const [at, other] of others.entries()) {
    const paths = [...new Set([...first.keys(), ...other.keys()])]
    const differing = paths.filter((path) => !isSame(first.get(path), other.get(path)))
    // A missing znode is reported before its parent's different Stat.
    const path = differing.find((each) => !first.has(each) || !other.has(each)) ?? differing[0]
    if (path === undefined) continue
    const shown = (survey: Subtree) => (survey.has(path) ? formatValue(survey.get(path)) : 'missing')
    const why = `after a crash ${path} is ${shown(first)} on server 1, and ${shown(other)} on server ${at + 2}`
    throw new DeviationError(
      'BROADCAST-74',
      `trees-differ ${masked(path)} ${differingKeys(first.get(path), other.get(path))}`,
      why,
      ['the same on all servers'],
    )
  }
  return first
}

/**
 * Compares the target's tree with the spec's. Throws {@link DeviationError} unless only details differ.
 * @param rule the violated rule if they differ
 */
export function compareSubtrees(rule: string, root: string, found: Subtree, spec: ParallelSpec): void {
  const { times } = spec
  const wanted = spec.subtree(root)
  const hasSamePaths = wanted.size === found.size && [...wanted.keys()].every((path) => found.has(path))
  const details: (readonly [DeviationError, DeviationError])[] = []
  for (const [path, { data, stat }] of wanted) {
    const there = found.get(path)
    if (there === undefined)
      throw new DeviationError(
        rule,
        'znode-missing',
        `${path} is missing`,
        [formatValue({ data, stat })],
        'a znode is missing',
      )
    const wrong = times.learn(stat, there.stat)
    if (wrong !== undefined) {
      const why = `${path}: ${wrong.why}`
      details.push([
        wrongTimes(why),
        new DeviationError('SERVICE-22', `wrong-time ${masked(path)} ${wrong.code}`, why),
      ])
    }
    const due = { data, stat: times.inTargetsTime(stat) }
    for (const field of differences(there, due, '').filter((each) => !spec.fitsUnknownZxid(each))) {
      const [why, allowed] = [`${path} is ${formatValue(there)}`, [formatValue(due)]]
      const differs = new DeviationError(
        rule,
        'znode-differs',
        why,
        allowed,
        'a znode differs from what was written',
      )
      if (!isZnodeDetail(field) || (!hasSamePaths && field.path === 'stat.numChildren')) throw differs
      const mistake = wrongField('reply', 'getData', [field], 'TREE-73')
      // A field that a restart has changed violates the case's own rule.
      const violated = spec.hasRestarted ? rule : generalRuleOf(mistake)
      details.push([new DeviationError(violated, mistake.code, why, allowed, mistake.cause), differs])
    }
  }
  for (const path of found.keys())
    if (!wanted.has(path))
      throw new DeviationError(
        rule,
        'znode-unexpected',
        `${path} exists`,
        ['no such znode'],
        'a znode exists that no client created',
      )
  for (const each of details) spec.details.note(...each)
}
