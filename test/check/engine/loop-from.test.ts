/** An unreachable goal in a system that never stops: the counterexample ends with the loop, in every format. */
// runner: computes
import test from 'ava'
import { readJson, writeJson } from '../../../src/check/files/counterexample-json.js'
import { readScenario, writeScenario } from '../../../src/check/files/counterexample-scenario.js'
import type { Model } from '../../../src/check/model/model.js'
import { formatCounterexample } from '../../../src/check/report/format-counterexample.js'
import { modelSpace } from '../../../src/check/spaces/model-space.js'
import { sequenceOf } from '../../../src/diagram/sequence/sequence.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { noPaint } from '../../../src/base/text/colors.js'

type Ball = 'held' | 'left' | 'right' | 'out'

/** Two players who never miss: once served, the ball is not out any more. */
const rally: Model<{ readonly ball: Ball }, string> = {
  name: 'rally',
  processes: [],
  initial: () => [{ ball: 'held' }],
  actions: ({ ball }) => (ball === 'held' ? ['serve', 'drop'] : ball === 'out' ? [] : ['return']),
  next: ({ ball }, action) => ({
    ball: action === 'drop' ? 'out' : ball === 'left' ? 'right' : 'left',
  }),
  invariants: [],
  mayEnd: ({ ball }) => ball === 'out',
  goal: {
    rule: 'RALLY-1',
    name: 'a rally can end',
    holds: ({ ball }) => ball === 'out',
    isFault: () => false,
  },
  tell: (_, action) => ({ text: action, rules: [] }),
  show: ({ ball }) => ({ ball }),
}

test('the steps that continue for ever are shown, not the first state from which the goal is lost', async (t) => {
  const { violations } = await exploreSpace(modelSpace(rally), { request: requestOf('rally') })
  const found = violations[0]!
  t.is(found.loop, 2)
  t.deepEqual(
    found.steps.map(({ text }) => text),
    ['serve', 'return', 'return'],
  )
  t.deepEqual(found.steps[0]!.changes[0]!.after, found.steps[2]!.changes[0]!.after)
  t.regex(
    formatCounterexample(found, { width: 80, paint: noPaint }),
    /\n  1  serve\n.*\nrepeats for ever:\n  2  return\n/,
  )
  t.deepEqual(
    sequenceOf(found).steps.map(({ label }) => label),
    ['1', '↻2', '↻3'],
  )
  t.is(readJson(writeJson(found), 'a file').loop, 2)
  t.is(readScenario(writeScenario(found), 'a file').loop, 2)
})
