/** The saved counterexamples: their texts are current, and their openings hide nothing important. */
// runner: computes
import test from 'ava'
import type { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { replay } from '../../../src/check/replay/replay-counterexample.js'
import { isSameState } from '../../../src/check/replay/same-step.js'
import { readCounterexampleFile } from '../../../src/check/io/counterexample-files.js'
import { engine } from '../../../src/check/io/engine.js'
import { keptCounterexamples } from '../../support/kept-counterexamples.js'

for (const file of keptCounterexamples()) {
  const counterexample = readCounterexampleFile(file)
  const { request, steps, opening } = counterexample

  test(`${file} says what the spec says now (npm run generate scenarios:renew)`, async (t) => {
    const { differs, diverged } = replay(counterexample, await engine.replayable(request))
    t.deepEqual({ differs, diverged }, { differs: null, diverged: null })
  })

  if (opening === undefined || request.variant === undefined) continue
  test(`${file}: its first ${opening.steps} steps are the spec's own, and come to the same`, async (t) => {
    const { model, bounds } = request
    const actions = steps.slice(0, opening.steps).map(({ action }) => action)
    const [changed, asItIs] = [await engine.replayable(request), await engine.replayable({ model, bounds })]
    for (const walk of [changed, asItIs]) {
      walk.start(counterexample.start)
      t.is((walk as ModelWalk<unknown, unknown>).take(actions).refusal, null)
    }
    t.true(isSameState(changed.plain.show(changed.state), asItIs.plain.show(asItIs.state)))
  })
}
