/** Parts of a run: which slices each has, and how its number is read. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { isOwn, ownOf, readShard } from '../../../src/base/shards/shard.js'

test('every unit of work is in exactly one part', async (t) => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 40 }), fc.nat(200), (of, slices) => {
      const all = Array.from({ length: slices }, (_, at) => at)
      const parts = Array.from({ length: of }, (_, at) => ownOf({ number: at + 1, of }, all))
      t.deepEqual(
        parts.flat().sort((a, b) => a - b),
        all,
      )
      const sizes = parts.map(({ length }) => length)
      t.true(Math.max(...sizes) - Math.min(...sizes) <= 1)
      t.true(
        all.every(
          (slice) => parts[slice % of]!.includes(slice) && isOwn({ number: (slice % of) + 1, of }, slice),
        ),
      )
    }),
  )
})

const read = (text: string, environment = {}) => readShard(text, environment)

test('the part is given, or numbered by the system that starts it', (t) => {
  t.deepEqual(read('3/20'), { number: 3, of: 20 })
  t.deepEqual(read('auto', { SLURM_ARRAY_TASK_ID: '4', SLURM_ARRAY_TASK_MAX: '8' }), { number: 4, of: 8 })
  t.deepEqual(read('auto/5', { JOB_COMPLETION_INDEX: '0' }), { number: 1, of: 5 })
  t.deepEqual(read('auto', { CI_NODE_INDEX: '2', CI_NODE_TOTAL: '2' }), { number: 2, of: 2 })
  t.deepEqual(read('auto', { CIRCLE_NODE_INDEX: '1', CIRCLE_NODE_TOTAL: '3' }), { number: 2, of: 3 })
})

test('a wrong part is named, with what was expected', (t) => {
  for (const text of ['', '3', '/3', '1/', 'a/b', '-1/3', '1/3/5', 'automatic'])
    t.regex(String(read(text)), /expected I\/N/, text)
  t.regex(String(read('4/3')), /part 4 of 3; expected a part from 1 to 3/)
  t.regex(String(read('0/3')), /part 0 of 3/)
  t.regex(String(read('1/0')), /part 1 of 0/)
  t.regex(String(read('auto')), /looked for SLURM_ARRAY_TASK_ID/)
  t.regex(String(read('auto', { JOB_COMPLETION_INDEX: '3' })), /Kubernetes doesn't tell .* auto\/N/)
  t.regex(
    String(read('auto', { SLURM_ARRAY_TASK_ID: '0', SLURM_ARRAY_TASK_MAX: '7' })),
    /part 0 of 7, by SLURM_ARRAY_TASK_ID/,
  )
})
