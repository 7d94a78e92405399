/** The default search finds the changes that fail only in larger worlds. */
// runner: alone
import test from 'ava'
import { largerWorlds } from '../verdicts/corpus/larger-worlds.js'
import { holdsWithinBounds, isFoundQuickly, testViolation } from './default-search.js'

for (const each of largerWorlds)
  if (!holdsWithinBounds(each) && !isFoundQuickly(each)) testViolation(test.serial, each)
