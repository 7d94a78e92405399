/**
 * Replays each counterexample on the plain machines before it is shown. One that doesn't replay is a bug in the checker, and
 * reported as such.
 */
import type { Counterexample, ModelRequest, Violation } from '../model/counterexample.js'
import { keyOf, thrown } from '../model/findings.js'
import type { AnyModel } from '../model/space.js'
import { canonical } from '../values/canonical.js'
import { counterexampleFrom, ModelWalk, isRefusal } from './model-walk.js'

/** The most states searched for a path to the goal. */
const goalStates = 1000

/** The rule of violations that report a bug in the checker. */
const checkerRule = 'checker'

/** The counterexample according to the plain model: the steps that it allows, and the violation after them. */
export function confirmed(
  model: AnyModel,
  request: ModelRequest,
  first: unknown,
  actions: readonly unknown[],
  violation: Violation,
): Counterexample {
  const walk = new ModelWalk(model, first)
  const { taken, found } = replayed(walk, actions, violation)
  return counterexampleFrom(model, request, first, actions.slice(0, taken), found)
}

function replayed(
  walk: ModelWalk,
  actions: readonly unknown[],
  violation: Violation,
): { readonly taken: number; readonly found: Violation } {
  let taken = 0
  try {
    for (const action of actions) {
      if (isRefusal(walk.step(action))) {
        const why = `step ${taken + 1}, ${canonical(action)}, is not allowed there`
        return { taken, found: notReplayed(violation, why) }
      }
      taken++
    }
    return { taken, found: foundAt(walk, violation) }
  } catch (error) {
    return { taken, found: thrown(error) }
  }
}

/** The violation in the state that the replay reached. With symmetry, processes may have other names there. */
function foundAt(walk: ModelWalk, violation: Violation): Violation {
  // An error may not recur, so the original one is reported.
  if (violation.kind === 'error') return violation
  if (violation.kind === 'goal')
    return walk.wayToGoal(goalStates) === 'found'
      ? notReplayed(violation, 'there is a way to the goal')
      : violation
  const broken =
    violation.kind === 'invariant' ? walk.broken() : [walk.violation(false)].filter((each) => each !== null)
  return (
    broken.find((each) => keyOf(each) === keyOf(violation)) ??
    broken[0] ??
    notReplayed(violation, 'that state violates nothing')
  )
}

/** @param why what the plain machines do instead, after the steps that they take */
export function notReplayed({ rule, name }: Pick<Violation, 'rule' | 'name'>, why: string): Violation {
  return {
    kind: 'error',
    rule: checkerRule,
    name: 'a counterexample must replay on the plain machines',
    found:
      `reported as a violation of ${rule} (${name}), but ${why}. This says nothing about the spec or the variant: it is a bug in zoospec, ` +
      'or a function returns different results for the same arguments. Please report it with this output, the command and its files',
  }
}
