/** The default search finds the changes that fail only in larger worlds, and accepts their safe counterparts. */
// runner: alone
import test from 'ava'
import { largerWorlds } from '../verdicts/corpus/larger-worlds.js'
import { holdsWithinBounds, isFoundQuickly, testSafeChange, testViolation } from './default-search.js'

for (const each of largerWorlds) {
  if (holdsWithinBounds(each)) testSafeChange(each)
  else if (!isFoundQuickly(each)) testViolation(test.serial, each)
}
