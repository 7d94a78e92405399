/** The checker finds a shortest counterexample of the small known bugs. `known-bugs-page.long.test.ts` finds all bugs. */
// runner: computes, alone
import { join } from 'node:path'
import test from 'ava'
import { knownBugs, readStateCounts } from '../../../tools/check/known-bugs.js'
import { bugFolder, root } from '../../../tools/checkout.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { readCounterexampleFile } from '../../../src/check/io/counterexample-files.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'

process.chdir(root)
const counts = readStateCounts()
/** The number of distinct states up to which a search takes seconds. */
const maxStates = 4_000

for (const id of knownBugs().filter((each) => counts[each]! <= maxStates)) {
  const kept = readCounterexampleFile(join(bugFolder, `${id}.txt`))
  test(`${id}: the checker finds it at its bounds, in ${kept.steps.length} steps`, async (t) => {
    const { violations } = await exploreSpace(await spaceOf(kept.request), { request: kept.request })
    t.is(violations[0]?.violation.rule, kept.violation.rule)
    t.is(violations[0]?.steps.length, kept.steps.length)
  })
}
