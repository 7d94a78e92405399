/** Protocol changes with their expected verdicts, apart from the sample in `corpus.test.ts`. */
import test from 'ava'
import { largerWorlds } from './corpus/larger-worlds.js'
import { corpus, testCase, sample } from './test-corpus.js'

for (const each of corpus.filter((other) => !sample.includes(other))) testCase(each)

test('there are sixty, and half of them are safe', (t) => {
  // The changes for larger worlds test the reach of the search, so they have few safe twins.
  const usual = corpus.filter((each) => !largerWorlds.includes(each))
  const safe = usual.filter(({ verdict }) => verdict === 'holds' || verdict === 'not exercised')
  t.true(corpus.length >= 60, `${corpus.length}`)
  t.true(safe.length * 2 >= usual.length, `${safe.length} of ${usual.length}`)
  t.is(new Set(corpus.map(({ change }) => change)).size, corpus.length)
})
