/** The animation of a counterexample's file, on the variant that it names. */
import { readScenario } from '../../../src/check/files/counterexample-scenario.js'
import { shippedVariants, operationVariants } from '../../../src/check/variants/shipped-variants.js'
import { counterexampleStory } from '../../../src/site/animation/opened/counterexample-story.js'

export function animated(text: string, file: string) {
  const counterexample = readScenario(text, file)
  const id = counterexample.request.variant?.replace(/^.*\/|\.ts$/g, '')
  const variant = [...shippedVariants, ...operationVariants].find((each) => each.id === id)
  const { maker, scenes } = counterexampleStory(counterexample, variant)
  return { steps: counterexample.steps.length, frames: maker.animation.frames, scenes, end: maker.end, maker }
}
