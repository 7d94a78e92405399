/** Variants that would run for ever: a function that never returns, and variables that grow without end. */
// runner: computes
import test from 'ava'
import { fileURLToPath } from 'node:url'
import { check } from '../../../src/check/io/explore-space.js'
import { sourceOf } from '../../../src/check/io/requested-space.js'
import { boundsOf } from './compared-models.js'

const bounds = boundsOf('ensemble', { servers: 2, epochs: 1, crashes: 0 })
const timeout = 1500

const endless: readonly (readonly [variant: string, names: RegExp])[] = [
  [
    'loops-for-ever',
    /^machine follower, COMMIT in broadcast: isNextCommit has not returned within 1\.5 seconds$/,
  ],
  [
    'counts-pings',
    /^pings of server \d grows without end: \d+, \d+, \d+, \d+, while everything else repeats/,
  ],
  ['sends-for-ever', /^what server \d sends to server \d grows without end: \d+ items/],
]

for (const [variant, names] of endless)
  test.serial(`${variant}: the run fails, and names it`, async (t) => {
    const file = fileURLToPath(new URL(`./endless/${variant}.js`, import.meta.url))
    const request = { model: 'ensemble', bounds, variant: file }
    const { verdict, violations } = await check(sourceOf(request), {
      request,
      callTimeout: timeout,
      capacity: 1000,
    })
    t.is(verdict, 'failed')
    t.regex(violations[0]!.violation.found, names)
    t.true(violations[0]!.steps.length > 10, 'the way there')
  })

test('a run that gets no processor for a while does not fail', async (t) => {
  const variant = fileURLToPath(new URL('./endless/stands-still.js', import.meta.url))
  const request = { model: 'ensemble', bounds, variant }
  const { violations, exhausted } = await check(sourceOf(request), { request, callTimeout: timeout })
  t.deepEqual([violations.map(({ violation }) => violation.found), exhausted], [[], true])
})
