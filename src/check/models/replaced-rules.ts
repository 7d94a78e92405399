/** Filters a step's violations by `replaces`: the list of rules that a variant (a user's change of the spec) changes on purpose. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { Coverage } from '../coverage/coverage.js'
import { isComparison } from '../model/model.js'
import type { StepViolation } from './statements.js'

/** Whether a violation or a difference belongs to the change that the variant declares. Excused differences are recorded. */
function isIntended(
  violation: StepViolation,
  replaces: readonly string[],
  coverage: Coverage | undefined,
): boolean {
  if (violation.difference === undefined) return !violation.isOwn && replaces.includes(violation.rule)
  const { changes, ...difference } = violation.difference
  const rule = changes.find((each) => replaces.includes(each))
  if (rule !== undefined) coverage?.excused.add({ rule, ...difference })
  return rule !== undefined
}

/**
 * Checks a step's contracts: the invariants that state the outcome of the spec's own requests and handshakes. A step in which a
 * variant differs on purpose has none, since one replaced rule can change the whole outcome.
 */
export function checkContracts(
  differences: readonly StepViolation[],
  variant: Variant | undefined,
  check: () => readonly StepViolation[],
): readonly StepViolation[] {
  if (differences.some((each) => isIntended(each, variant?.replaces ?? [], undefined))) return []
  return check().map((each) => ({ ...each, isContract: true }))
}

/** Drops the intended violations. A remaining difference from the spec gets a hint: the rule to add to `replaces`. */
export function unexcused(
  violations: readonly StepViolation[],
  replaces: readonly string[],
  coverage: Coverage | undefined,
): readonly StepViolation[] {
  const left = violations.filter((each) => !isIntended(each, replaces, coverage))
  const hintFor = (compared: StepViolation): string => {
    const { changes = [compared.rule] } = compared.difference ?? {}
    // A rule of the spec tells a reader more than one of the variant's own.
    return withHint(changes.find((id) => coverage?.specRules.has(id)) ?? changes[0]!, compared)
  }
  return left.map((each) => {
    const { rule, name } = each
    if (isComparison(each)) return { rule, name, found: hintFor(each) }
    const cause = left.find(({ difference }) => difference?.changes[0] === rule)
    if (cause !== undefined) return { rule, name, found: withHint(rule, cause) }
    const compared = each.isContract && left.find(isComparison)
    return compared ? { rule, name, found: hintFor(compared) } : each
  })
}

/** The rule that a hint names. A saved counterexample has only its text. */
export const hintedRule = (found: string): string | undefined => /^(\S+) is changed: /.exec(found)?.[1]

const withHint = (rule: string, { found }: StepViolation): string =>
  `${rule} is changed: ${found}. If that is meant, add replaces: ['${rule}'] to the variant`
