/** The rules that a variant can replace: those with an invariant or a goal, and those of machines that are compared with a model. */
import { isComparison } from '../model/model.js'
import { decidingRules } from './service/service-differences.js'
import { systems } from './systems-table.js'
import { defaultsOf } from '../model/model-options.js'

let known: readonly string[] | undefined

/** The ids of all rules with an invariant or a goal. Makes every model once, which takes a moment. */
export function checkedRules(): readonly string[] {
  known ??= [...new Set([...systems.flatMap(rulesOf), ...decidingRules])]
  return known
}

function rulesOf(system: (typeof systems)[number]): readonly string[] {
  const space = system.make(defaultsOf(system), undefined)
  const { invariants, goal } = space.plain
  // A machine that is compared with a model may differ in any of its rules.
  const compared = invariants.some(isComparison) ? space.coverage().transitions : []
  return [...invariants, ...(goal === undefined ? [] : [goal])]
    .map(({ rule }) => rule)
    .concat(compared.flatMap(({ rules }) => rules))
    .filter((rule) => rule !== '')
}
