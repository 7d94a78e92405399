/** The generated cases that `read-cases.ts` adds to every run. Their seeds are fixed, so that results can be compared between runs. */
import * as fc from 'fast-check'
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus'
import type { Case } from '../case.js'
import { parseCases } from '../case-file.js'
import { pendingWrites } from './pending-writes.js'
import { acrossRestarts, restarts } from './restarts.js'
import { sharedWatches } from './shared-watches.js'
import { listSizeCases } from './sizes.js'

/** The combinations have no quotas, and no long bursts of writes. */
const pendingSeeds = [2, 4, 6, 8, 10, 12]

const parseLines = (heading: string, file: string, lines: readonly string[]): readonly Case[] =>
  parseCases([`# ${heading}`, ...lines].join('\n'), `src/conform/suite/generated/${file}`)

function caseOf(heading: string, file: string, program: fc.Arbitrary<readonly string[]>, seed: number): Case {
  // This draws what `fc.sample` would, but synchronously. Stored baselines depend on these very programs.
  const generator = xorshift128plus(seed)
  generator.jump()
  const [parsed] = parseLines(heading, file, program.generate(new fc.Random(generator), undefined).value)
  return { ...parsed!, isGenerated: true }
}

function pendingCase(nth: number): Case {
  return caseOf(
    `SERVICE-22, TREE-81, TREE-41, TREE-92: pending writes see each other, program ${nth}`,
    'pending-writes.ts',
    pendingWrites(true),
    nth,
  )
}

/** A smaller case would show nothing that the other cases don't. */
const minShare = 0.005

/** A case of sizes with a share of its counts. Undefined for any other case. */
export function shrinkCase(each: Case, share: number): Case | undefined {
  const lines = listSizeCases((count) => Math.ceil(share * count))[each.name]
  if (lines === undefined || share < minShare) return undefined
  return { ...each, steps: parseLines(each.name, 'sizes.ts', lines)[0]!.steps }
}

export const isOfSizes = ({ file }: Case): boolean => file === 'src/conform/suite/generated/sizes.ts'

/** They have 20,000 requests, so they are parsed only once. */
let parsedSizes: readonly Case[] | undefined

export const generatedCases = (): readonly Case[] => [
  ...(parsedSizes ??= Object.entries(listSizeCases()).flatMap(([heading, lines]) =>
    parseLines(heading, 'sizes.ts', lines),
  )),
  ...[1, 2, 3, 4].map((nth) =>
    caseOf(
      `SERVICE-22, TREE-41, WATCHER-34: clients share znodes and watches, program ${nth}`,
      'shared-watches.ts',
      sharedWatches,
      nth,
    ),
  ),
  ...pendingSeeds.map(pendingCase),
  ...Object.entries(restarts).map(([from, restart], at) =>
    caseOf(
      `SERVICE-70, TREE-93, TREE-85, TREE-73: all state survives a restart from ${from}`,
      'restarts.ts',
      acrossRestarts(restart),
      at + 1,
    ),
  ),
]
