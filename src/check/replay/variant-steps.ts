/** Finds the steps of a counterexample in which a variant (a user's change of the spec) behaves differently from the spec. */
import type { PingDue } from '../../../spec/ensemble/server-state.js'
import type { AnyModel } from '../model/space.js'
import { canonical } from '../values/canonical.js'

/**
 * Their numbers, from 1. The spec takes each step from the variant's state, so that a step doesn't count merely because an
 * earlier one differed.
 */
export function variantSteps(
  variant: AnyModel,
  spec: AnyModel,
  first: unknown,
  actions: readonly unknown[],
): readonly number[] {
  let state = first
  return actions.flatMap((action, at) => {
    const before = state
    state = variant.next(before, action)
    const shown = canonical(variant.show(state))
    const isSame = orNull(() => canonical(variant.show(spec.next(before, action))) === shown)
    // The spec can't list its actions while any server is in a state that the variant added.
    const isAllowed = orNull(() =>
      (spec.allActions?.(before) ?? spec.actions(before)).map(canonical).includes(canonical(action)),
    )
    // The spec's leaders ping too, although its model leaves that out.
    const isPing = spec.vocabulary?.nameOf(action) === ('PING_DUE' satisfies PingDue['type'])
    return isSame === true && (isAllowed !== false || isPing) ? [] : [at + 1]
  })
}

function orNull(ask: () => boolean): boolean | null {
  try {
    return ask()
  } catch {
    return null
  }
}
