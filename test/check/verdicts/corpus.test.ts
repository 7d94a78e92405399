/** A sample of protocol changes with their expected verdicts. `corpus.long.test.ts` has the others. */
// runner: computes, alone, large
import { testCase, sample } from './test-corpus.js'

for (const each of sample) testCase(each)
