/** Combinatorial testing for `zoospec conform`: one case for each row of a pairwise or three-way covering array over `dimensions.ts`. */
import { Random } from '../../../base/random/random.js'
import { parseCases } from '../case-file.js'
import type { Case, Step } from '../case.js'
import { interleaved } from '../interleaved.js'
import { CoveringArray, type Row, type Space, unset } from './covering-array.js'
import {
  type Combination,
  dimensionNames,
  families,
  type Family,
  formatValue,
  isCostly,
  isPossible,
  maskOf,
  plainest,
  type Value,
} from './dimensions.js'
import { writeProgram } from './program.js'

export interface TargetKind {
  readonly isEnsemble: boolean
  /** The suite starts the servers, and writes their zoo.cfg. */
  readonly isConfigurable: boolean
}

/** Their seed is fixed, so that a baseline can compare them. */
export const pairCases = (kind: TargetKind): readonly Case[] =>
  Array.from(combine(kind, 2, 1), (each, at) => buildCase(String(at + 1).padStart(4, '0'), each))

/** About as many as the pairs need, so that a chunk's restarts take no larger share of the time. */
const chunkSize = 1000

/** There are tens of thousands, so each chunk is generated when it is needed. */
export async function* tripleChunks(kind: TargetKind, seed: number): AsyncGenerator<readonly Case[]> {
  let count = 0
  const chunk: Case[] = []
  for await (const each of interleaved(combine(kind, 3, seed))) {
    chunk.push(buildCase(`${++count} of seed ${seed}`, each))
    if (chunk.length === chunkSize) yield chunk.splice(0)
  }
  yield chunk
}

function* combine(kind: TargetKind, strength: number, seed: number): Generator<Combination> {
  for (const family of families) yield* cover(family, kind, strength, seed)
}

function* cover(family: Family, kind: TargetKind, strength: number, seed: number): Generator<Combination> {
  const names = dimensionNames.filter((name) => name in family)
  const values = names.map((name) =>
    (family[name] as readonly Value[]).filter((value) => isAvailable(kind, { [name]: value })),
  )
  const decode = (row: Row): Partial<Combination> => {
    const found: Record<string, Value | undefined> = { ...plainest }
    for (const [at, name] of names.entries())
      found[name] = row[at] === unset ? undefined : values[at]![row[at]!]
    return found
  }
  const costs = names.map((name, at) => values[at]!.map((value) => isCostly({ [name]: value })))
  const route = names.indexOf('route')
  const masks = values[route]!.map((each) => maskOf(each as Combination['route']) && route)
  const space: Space = {
    sizes: values.map(({ length }) => length),
    isPossible: (row) => isPossible(decode(row)),
    isCostly: (dimension, value) => costs[dimension]![value]!,
    maskOf: (row) => (row[route] === unset ? undefined : masks[row[route]!]),
  }
  for (const row of new CoveringArray(space, strength, new Random(seed)).rows())
    yield decode(row) as Combination
}

function isAvailable({ isEnsemble, isConfigurable }: TargetKind, value: Partial<Combination>): boolean {
  const { route, origin = 'memory', number } = value
  if (route !== undefined && (route.role !== undefined) !== isEnsemble) return false
  if (!isEnsemble && !['memory', 'log', 'snapshot'].includes(origin)) return false
  const needsLaunch =
    origin !== 'memory' || number === 'many sessions' || route?.isLocal === true || route?.role === 'observer'
  return isConfigurable || (!needsLaunch && !value.settings?.lines.length)
}

function buildCase(id: string, combination: Combination): Case {
  const values = dimensionNames.map((name) => formatValue(name, combination[name]))
  const file = 'src/conform/suite/combinations/program.ts'
  let steps: readonly Step[] | undefined
  return {
    kind: 'steps',
    name: `combination ${id} (${values.filter((each) => !each.endsWith('=none')).join(', ')})`,
    rules: ['SERVICE-22', 'TREE-81', 'TREE-41'],
    source: undefined,
    destructive: undefined,
    file,
    isGenerated: true,
    combination,
    // Selecting cases and counting pairs need no program.
    get steps() {
      return (steps ??= parseCases(
        writeProgram(combination).join('\n'),
        file,
        '# SERVICE-22: a combination',
      )[0]!.steps)
    },
  }
}
