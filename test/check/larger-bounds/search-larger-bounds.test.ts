/** The search beyond the bounds of a variant that holds: its order, and its limits. */
import test from 'ava'
import type { Covered } from '../../../src/check/coverage/coverage.js'
import { boundsToWalk, byDemand } from '../../../src/check/larger-bounds/demanded-bounds.js'
import { boundsAbove } from '../../../src/check/larger-bounds/raise-bounds.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { type CheckOptions, engine, type Engine } from '../../../src/check/io/engine.js'
import { findViolation } from '../../../src/check/io/search-larger-bounds.js'
import { smallEngine } from '../../support/small-engine.js'

const modelNamed = (name: string) => engine.models.find((model) => model.name === name)!

/** A run in which a variant's change handles an event. */
const changing = (machine: string, event: string): Covered => ({
  exercised: true,
  transitions: [{ machine, source: '', event, turn: 1, actions: [], rules: [], taken: 1, change: 'changed' }],
})

const firstRaised = (name: string, covered: Covered): string | undefined => {
  const model = modelNamed(name)
  return byDemand(boundsAbove(defaultsOf(model), model), model, covered)[0]?.raised
}

test('the faults that a change handles come first, then other faults', (t) => {
  t.is(firstRaised('ensemble', changing('follower', 'DISK_ERROR')), 'errors')
  t.is(firstRaised('ensemble', changing('leader', 'CLOSED')), 'partitions')
  t.is(firstRaised('ensemble', changing('server', 'START')), 'crashes')
  t.is(firstRaised('ensemble', changing('follower', 'PROPOSAL')), 'crashes')
  t.is(firstRaised('election', changing('election', 'LOOK')), 'lapses')
})

test('where a change makes no difference, bounds that bring about its events are tried first', (t) => {
  const model = modelNamed('restoration')
  const bounds = { ...defaultsOf(model), crashes: 0 }
  const tried = boundsToWalk(bounds, model, changing('restoration', 'LEADS'))
  const later = tried.findIndex((each) => each['later'] === true)
  const transactions = tried.findIndex((each) => each['transactions'] === 2)
  t.true(later < transactions, `${later} ${transactions}`)
})

test('limits count states, so that a busy machine reaches the same verdict', async (t) => {
  const asked: CheckOptions[] = []
  const model = modelNamed('ensemble')
  const request = { model: 'ensemble', bounds: defaultsOf(model) }
  const small = smallEngine()
  const result = await small.runCheck(request, {} as CheckOptions, () => {}, new AbortController().signal)
  const on: Engine = {
    ...small,
    async runCheck(_, options) {
      asked.push(options)
      const distinct = asked.length === 2 ? 10 : options.states!
      return { ...result, violations: [], distinct, exhausted: distinct === 10 }
    },
  }
  const run = { request, model, result }
  const signal = new AbortController().signal
  const { ranked, explored, begun } = await findViolation(on, run, signal, { states: 80_000 })
  t.deepEqual(
    asked.map(({ states, workers }) => [states, workers]),
    [40_000, 20_000, 19_995, 9998].map((states) => [states, 1]),
  )
  t.deepEqual(explored, [ranked[1]])
  t.deepEqual(begun, [ranked[0], ranked[2], ranked[3]])
})
