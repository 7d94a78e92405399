/** The default search finds changes that fail only in larger worlds. `larger-worlds.night.test.ts` has those that take minutes. */
// runner: alone
import test from 'ava'
import { rotate } from '../../support/skips.js'
import { largerWorlds } from '../verdicts/corpus/larger-worlds.js'
import { isFoundQuickly, testViolation } from './default-search.js'

const quick = largerWorlds.filter((each) => each.verdict === 'violated' && isFoundQuickly(each))

for (const [declare, each] of rotate(test.serial, quick, quick.length)) testViolation(declare, each)
