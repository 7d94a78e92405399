/** Instruments the machine `watchLife` (one watch's lifecycle), or a user's variant of it, so that memoized steps still count for coverage. */
import { type Variant, varied } from '../../../../spec/variants/variant.js'
import { watchLifeMachine } from '../../../../spec/watcher/watch-life-machine.js'
import { type Life, standardLife } from '../../../../spec/watcher/watch-lives.js'
import { compilePure } from '../../../core/machine/compile-pure.js'
import type { Transition } from '../../../core/machine/structure.js'
import { Coverage } from '../../coverage/coverage.js'
import { coveredMachine } from '../../coverage/covered-steps.js'

export interface LifeSteps {
  /** The transitions of the observed steps that the variant changes. */
  readonly changed: readonly Transition[]
  /** Adds the steps to the coverage. Call it at each use of their cached outcome. */
  count(differs: boolean): void
}

export interface VariedLife extends Life {
  readonly isChanged: boolean
  /** Runs steps without counting them, since their outcome is cached. */
  observe(steps: () => void): LifeSteps
}

export function variedLife(variant: Variant | undefined, coverage: Coverage): VariedLife {
  const isChanged = variant?.machines[watchLifeMachine.id] !== undefined
  const made = varied(watchLifeMachine, variant)
  const uncounted = new Coverage()
  /** The spec's transitions for the same events: a removed one differs where the variant takes none. */
  let bySpec: Transition[] = []
  const observe = (steps: () => void): LifeSteps => {
    const usual = (bySpec = [])
    const taken = uncounted.observe(steps)
    const all = taken.map(({ definition }) => definition)
    return {
      changed: all.filter((_, at) => taken[at]!.count.change !== undefined),
      count(differs) {
        for (const each of all) coverage.take(each)
        if (differs && isChanged) coverage.differ([...all, ...usual])
      },
    }
  }
  if (!isChanged) return { ...standardLife, isChanged, observe }
  coverage.add(watchLifeMachine, made)
  coverage.expectDifference()
  const own = coveredMachine(watchLifeMachine, { ...variant, machines: { watchLife: () => made } }, uncounted)
  const spec = compilePure(watchLifeMachine, (taken) => void bySpec.push(taken))
  const step: Life['step'] = (value, context, event) => {
    // The spec's step runs only to fill `bySpec`.
    if (spec.values.includes(value)) spec.step(value, context, event)
    return own.step(value, context, event)
  }
  return { ...own, step, isChanged, observe }
}
