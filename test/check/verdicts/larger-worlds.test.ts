/** Each change that fails only in a larger world gets its verdict at the bounds that its case names. */
// runner: computes, alone, large
import { isNight, sampleOf } from '../../support/runs.js'
import { largerWorlds } from './corpus/larger-worlds.js'
import { testCase } from './test-corpus.js'

const affordable = largerWorlds.filter(({ isLong }) => isNight || isLong !== true)

for (const each of sampleOf(affordable)) testCase(each)
