/** A server's process keeps V8's young generation small. */
// runner: alone
import { execFileSync } from 'node:child_process'
import test from 'ava'

/** Makes objects of which many survive, in turns of the event loop or in one go. @returns megabytes of the young generation */
function youngAfterWork(before: string, turns = 'await new Promise(setImmediate)'): number {
  const work = `
    import { getHeapSpaceStatistics } from 'node:v8'
    import { boundYoungGeneration, keepYoungGeneration } from '${new URL('../../../src/server/io/young-generation.js', import.meta.url).href}'
    ${before}
    const kept = []
    for (let turn = 0; turn < 60; turn++) {
      for (let at = 0; at < 10_000; at++) kept[at] = { turn, at: [at] }
      ${turns}
    }
    const young = getHeapSpaceStatistics().find((space) => space.space_name === 'new_space')
    console.log(young.space_size / 2 ** 20)`
  return Number(execFileSync(process.execPath, ['--input-type=module', '-e', work], { encoding: 'utf8' }))
}

test('the young generation grows to 8 MB, and stays below twice that', (t) => {
  // Newer versions of V8 report only the pages in use, so the bound is noticed one step later.
  const bounded = youngAfterWork('boundYoungGeneration()')
  t.true(bounded >= 8 && bounded < 16, `${bounded} MB`)
  t.true(youngAfterWork('') > 8)
})

test('the young generation keeps its size while data are read in one go', (t) => {
  t.true(youngAfterWork('', '') > 8)
  t.true(youngAfterWork('keepYoungGeneration()', '') <= 2)
})
