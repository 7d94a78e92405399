/** The checker finds each known bug again. */
// runner: computes, alone
import { join } from 'node:path'
import test from 'ava'
import { knownBugs, readStateCounts } from '../../../tools/check/known-bugs.js'
import { bugFolder, root } from '../../../tools/checkout.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { readCounterexampleFile } from '../../../src/check/io/counterexample-files.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { atNight, skip } from '../../support/skips.js'

process.chdir(root)
const counts = readStateCounts()
/** The numbers of distinct states up to which a search takes seconds, and a minute. */
const [quick, max] = [4_000, 60_000]

for (const id of knownBugs()) {
  const distinct = counts[id]!
  if (distinct > max) {
    skip(`${id}: the checker finds it`, 'runs only in npm run task bugs')
    continue
  }
  const declare = distinct > quick ? atNight(test) : test
  const kept = readCounterexampleFile(join(bugFolder, `${id}.txt`))
  declare(`${id}: the checker finds it at its bounds, in ${kept.steps.length} steps`, async (t) => {
    const { violations } = await exploreSpace(await spaceOf(kept.request), { request: kept.request })
    t.is(violations[0]?.violation.rule, kept.violation.rule)
    t.is(violations[0]?.steps.length, kept.steps.length)
  })
}
