/**
 * Compiles the spec's xstate machines to step functions for the checker's models, instrumented for transition coverage. If a
 * variant (a user's change of the spec) alters a machine, its steps are also compared with the original's.
 */
import type { AnyStateMachine, ContextFrom } from 'xstate'
import { varied, type Variant } from '../../../spec/variants/variant.js'
import { compilePure, firstContext, type PureState } from '../../core/machine/compile-pure.js'
import { type SteadyStep, steadyByXstate, stepOf, withOneState } from '../../core/machine/compile-steady.js'
import { isSameValue } from '../../core/machine/same-value.js'
import type { Transition } from '../../core/machine/structure.js'
import { frozen } from '../values/frozen.js'
import type { Coverage } from './coverage.js'
import { explainsRefusal } from './false-guards.js'
import { refuseLostVariables } from './kept-variables.js'
import {
  failingIn,
  impure,
  isSameOutcome,
  MachineFailure,
  type PureMachineOf,
  PureSteps,
} from './pure-steps.js'
import { changedSteps, transitionsOf } from './transitions-of.js'
import { XstateSample } from './xstate-sample.js'

type CoveredMachine<Machine extends AnyStateMachine> = Omit<PureMachineOf<Machine>, 'initial'> & {
  /** The first state for the machine's input, with the context that the machine makes of it. */
  initial(input?: unknown): PureState<ContextFrom<Machine>>
}

/** @param coverage counts the transitions */
export function coveredMachine<Machine extends AnyStateMachine>(
  machine: Machine,
  variant: Variant | undefined,
  coverage: Coverage,
): CoveredMachine<Machine> {
  expectDifference(machine, variant, coverage)
  return covered(machine, varied(machine, variant), coverage, variant?.machines[machine.id])
}

/** A variant's machine without counts and repetitions, for steps that are compared with those of {@link coveredMachine}. */
export function uncountedMachine<Machine extends AnyStateMachine>(
  machine: Machine,
  variant: Variant | undefined,
): CoveredMachine<Machine> {
  const made = varied(machine, variant)
  const compiled = compilePure(made)
  return {
    ...compiled,
    initial: (input) => compiled.initial(firstContext(made, input), input),
    step: (value, context, event) =>
      failingIn(machine.id, value, event, () => compiled.step(value, context, event)),
    can: (value, context, event) =>
      failingIn(machine.id, value, event, () => compiled.can(value, context, event)),
  }
}

/** {@link coveredMachine} for a machine with one state (`compile-steady.ts`). If a variant adds states, xstate runs it, and nothing is counted. */
export function coveredSteady<Machine extends AnyStateMachine>(
  machine: Machine,
  variant: Variant | undefined,
  coverage: Coverage,
): SteadyStep<Machine> {
  const made = varied(machine, variant)
  const usual = withOneState(machine)
  const one = made === machine ? usual : withOneState(made)
  if (usual === null || one === null) {
    const step = steadyByXstate(made)
    return (context, event) => {
      const after = step(context, event)
      if (after !== null) refuseLostVariables(machine.id, context, after)
      return after
    }
  }
  expectDifference(machine, variant, coverage)
  return stepOf<Machine>(covered(usual, one, coverage) as Parameters<typeof stepOf>[0])
}

/** Requires a difference even if the variant's change returns the same machine. Such a run ends as "not exercised". */
function expectDifference({ id }: AnyStateMachine, variant: Variant | undefined, coverage: Coverage): void {
  if (variant?.machines[id] !== undefined) coverage.expectDifference()
}

function covered<Machine extends AnyStateMachine>(
  machine: Machine,
  made: Machine,
  coverage: Coverage,
  change?: object,
): CoveredMachine<Machine> {
  coverage.add(machine, made)
  // The plain actions of a recipe are its application's work. Those of a variant may assert something.
  const compiled = compilePure(made, (taken) => coverage.take(taken), made === machine ? 'named' : 'called')
  if (made !== machine)
    return comparedWithSpec(machine, made, compiled, coverage, new PureSteps(made, change))
  return { ...compiled, initial: (input) => compiled.initial(firstContext(made, input), input) }
}

/** Wraps `made`, the variant's version of `machine`: tests the steps that can run changed code for purity, and reports those that differ. */
function comparedWithSpec<Machine extends AnyStateMachine>(
  machine: Machine,
  made: Machine,
  compiled: PureMachineOf<Machine>,
  coverage: Coverage,
  pure: PureSteps<Machine>,
): CoveredMachine<Machine> {
  const sample = new XstateSample(made)
  /** The transitions of the last step of `variant` or `spec`. */
  const transitions: Transition[] = []
  const record = (transition: Transition) => void transitions.push(transition)
  const [variant, spec] = [compilePure(made, record), compilePure(machine, record)]
  const hasWildcard = transitionsOf(made).some(({ event }) => event === '*')
  const runsChange = changedSteps(machine, made)
  /** An assignment shows in the context, and no model knows the name of an action that the variant has added. */
  const isEffect = (name: string): boolean => {
    const action: unknown = machine.implementations.actions[name]
    return action !== undefined && !('assignment' in (action as object))
  }
  const specStates = new Set(spec.values)
  /** The spec's outcome; null where its machine lacks the state or variables that the variant added. */
  const bySpec = <Result>(value: string, step: () => Result): Result | null =>
    specStates.has(value) ? orNull(step) : null
  function protect(context: unknown, event: unknown): void {
    coverage.changedCalls++
    frozen(context)
    frozen(event)
  }
  return {
    ...compiled,
    initial(input) {
      coverage.changedCalls++
      const start = () =>
        failingIn(machine.id, 'its first state', { type: 'the start' }, () =>
          compiled.initial(frozen(firstContext(made, frozen(input))), input),
        )
      const first = start()
      if (!isSameValue(first, start()))
        throw new MachineFailure(`machine ${machine.id}, at the start: ${impure}`)
      if (sample.isDue()) sample.compareStart(input, first)
      const usual = spec.initial(firstContext(machine, input), input)
      refuseLostVariables(machine.id, usual.context, first.context)
      coverage.added.compare(machine.id, first.context, usual.context)
      // A new variable alone makes no difference yet.
      const context = { ...(first.context as object), ...(usual.context as object) }
      if (!isSameValue(first, { ...usual, context })) coverage.differ([])
      return first
    },
    step(value, context, event) {
      const isChanged = runsChange(value, event)
      if (isChanged) protect(context, event)
      const outcome = failingIn(machine.id, value, event, () => compiled.step(value, context, event))
      if (explainsRefusal()) return outcome
      const taken = isChanged ? pure.checkStep({ value, context, event, outcome }) : []
      if (sample.isDue(taken)) sample.compareStep({ value, context }, event, outcome)
      if (outcome !== null) refuseLostVariables(machine.id, context, outcome.context)
      if (!isChanged) return outcome
      transitions.length = 0
      const expected = bySpec(value, () => spec.step(value, context, event))
      if (isSameOutcome(outcome, expected, isEffect)) return outcome
      // If the variant ignores the event, the spec's transition is the one that differs.
      coverage.differ(outcome === null ? transitions : taken, transitions)
      coverage.added.compare(machine.id, outcome?.context, expected?.context ?? context)
      return outcome
    },
    can(value, context, event) {
      const isChanged = runsChange(value, event)
      if (isChanged) protect(context, event)
      const can = failingIn(machine.id, value, event, () => compiled.can(value, context, event))
      if (!isChanged) return can
      pure.checkGuards(value, context, event, can)
      // A model never takes a step that `can` denies, so only this compares it.
      if (!can && sample.isDue())
        sample.compareStep({ value, context }, event, variant.step(value, context, event))
      const expected = bySpec(value, () => spec.can(value, context, event)) ?? false
      // A `'*'` that ignores an event is exercised by it, although no model takes that step.
      if (!can && !expected && hasWildcard) {
        transitions.length = 0
        if (
          variant.step(value, context, event) !== null &&
          bySpec(value, () => spec.step(value, context, event)) === null
        ) {
          for (const each of transitions) coverage.take(each)
          coverage.differ(transitions)
        }
      }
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
