/** The checker finds each known bug again. */
// runner: computes, alone
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { knownBugs } from '../../../tools/check/known-bugs.js'
import { bugFolder, root, table } from '../../../tools/checkout.js'
import { recordedOf } from '../../../tools/check/known-bugs-page.js'
import { check } from '../../../src/check/io/explore-space.js'
import { readCounterexampleFile } from '../../../src/check/io/counterexample-files.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { atNight, skip } from '../../support/skips.js'

process.chdir(root)
const page = readFileSync(table, 'utf8')
/** The numbers of distinct states up to which a search takes seconds, and a minute. */
const [quick, max] = [4_000, 60_000]

for (const id of knownBugs()) {
  const recorded = recordedOf(page, id)
  if (recorded === undefined || recorded.distinct > max) {
    skip(`${id}: the checker finds it`, 'runs only in npm run task bugs')
    continue
  }
  const declare = recorded.distinct > quick ? atNight(test) : test
  const kept = readCounterexampleFile(join(bugFolder, `${id}.txt`))
  declare(`${id}: the checker finds it at its bounds, in ${recorded.depth} steps`, async (t) => {
    const { violations } = await check(await spaceOf(kept.request), { request: kept.request })
    t.is(violations[0]?.violation.rule, kept.violation.rule)
    t.is(violations[0]?.steps.length, recorded.depth)
  })
}
