/** A sample of protocol changes with their expected verdicts. `corpus.long.test.ts` has the others. */
import { testCase, sample } from './test-corpus.js'

for (const each of sample) testCase(each)
