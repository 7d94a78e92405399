/** Measures pairwise coverage for the conformance report: counts the pairs of parameter values that a run has tested, and lists the others. */
import { pairCases } from '../combinations/combination-cases.js'
import { subsets } from '../combinations/covering-array.js'
import {
  type Combination,
  type Dimension,
  dimensionNames,
  formatValue,
  maskOf,
} from '../combinations/dimensions.js'
import { ranToEnd, type Result } from '../result.js'

export interface PairCoverage {
  readonly suite: 'server' | 'ensemble'
  /** The number of pairs that a launched target of this suite can have. */
  readonly of: number
  /** The number of pairs in the cases that ran to their end. */
  readonly ran: number
  /** The values that no case had, and then the missing pairs of the other values. */
  readonly notRun: readonly string[]
}

const dimensionPairs = subsets(dimensionNames, 2)
const separator = ' × '

/** The dimensions whose values a case doesn't test if it runs without a feature. */
const weakened: Readonly<Record<string, readonly Dimension[]>> = {
  create2: ['operation'],
  persistentWatches: ['watches', 'watchHistory', 'watcher'],
  removeWatches: ['watchHistory'],
}

export function pairsOf(combination: Combination, omitted: readonly string[] = []): readonly string[] {
  const untested = omitted.flatMap((feature) => weakened[feature] ?? [])
  if (untested.includes('watches') && combination.number === 'many watches') untested.push('number')
  // On a connection that its session has left, the other values have no effect. Only pairs with `route` count then.
  const mask = maskOf(combination.route)
  return dimensionPairs
    .filter((pair) => mask === undefined || pair.includes(mask))
    .filter((pair) => !pair.some((name) => untested.includes(name)))
    .map((pair) => pair.map((name) => formatValue(name, combination[name])).join(separator))
}

/** One entry for each suite that has combinations among its results. */
export function countPairs(results: readonly Result[]): readonly PairCoverage[] {
  return (['server', 'ensemble'] as const).flatMap((suite) => {
    const own = results.filter((each) => each.suite === suite && each.case.combination !== undefined)
    if (own.length === 0) return []
    const possible = pairCases({ isEnsemble: suite === 'ensemble', isConfigurable: true })
    const all = new Set(possible.flatMap(({ combination }) => pairsOf(combination!)))
    const ran = new Set(
      own.flatMap((each) => (ranToEnd(each) ? pairsOf(each.case.combination!, each.omitted) : [])),
    )
    const used = new Set([...ran].flatMap((pair) => pair.split(separator)))
    const unusedIn = (pair: string) => pair.split(separator).filter((value) => !used.has(value))
    const missing = [...all].filter((pair) => !ran.has(pair)).sort()
    const notRun = [
      ...new Set(missing.flatMap(unusedIn)),
      ...missing.filter((pair) => unusedIn(pair).length === 0),
    ]
    return { suite, of: all.size, ran: all.size - missing.length, notRun }
  })
}

export const formatShare = ({ suite, of, ran }: PairCoverage): string =>
  `${suite}: ${ran} of ${of} pairs ran (${Math.floor((100 * ran) / of)} %)`
