/** Differential check of a user's variant of the machine `acl`: compares a decision with the spec's, and names the rules that changed. */
import { type AclContext, type AclEvent, aclMachine } from '../../../../spec/acl/acl-machine.js'
import { compilePure } from '../../../core/machine/compile-pure.js'
import type { StepDecision } from '../../coverage/excused.js'
import { transitionsOf } from '../../coverage/transitions-of.js'
import { type StepViolation, comparison, differs } from '../statements.js'

export const decideAlike = comparison('ACL-20', 'decide alike')

const machine = compilePure(aclMachine)
const transitions = transitionsOf(aclMachine)

/** These rules share a transition with others, and decide only for entries of their scheme. */
const schemeOfRule: Readonly<Record<string, string>> = {
  'ACL-42': 'digest',
  'ACL-46': 'sasl',
  'ACL-47': 'x509',
}

/** @param variant the state in which the variant's machine answers, and the rules of its step */
export function aclDifferences(
  client: AclContext,
  event: AclEvent,
  variant: StepDecision,
  example: () => string,
): readonly StepViolation[] {
  const { value, transition } = machine.step('asked', client, event)!
  if (value === variant.outcome) return []
  const spec = { outcome: value, rules: transition.rules }
  const schemes = event.type === 'PROVE' ? [] : (event.acl ?? []).map(({ id }) => id.scheme)
  // ACL-24 only says whom an entry matches, so it can't excuse a permission that no entry has.
  const lacksBit = event.type === 'JUDGE' && event.acl.every(({ perms }) => (perms & event.perms) === 0)
  const rules = changedRules(event, variant, spec).filter((rule) => !(lacksBit && rule === 'ACL-24'))
  const applying = rules.filter((rule) => !(rule in schemeOfRule) || schemes.includes(schemeOfRule[rule]!))
  return [differs(decideAlike, { variant, spec, example: example() }, applying.length > 0 ? applying : rules)]
}

/** The first transition whose guard holds decides. So the earlier of the two has changed, and the other only follows it. */
function changedRules({ type }: AclEvent, variant: StepDecision, spec: StepDecision): readonly string[] {
  const positionOf = ({ rules }: StepDecision): number =>
    transitions.findIndex((each) => each.event === type && each.rules.join() === rules.join())
  if (positionOf(variant) >= positionOf(spec)) return spec.rules
  // `given` only means that no rule rejects a new ACL. So if the variant rejects it, only the rejecting rule has changed.
  const isOnlyStricter = positionOf(variant) !== -1 && spec.outcome === 'given'
  return isOnlyStricter ? variant.rules : [...variant.rules, ...spec.rules]
}
