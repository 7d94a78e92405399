/** The default search accepts the safe changes of leaders and of quorums. */
// runner: alone
import test from 'ava'
import { exampleFile } from '../../support/example-variant.js'
import { safeLeaders } from '../verdicts/corpus/safe-leaders.js'
import { holdsWithinBounds, runCheck, testSafeChange } from './default-search.js'

for (const each of safeLeaders.filter(holdsWithinBounds)) testSafeChange(each)

for (const name of ['flexible-quorums', 'witness'])
  test.serial(`the quorums of ${name} are judged at their own number of servers`, async (t) => {
    const { code, text } = await runCheck(t, exampleFile(name))
    t.is(code, 0, text)
    t.regex(text, /\n {2}fixed {8}\d servers/)
  })
