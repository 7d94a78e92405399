/** The search follows a departure from the proof, or the first difference of a variant that its own bounds don't exercise. */
// runner: computes, large
import test from 'ava'
import { engine } from '../../../src/check/io/engine.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { findDepartureInFailover } from '../../../src/check/run/search/search-departure.js'
import { statesFor } from '../../../src/check/larger-bounds/probe.js'
import { type Bounds, flagsBeyond } from '../../../src/check/larger-bounds/raise-bounds.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { idleEngine, modelNamed, quietResult, signal, startSearch } from './search-beyond.js'

const model = modelNamed('ensemble')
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
  const { transitions } = (await spaceOf(request)).coverage()
  const coveredAt = (bounds: Bounds) => ({ transitions, exercised: differsAt(bounds) })
  const { on, asked } = idleEngine(coveredAt)
  const result = { ...(await quietResult()), verdict, covered: coveredAt(own) }
  await startSearch(
    { request, model, result },
    { on, findDeparture: async () => departure, stages: ['sample', 'follow'] },
  )
  return asked.flatMap(({ bounds, states = 0 }) => (states > statesFor({}) ? [flagsBeyond(bounds, own)] : []))
}

test('ZOOKEEPER-4643 leaves the proof in a failover of two servers', async (t) => {
  const found = await findDepartureInFailover(
    { request: requestOf('zookeeper-4643'), model },
    { on: engine, workers: 1, signal },
  )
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
