/** Variants that would run for ever: a function that never returns, and variables that grow without end. */
// runner: computes
import test from 'ava'
import { fileURLToPath } from 'node:url'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { sourceOf } from '../../../src/check/io/requested-space.js'
import { temporaryFile } from '../../support/folders.js'
import { boundsOf } from './compared-models.js'

const bounds = boundsOf('ensemble', { servers: 2, epochs: 1, crashes: 0 })
const timeout = 1500

const requestOf = (variant: string) => ({
  model: 'ensemble',
  bounds,
  variant: fileURLToPath(new URL(`./endless/${variant}.js`, import.meta.url)),
})

test.serial('a guard that never returns fails the run, which reports it', async (t) => {
  const request = requestOf('loops-for-ever')
  const { verdict, violations } = await exploreSpace(sourceOf(request), {
    request,
    callTimeout: timeout,
    capacity: 1000,
  })
  t.is(verdict, 'failed')
  t.regex(
    violations[0]!.violation.found,
    /^machine follower, COMMIT in broadcast: isNextCommit has not returned within 1\.5 seconds$/,
  )
  t.true(violations[0]!.steps.length > 10, 'the way there')
})

for (const [variant, expected] of [
  ['counts-pings', /^pings of server \d keeps growing .*: \d+, \d+, \d+, \d+/],
  ['sends-for-ever', /^what server \d sends to server \d keeps growing .*: \d+ items/],
] as const)
  test.serial(`${variant}: the run warns of the variable that grows`, async (t) => {
    const [request, stop] = [requestOf(variant), new AbortController()]
    const { verdict } = await exploreSpace(sourceOf(request), {
      request,
      capacity: 1000,
      signal: stop.signal,
      progress: ({ warning }) => warning && stop.abort(warning),
    })
    t.is(verdict, 'unfinished')
    t.regex(String(stop.signal.reason), expected)
  })

test('a counter with a high limit gets one warning, and its verdict', async (t) => {
  const source = `export const model = { name: 'counter', processes: [], invariants: [], mayEnd: () => true,
    initial: () => [{ n: 0 }], actions: ({ n }) => (n < 700 ? ['add'] : []), next: ({ n }) => ({ n: n + 1 }),
    tell: () => ({ text: 'adds', rules: [] }), show: () => ({}) }`
  const request = { model: temporaryFile(t, 'counter.mjs', source), bounds: {} }
  let warnings = 0
  const { verdict } = await exploreSpace(sourceOf(request), {
    request,
    capacity: 1000,
    progress: ({ warning }) => (warnings += Number(warning !== undefined)),
  })
  t.deepEqual([verdict, warnings], ['holds', 1])
})

test('a run that gets no processor for a while does not fail', async (t) => {
  const variant = fileURLToPath(new URL('./endless/stands-still.js', import.meta.url))
  const request = { model: 'ensemble', bounds, variant }
  const { violations, exhausted } = await exploreSpace(sourceOf(request), { request, callTimeout: timeout })
  t.deepEqual([violations.map(({ violation }) => violation.found), exhausted], [[], true])
})
