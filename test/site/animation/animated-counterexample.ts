/** The animation of a counterexample's file, on the variant that it names. */
import { readScenario } from '../../../src/check/files/counterexample-scenario.js'
import { counterexampleStory } from '../../../src/site/animation/opened/counterexample-story.js'
import { findVariant } from '../../../src/site/explorer/shipped-variants.js'

/** Null if its model has no animation. */
export function tryToAnimate(text: string, file: string) {
  const counterexample = readScenario(text, file)
  const story = counterexampleStory(counterexample, findVariant(counterexample.request.variant))
  if (story === null) return null
  const { maker, scenes } = story
  return { steps: counterexample.steps.length, frames: maker.animation.frames, scenes, end: maker.end, maker }
}

export const animated = (text: string, file: string) => tryToAnimate(text, file)!
