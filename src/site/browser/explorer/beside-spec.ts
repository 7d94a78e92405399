/** Takes the steps of a variant's path on the unchanged spec, as far as it allows them. */
import { modelOf, type Setup } from './setup.js'
import { type Allowed, allowedAfter, cutAt, follow, startOf, type Walked } from './walked-path.js'

export interface BesideSpec {
  readonly walked: Walked
  /** The first step that the spec doesn't allow; null if it allows all. */
  readonly parted: number | null
  /** The steps that the spec allows instead. */
  readonly instead: readonly Allowed[]
}

export function besideSpec(setup: Setup, { model, states, steps }: Walked): BesideSpec {
  const start = startOf(modelOf({ ...setup, variant: null }), model.show(states[0]))
  const walked = follow(
    start,
    steps.map(({ action }) => action),
  )
  const taken = walked.steps.length
  const isWhole = taken === steps.length
  return {
    walked,
    parted: isWhole ? null : taken + 1,
    instead: isWhole ? [] : allowedAfter(cutAt(walked, taken)),
  }
}
