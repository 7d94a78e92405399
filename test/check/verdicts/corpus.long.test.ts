/** Protocol changes with their expected verdicts, apart from the sample in `corpus.test.ts`. */
// runner: computes, alone
import test from 'ava'
import { corpus, testCase, sample } from './test-corpus.js'

for (const each of corpus.filter((other) => !sample.includes(other))) testCase(each)

test('there are sixty, and half of them are safe', (t) => {
  const safe = corpus.filter(({ verdict }) => verdict === 'holds' || verdict === 'not exercised')
  t.true(corpus.length >= 60, `${corpus.length}`)
  t.true(safe.length * 2 >= corpus.length, `${safe.length} of ${corpus.length}`)
  t.is(new Set(corpus.map(({ change }) => change)).size, corpus.length)
})
