/** Replays a counterexample: are its steps still allowed, and is the violation still there? */
import { oneLine } from '../model/step-lines.js'
import type { Counterexample, PathStep, Violation } from '../model/counterexample.js'
import type { ShownState } from '../model/shown.js'
import { isRefusal, type Refusal, type ModelWalk } from './model-walk.js'
import { isSameState, isSameStep } from './same-step.js'

export interface Replay {
  readonly start: ShownState
  /** The steps that were taken, with their current description. */
  readonly steps: readonly PathStep[]
  /** The step, from 1, that is no longer allowed. */
  readonly diverged: { readonly at: number; readonly refusal: Refusal } | null
  /** The first step, from 1, that differs from the recorded one; 0 for the first state. */
  readonly differs: number | null
  /** The violation after the last of `steps`. */
  readonly violation: Violation | null
  /** The last state. */
  readonly end: ShownState
}

/** Takes the steps until a violation, a refusal, or the end of the path. */
export function replay(counterexample: Counterexample, spec: ModelWalk): Replay {
  const start = spec.start(counterexample.start)
  const steps: PathStep[] = []
  let differs = isSameState(start, counterexample.start) ? null : 0
  const end = (violation: Violation | null, diverged: Replay['diverged'] = null): Replay => ({
    start,
    steps,
    diverged,
    differs,
    violation,
    end: spec.plain.show(spec.state),
  })
  const isSame = (taken: PathStep, recorded: PathStep): boolean => {
    // Of steps that a scenario tells as one, it keeps their words.
    const isWords = steps.length <= (counterexample.opening?.steps ?? 0) && recorded.changes.length === 0
    return isWords
      ? oneLine(taken.text) === oneLine(recorded.text)
      : isSameStep(taken, recorded, spec.processes)
  }
  const atStart = spec.violation(false)
  if (atStart !== null) return end(atStart)
  for (const recorded of counterexample.steps) {
    const taken = spec.step(recorded.action)
    if (isRefusal(taken)) return end(spec.violation(true), { at: steps.length + 1, refusal: taken })
    steps.push(taken)
    if (differs === null && !isSame(taken, recorded)) differs = steps.length
    const broken = spec.violation(false)
    if (broken !== null) return end(broken)
  }
  return end(spec.violation(counterexample.violation.kind === 'goal'))
}
