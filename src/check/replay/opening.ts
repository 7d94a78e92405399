/** Collapses a counterexample's start-up steps, before the first request or fault, into one summary step: the "opening". */
import { changesBeside, changesBetween } from '../model/changes.js'
import type { Opening, Counterexample } from '../model/counterexample.js'
import type { AnyModel } from '../model/space.js'

/** Fewer steps than this are shown one by one. */
const minSteps = 3

/** Null if the path has no opening, or ends within it. @param until the opening ends before this step, counted from 1 */
export function openingOf(
  model: AnyModel,
  first: unknown,
  actions: readonly unknown[],
  until = Infinity,
): Opening | null {
  const { vocabulary, processes } = model
  if (vocabulary?.describeOpening === undefined) return null
  const story = actions.findIndex((action) => vocabulary.stages[vocabulary.nameOf(action)] !== 'opening')
  const steps = Math.min(story, until - 1)
  if (steps < minSteps) return null
  const after = actions.slice(0, steps).reduce((state, action) => model.next(state, action), first)
  return {
    steps,
    text: vocabulary.describeOpening(after),
    changes: changesBeside(changesBetween(model.show(first), model.show(after)), [], processes),
  }
}

/** Without an opening, so that every step is shown. */
export function withEveryStep({ opening, ...counterexample }: Counterexample): Counterexample {
  void opening
  return counterexample
}
