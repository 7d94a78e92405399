/** Which steps of a path are shown as one. */
// runner: computes
import test from 'ava'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { openingOf } from '../../../src/check/replay/opening.js'
import { readCounterexampleFile } from '../../../src/check/io/counterexample-files.js'
import { engine } from '../../../src/check/io/engine.js'
import { retrace } from '../../../src/check/run/retrace.js'
import { keptCounterexamples } from '../../support/kept-counterexamples.js'
import { model } from '../../support/lease-model.js'

test('there are such counterexamples, some with an opening and some without', (t) => {
  const openings = keptCounterexamples().map((file) => readCounterexampleFile(file).opening)
  t.true(openings.filter((each) => each !== undefined).length >= 15)
  t.true(openings.includes(undefined))
})

test('the opening ends before a step that a variant changes', async (t) => {
  const whole = readCounterexampleFile('docs/bugs/zookeeper-4643.txt')
  const { counterexample } = await retrace(engine, whole)
  const { plain, state } = await engine.replayable(whole.request)
  const actions = whole.steps.map(({ action }) => action)
  t.is(counterexample.opening?.steps, openingOf(plain, state, actions)?.steps)
  // Of a path that the spec takes otherwise from its sixth step on.
  t.is(openingOf(plain, state, actions, 6)?.steps, 5)
  t.is(openingOf(plain, state, actions, 3), null)
})

test('a path is shown step by step if it ends within its opening, or its model has none', async (t) => {
  const whole = readCounterexampleFile('docs/bugs/zookeeper-4685.txt')
  const { plain, state } = await engine.replayable(whole.request)
  const actions = whole.steps.map(({ action }) => action)
  t.is(openingOf(plain, state, actions.slice(0, whole.opening!.steps)), null)
  const lease = new ModelWalk(model({}))
  t.is(openingOf(lease.plain, lease.state, [{ kind: 'ask', client: 0 }]), null)
})
