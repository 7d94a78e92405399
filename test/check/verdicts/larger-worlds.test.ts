/** Each change that fails only in a larger world gets its verdict at the bounds that its case names. */
// runner: computes, alone, large
import { sampleOf } from '../../support/runs.js'
import { largerWorlds } from './corpus/larger-worlds.js'
import { testCase } from './test-corpus.js'

// The tests of the default search, in `../larger-bounds`, have the slow ones.
const affordable = largerWorlds.filter(({ isLong }) => isLong !== true)

for (const each of sampleOf(affordable)) testCase(each)
