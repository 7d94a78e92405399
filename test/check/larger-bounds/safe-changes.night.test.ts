/** The default search accepts the safe changes of the corpus, and those of quorums. */
// runner: alone
import test from 'ava'
import { exampleFile } from '../../support/example-variant.js'
import { nightlySampleOf } from '../../support/runs.js'
import { rotate } from '../../support/skips.js'
import { largerWorlds } from '../verdicts/corpus/larger-worlds.js'
import { safeFollowers } from '../verdicts/corpus/safe-followers.js'
import { safeLeaders } from '../verdicts/corpus/safe-leaders.js'
import { holdsWithinBounds, runCheck, testSafeChange } from './default-search.js'

const { safe = [], refuted = [] } = Object.groupBy(
  [...safeLeaders, ...safeFollowers, ...largerWorlds].filter(holdsWithinBounds),
  ({ ruleBeyond }) => (ruleBeyond === undefined ? 'safe' : 'refuted'),
)

for (const [declare, each] of rotate(test.serial, safe, 7, nightlySampleOf)) testSafeChange(declare, each)
for (const each of refuted) testSafeChange(test.serial, each)

for (const name of ['flexible-quorums', 'witness'])
  test.serial(`the quorums of ${name} are judged at their own number of servers`, async (t) => {
    const { code, text } = await runCheck(t, exampleFile(name))
    t.is(code, 0, text)
    t.regex(text, /\n {2}fixed {8}\d servers/)
  })
