/** Filters a step's violations by `replaces`: the list of rules that a variant (a user's change of the spec) changes on purpose. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { Coverage } from '../coverage/coverage.js'
import { isComparison } from '../model/model.js'
import type { Broken } from './statements.js'

/** Whether a violation or a difference belongs to the change that the variant declares. Excused differences are recorded. */
function isIntended(broken: Broken, replaces: readonly string[], coverage: Coverage | undefined): boolean {
  if (broken.difference === undefined) return !broken.isOwn && replaces.includes(broken.rule)
  const { changes, ...difference } = broken.difference
  const rule = changes.find((each) => replaces.includes(each))
  if (rule !== undefined) coverage?.excused.add({ rule, ...difference })
  return rule !== undefined
}

/**
 * Checks a step's contracts: the invariants that state the outcome of the spec's own requests and handshakes. A step in which a
 * variant differs on purpose has none, since one replaced rule can change the whole outcome.
 */
export function checkContracts(
  differences: readonly Broken[],
  variant: Variant | undefined,
  check: () => readonly Broken[],
): readonly Broken[] {
  if (differences.some((each) => isIntended(each, variant?.replaces ?? [], undefined))) return []
  return check().map((each) => ({ ...each, isContract: true }))
}

/** Drops the intended violations. A remaining difference from the spec gets a hint: the rule to add to `replaces`. */
export function unexcused(
  broken: readonly Broken[],
  replaces: readonly string[],
  coverage: Coverage | undefined,
): readonly Broken[] {
  const left = broken.filter((each) => !isIntended(each, replaces, coverage))
  const hintFor = (compared: Broken): string => {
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

const withHint = (rule: string, { found }: Broken): string =>
  `${rule} is changed: ${found}. If that is meant, add replaces: ['${rule}'] to the variant`
