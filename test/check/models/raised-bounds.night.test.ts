/**
 * The spec holds when a default bound is raised by one: variants are often checked there. `npm run task check:bounds -- --pairs 20000`
 * goes deeper, and raises two at a time as well.
 */
// runner: computes
import test from 'ava'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { flagsBeyond } from '../../../src/check/larger-bounds/raise-bounds.js'
import { exploreRaised, raisedAlone } from '../../../tools/check/raised-bounds.js'

/** Larger models are explored so far. */
const maxStates = 5000

for (const model of builtInModels)
  test.serial(
    `${model.name} holds with each bound raised by one, in its first ${maxStates} states`,
    async (t) => {
      t.timeout(900_000)
      for (const raised of raisedAlone(model)) {
        const { verdict, distinct, violations } = await exploreRaised(model, raised, maxStates)
        const flags = flagsBeyond(raised.bounds, defaultsOf(model))
        t.deepEqual(violations, [], flags)
        t.log(`${flags}: ${verdict === 'holds' ? `all ${distinct}` : `the first ${distinct}`} states`)
      }
    },
  )
