/** Differential check of a user's variant of the machine `permission`: compares a decision with the spec's, and names the changed rules. */
import type { PermissionContext, PermissionEvent } from '../../../../spec/acl/permission-machine.js'
import type { PureStep } from '../../../core/machine/compile-pure.js'
import { isSameValue } from '../../../core/machine/same-value.js'
import { formatAcl } from '../format-codes.js'
import { type StepViolation, comparison, differs } from '../statements.js'
import { permissionRulesOf } from '../tree/tree-differences.js'

export const permitAlike = comparison('ACL-50', 'permit the same requests')

/** A step; null if the machine ignores the request. */
type Step = PureStep<PermissionContext> | null

export function permissionDifferences(
  { op, znode, parent }: PermissionEvent,
  found: Step,
  expected: Step,
): readonly StepViolation[] {
  if (found?.value === expected?.value) return []
  const hasSameAcl = isSameValue(found?.context.acl, expected?.context.acl)
  const needsSame = hasSameAcl && found?.context.perms === expected?.context.perms
  // The first transition chooses the permission and the ACL. If both choose alike, their last checks have decided.
  const decisionOf = (step: Step) => {
    const rules = step?.transition.rules ?? []
    return { outcome: step?.value ?? 'no answer', rules: needsSame ? lastCheck(rules) : rules.slice(0, 1) }
  }
  const [variant, spec] = [decisionOf(found), decisionOf(expected)]
  // Users are advised to list the first of these rules in `replaces`. ACL-50 covers every operation, so it comes last.
  const changes = needsSame ? spec.rules : [...permissionRulesOf(op), 'ACL-50']
  const example = `${op} of a znode with ${formatAcl(znode)}, below one with ${formatAcl(parent)}`
  return [differs(permitAlike, { variant, spec, example }, changes)]
}

/** The rule of a step's last check. ACL-24 only defines the match that ACL-23 requires, so the two count as one. */
const lastCheck = (rules: readonly string[]) => rules.slice(rules.at(-1) === 'ACL-24' ? -2 : -1)
