/** The search follows a departure from the proof, or the first difference of a variant that its own bounds don't exercise. */
// runner: computes, large
import test from 'ava'
import { type Engine, engine } from '../../../src/check/io/engine.js'
import { oneThread } from '../../../src/check/io/prober.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { findDepartureInFailover } from '../../../src/check/io/search-departure.js'
import { VariantSearch } from '../../../src/check/io/variant-search.js'
import { type Bounds, flagsBeyond } from '../../../src/check/larger-bounds/raise-bounds.js'
import { smallStates } from '../../../src/check/larger-bounds/small-corners.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { smallEngine } from '../../support/small-engine.js'

const { signal } = new AbortController()
const model = engine.models.find(({ name }) => name === 'ensemble')!
const own = { ...defaultsOf(model), servers: 2, epochs: 1, transactions: 2, crashes: 0 }
const requestOf = (bug: string) => ({ model: 'ensemble', bounds: own, variant: `spec/variants/${bug}.ts` })

/** The flags of the long runs of a search whose engine explores nothing. */
async function listLongRuns(
  bug: string,
  verdict: 'holds' | 'not exercised',
  differsAt: (bounds: Bounds) => boolean,
  departure?: Bounds,
): Promise<readonly string[]> {
  const request = requestOf(bug)
  const quiet = await smallEngine().runCheck({ model: 'quiet', bounds: {} }, oneThread, () => {}, signal)
  const { transitions } = (await spaceOf(request)).coverage()
  const coveredAt = (bounds: Bounds) => ({ transitions, exercised: differsAt(bounds) })
  const long: string[] = []
  const on: Engine = {
    ...smallEngine(),
    async *walkEach(requests) {
      for (const { bounds } of requests) yield { met: [], walked: {}, covered: coveredAt(bounds) }
    },
    async runCheck({ bounds }, { states }) {
      if (states! > smallStates) long.push(flagsBeyond(bounds, own))
      return { ...quiet, exhausted: false, covered: coveredAt(bounds) }
    },
  }
  const result = { ...quiet, verdict, covered: coveredAt(own) }
  const search = new VariantSearch(on, { request, model, result }, { workers: 1, signal })
  search.departure = departure
  for (const stage of ['sample', 'follow'] as const) await search.take(stage)
  return long
}

test('ZOOKEEPER-4643 leaves the proof in a failover of two servers', async (t) => {
  const found = await findDepartureInFailover(engine, { request: requestOf('zookeeper-4643'), model }, signal)
  t.is(found?.verdict, 'leaves')
  t.like(found!.departure!.request.bounds, { servers: 2, epochs: 2, crashes: 1 })
})

test('a departure gets a third server, then another failover, then the bounds of related bugs', async (t) => {
  const departure = { ...own, epochs: 2, crashes: 1 }
  const long = await listLongRuns('zookeeper-4643', 'holds', () => true, departure)
  t.deepEqual(long.slice(0, 2), ['--servers 3 --epochs 2 --crashes 1', '--servers 3 --epochs 3 --crashes 2'])
  t.true(long.includes('--servers 3 --epochs 3 --transactions 1 --crashes 2 --history 1'))
  t.false(
    long.some((flags) => flags.includes('--forwarded')),
    'request-sent-twice changes another transition',
  )
})

test('an unexercised variant continues from the smallest bounds at which it differs', async (t) => {
  const long = await listLongRuns('zookeeper-4882', 'not exercised', ({ errors }) => errors === 1)
  t.is(long[0], '--servers 3 --errors 1')
})

test('an exercised variant that stays within the proof gets no long runs', async (t) => {
  t.deepEqual(await listLongRuns('zookeeper-4643', 'holds', () => true), [])
})
