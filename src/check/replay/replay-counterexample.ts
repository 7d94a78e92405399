/** Replays a counterexample: are its steps still allowed, and is the violation still there? */
import { oneLine } from '../model/step-lines.js'
import { type Counterexample, nothingBroken, type PathStep, type Violation } from '../model/counterexample.js'
import type { ShownState } from '../model/shown.js'
import { toEarlierWording } from './earlier-wording.js'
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
  /** Why a path without a violation doesn't show that the recorded one is gone. */
  readonly undecided?: string
}

/**
 * Takes the steps until a violation, a refusal, or the end of the path.
 * @param validatesRefusal whether the goal is searched for where a step is refused. At large bounds that takes minutes
 */
export function replay(
  counterexample: Counterexample,
  spec: ModelWalk,
  validatesRefusal = true,
): Replay & { readonly hasSameSteps: boolean } {
  const start = spec.start(counterexample.start)
  const steps: PathStep[] = []
  const reword = (text: string) => toEarlierWording(spec.plain.name, text)
  let differs =
    isSameState(start, counterexample.start) || isSameState(start, counterexample.start, reword) ? null : 0
  let hasSameSteps = true
  const end = (violation: Violation | null, diverged: Replay['diverged'] = null) => ({
    start,
    steps,
    diverged,
    differs,
    hasSameSteps,
    violation,
    end: spec.plain.show(spec.state),
  })
  // The argument of `violation` says whether to check the liveness goal too, which needs a search.
  const atStart = spec.violation(false)
  if (atStart !== null) return end(atStart)
  for (const recorded of counterexample.steps) {
    const before = spec.state
    const taken = spec.step(recorded.action)
    if (isRefusal(taken))
      return end(spec.violation(validatesRefusal), { at: steps.length + 1, refusal: taken })
    steps.push(taken)
    if (hasSameSteps && !isAsRecorded(counterexample, steps.length - 1, taken, spec)) {
      // Files of earlier versions have codes as numbers, as traces do.
      const { tracedText: text } = spec.plain.tell(before, taken.action, spec.state)
      hasSameSteps = text !== undefined && isSameStep({ ...taken, text }, recorded, spec.processes, reword)
    }
    if (!hasSameSteps) differs ??= steps.length
    const broken = spec.violation(false)
    // A step can violate several invariants, and the recorded one need not be the first.
    if (broken?.kind === 'invariant')
      return end(spec.broken().find(({ rule }) => rule === counterexample.violation.rule) ?? broken)
    if (broken !== null) return end(broken)
  }
  return end(spec.violation(counterexample.violation.kind === 'goal'))
}

function isAsRecorded(
  { steps, opening }: Counterexample,
  at: number,
  taken: PathStep,
  spec: ModelWalk,
): boolean {
  const recorded = steps[at]!
  // A scenario file summarizes its first steps (`opening`) without their changes, so only their texts can be compared.
  const isWords = at < (opening?.steps ?? 0) && recorded.changes.length === 0
  return isWords
    ? oneLine(taken.text) === oneLine(recorded.text)
    : isSameStep(taken, recorded, spec.processes)
}

/** The most states searched after a path's end. */
const laterStates = 20_000

/**
 * Replays a counterexample for a verdict. A violation is gone only if the behaviour has changed. If the invariant has changed
 * instead, it may notice the same bug a few steps later, so the path is continued.
 */
export function validateReplay(counterexample: Counterexample, spec: ModelWalk): Replay {
  const { hasSameSteps, ...replayed } = replay(counterexample, spec)
  const recorded = counterexample.violation
  const { rule, kind } = recorded
  if (replayed.violation !== null || rule === nothingBroken.rule) return replayed
  if (kind !== 'invariant' && kind !== 'goal') return replayed
  const { invariants, goal } = spec.plain
  const checks = (kind === 'goal' ? (goal ? [goal] : []) : invariants).filter((each) => each.rule === rule)
  if (checks.length === 0) return { ...replayed, undecided: `${rule} is not checked here` }
  if (kind === 'goal')
    return spec.hasGivenUp
      ? { ...replayed, undecided: `the search for the goal ${rule} reached its limit` }
      : replayed

  const isUnchanged = replayed.diverged === null && hasSameSteps
  // The behaviour has changed, and the same invariant still exists: the bug is fixed.
  if (!isUnchanged && checks.some(({ name }) => name === recorded.name)) return replayed
  const later = spec.wayToViolation(rule, laterStates)
  if (later === null)
    return isUnchanged
      ? { ...replayed, undecided: `every step does what it did, so ${rule} itself has changed` }
      : replayed
  const steps = [...replayed.steps, ...spec.take(later).steps]
  const violation = spec.broken().find((each) => each.rule === rule)!
  const differs = replayed.differs ?? replayed.steps.length + 1
  return { ...replayed, steps, differs, violation, end: spec.plain.show(spec.state) }
}
