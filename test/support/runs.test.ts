/** Samples follow the seed, and give each item its turn. */
import test from 'ava'
import * as fc from 'fast-check'
import { runNode } from './cli.js'
import { sampleBy, seed } from './runs.js'

test('samples have one size, and successive seeds choose each item equally often', async (t) => {
  const sizes = fc.integer({ min: 1, max: 30 })
  await fc.assert(
    fc.property(sizes, sizes, fc.nat(), (length, every, first) => {
      const items = Array.from({ length }, (_, at) => at)
      const samples = items.map((at) => sampleBy(first + at, items, every))
      const size = Math.ceil(length / every)
      t.deepEqual(new Set(samples.map((sample) => sample.length)), new Set([size]))
      t.deepEqual(
        new Set(items.map((item) => samples.filter((sample) => sample.includes(item)).length)),
        new Set([size]),
      )
    }),
  )
})

test('a property draws its cases from the seed of the run', async (t) => {
  t.deepEqual(
    await fc.sample(fc.integer(), { numRuns: 20 }),
    await fc.sample(fc.integer(), { seed, numRuns: 20 }),
  )
})

test('the sample number moves the sample of a fixed seed, and WHOLE_LISTS selects all items', (t) => {
  const program = `import('./dist/test/support/runs.js').then(({ sampleOf }) => console.log(sampleOf([...Array(1000).keys()], 1000).join()))`
  const sample = (WHOLE_LISTS?: string) =>
    runNode(['-e', program], {
      env: { ...process.env, SEED: '1', SAMPLE: '41', NIGHT: undefined, WHOLE_LISTS },
    })
      .stdout.split(',')
      .map(Number)
  t.deepEqual(sample(), [42])
  t.is(sample('1').length, 1000)
})
