/** Every scenario of ensembles is an animation of the steps that the spec takes. */
// runner: computes
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { tellScenario } from '../../../src/check/scenario/told-scenario.js'
import { scenarioStory } from '../../../src/site/animation/opened/scenario-story.js'

for (const subsystem of ['ensemble', 'reconfiguration', 'restoration'])
  test(`scenarios of ${subsystem} are films`, (t) => {
    for (const name of readdirSync(`spec/${subsystem}/scenarios`)) {
      const text = readFileSync(`spec/${subsystem}/scenarios/${name}`, 'utf8')
      // An animation of a reconfig skips the two blocks that set up and start the ensemble.
      const skipped = subsystem === 'reconfiguration' ? 2 : 0
      const steps = tellScenario(text, name)
        .blocks.slice(skipped)
        .flatMap((block) => block.steps)
      t.is(scenarioStory(text, name).maker.animation.frames.length, steps.length + 1, name)
    }
  })
