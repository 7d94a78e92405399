/** The spec's machines as models run them: compiled, with each transition counted. A variant's machine is also compared with the spec's. */
import type { AnyStateMachine } from 'xstate'
import { varied, type Variant } from '../../../spec/variants/variant.js'
import { compilePure } from '../../core/machine/compile-pure.js'
import { type Steady, steadyByXstate, stepOf, withOneState } from '../../core/machine/compile-steady.js'
import type { Transition } from '../../core/machine/structure.js'
import type { Coverage } from './coverage.js'
import { failingIn, isSameOutcome, type Pure, PureSteps } from './pure-steps.js'

/** @param coverage counts the transitions */
export function coveredMachine<Machine extends AnyStateMachine>(
  machine: Machine,
  variant: Variant | undefined,
  coverage: Coverage,
): Pure<Machine> {
  expectDifference(machine, variant, coverage)
  return covered(machine, varied(machine, variant), coverage)
}

/** The same for a machine with one state (`compile-steady.ts`). If a variant adds states, xstate runs it, and nothing is counted. */
export function coveredSteady<Machine extends AnyStateMachine>(
  machine: Machine,
  variant: Variant | undefined,
  coverage: Coverage,
): Steady<Machine> {
  const made = varied(machine, variant)
  const usual = withOneState(machine)
  const one = made === machine ? usual : withOneState(made)
  if (usual === null || one === null) return steadyByXstate(made)
  expectDifference(machine, variant, coverage)
  return stepOf<Machine>(covered(usual, one, coverage) as Parameters<typeof stepOf>[0])
}

/** Also for a change that returns the same machine: then no state shows a difference. */
function expectDifference({ id }: AnyStateMachine, variant: Variant | undefined, coverage: Coverage): void {
  if (variant?.machines[id] !== undefined) coverage.expectDifference()
}

function covered<Machine extends AnyStateMachine>(
  machine: Machine,
  made: Machine,
  coverage: Coverage,
): Pure<Machine> {
  coverage.add(machine, made)
  const compiled = compilePure(made, (taken) => coverage.take(taken))
  return made === machine ? compiled : comparedWithSpec(machine, made, compiled, coverage)
}

/** A variant's machine that checks its own steps, and reports each that differs from the spec's. */
function comparedWithSpec<Machine extends AnyStateMachine>(
  machine: Machine,
  made: Machine,
  compiled: Pure<Machine>,
  coverage: Coverage,
): Pure<Machine> {
  const pure = new PureSteps(made)
  /** Those of the last step of `variant` or `spec`. */
  const transitions: Transition[] = []
  const record = (transition: Transition) => void transitions.push(transition)
  const [variant, spec] = [compilePure(made, record), compilePure(machine, record)]
  const specStates = new Set(spec.values)
  /** The spec's outcome; null where its machine lacks the state or variables that the variant added. */
  const bySpec = <Result>(value: string, step: () => Result): Result | null =>
    specStates.has(value) ? orNull(step) : null
  return {
    ...compiled,
    step(value, context, event) {
      const outcome = failingIn(machine.id, value, event, () =>
        compiled.step(value, frozen(context), frozen(event)),
      )
      const taken = pure.checkStep({ value, context, event, outcome })
      transitions.length = 0
      const expected = bySpec(value, () => spec.step(value, context, event))
      // If the variant ignores the event, the spec's transition is the one that differs.
      if (!isSameOutcome(outcome, expected)) coverage.differ(outcome === null ? transitions : taken)
      return outcome
    },
    can(value, context, event) {
      const can = failingIn(machine.id, value, event, () => compiled.can(value, frozen(context), frozen(event)))
      pure.checkGuards(value, context, event, can)
      const expected = bySpec(value, () => spec.can(value, context, event)) ?? false
      if (can === expected) return can
      // The machine that takes the event shows which transition differs.
      transitions.length = 0
      orNull(() => (can ? variant : spec).step(value, context, event))
      coverage.differ(transitions)
      return can
    },
  }
}

function orNull<Result>(step: () => Result): Result | null {
  try {
    return step()
  } catch {
    return null
  }
}

/**
 * Deep-freezes plain data, so that no guard or action can change a shared state.
 * The value itself, frozen with all that it holds. What is frozen already is taken for frozen throughout.
 */
function frozen<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value) || ArrayBuffer.isView(value)) return value
  Object.freeze(value)
  for (const inner of Object.values(value)) frozen(inner)
  return value
}
