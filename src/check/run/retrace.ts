/** Replays a counterexample to annotate it for output: its states, its start-up steps (the "opening"), and where it departs from the spec. */
import type { Counterexample } from '../model/counterexample.js'
import type { ModelWalk } from '../replay/model-walk.js'
import { openingOf, withEveryStep } from '../replay/opening.js'
import { replay } from '../replay/replay-counterexample.js'
import { variantSteps } from '../replay/variant-steps.js'
import { tracePath, type TracedState } from '../traces/spec-trace.js'
import type { Engine } from './context.js'

export interface RetracedPath {
  readonly counterexample: Counterexample
  /** The states of the path, for other tools. */
  readonly trace: readonly TracedState[]
  /** The steps, from 1, in which a variant differs from the spec. */
  readonly variantSteps: readonly number[]
}

/** Adds the opening to a counterexample. It ends before the first step of a variant that differs from the spec. */
export async function retrace(
  on: Pick<Engine, 'replayable'>,
  recorded: Counterexample,
): Promise<RetracedPath> {
  const { request, steps } = recorded
  const walk = await on.replayable(request)
  walk.start(recorded.start)
  const actions = steps.map(({ action }) => action)
  const { variant, ...withoutVariant } = request
  const spec = variant === undefined ? undefined : await on.replayable(withoutVariant)
  const until = spec && firstDifferingStep(recorded, spec)
  const opening = openingOf(walk.plain, walk.state, actions, until)
  const counterexample = withEveryStep(recorded)
  return {
    counterexample: opening === null ? counterexample : { ...counterexample, opening },
    trace: tracePath(walk.plain, walk.state, actions),
    variantSteps: spec === undefined ? [] : variantSteps(walk.plain, spec.plain, walk.state, actions),
  }
}

function firstDifferingStep(recorded: Counterexample, spec: ModelWalk): number {
  const { differs, diverged, steps } = replay(recorded, spec, false)
  return Math.max(1, Math.min(differs ?? Infinity, diverged?.at ?? Infinity, steps.length + 1))
}
