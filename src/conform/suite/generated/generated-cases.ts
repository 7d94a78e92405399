/** The generated programs that every run plays. Their seeds are fixed, so that a baseline can compare them. */
import fc from 'fast-check'
import type { Case } from '../case.js'
import { parseCases } from '../case-file.js'
import { pendingWrites } from './pending-writes.js'
import { acrossRestarts, restarts } from './restarts.js'

const pendingPrograms = 12

function caseOf(heading: string, file: string, program: fc.Arbitrary<readonly string[]>, seed: number): Case {
  const [lines] = fc.sample(program, { seed, numRuns: 1, unbiased: true })
  const [parsed] = parseCases([`# ${heading}`, ...lines!].join('\n'), `src/conform/suite/generated/${file}`)
  return { ...parsed!, isGenerated: true }
}

function pendingCase(nth: number): Case {
  const hasQuota = nth % 2 === 0
  const rules = `SERVICE-22, TREE-81, TREE-41${hasQuota ? ', TREE-92' : ''}`
  return caseOf(
    `${rules}: pending writes see each other, program ${nth}`,
    'pending-writes.ts',
    pendingWrites(hasQuota),
    nth,
  )
}

export const generatedCases = (): readonly Case[] => [
  ...Array.from({ length: pendingPrograms }, (_, at) => pendingCase(at + 1)),
  ...Object.entries(restarts).map(([from, restart], at) =>
    caseOf(
      `SERVICE-70, TREE-93, TREE-85, TREE-73: all state survives a restart from ${from}`,
      'restarts.ts',
      acrossRestarts(restart),
      at + 1,
    ),
  ),
]
