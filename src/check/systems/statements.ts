/** Checks of single steps, for models that record the violation in the state. */
import type { Invariant as SpecInvariant } from '../../../spec/notation/invariant.js'
import { type Difference, formatDecisions } from '../coverage/excused.js'
import { comparing, type Invariant } from '../model/model.js'

/** A condition for a step. */
export interface Statement {
  readonly rule: string
  readonly name: string
}

/** A violation of the last step. */
export interface Broken extends Statement {
  readonly found: string
  /** Present if a variant's step is not the spec's; see {@link differs}. */
  readonly difference?: Difference & { readonly changes: readonly string[] }
}

/** The violations without their descriptions, which name connections. */
export const rulesOf = (broken: readonly Statement[]): readonly string[] =>
  broken.map(({ rule, name }) => `${rule} ${name}`).sort()

export const statement = (rule: string, name: string): Statement => ({ rule, name })

/** Compares a machine with the spec's plain model or machine. */
export const comparison = (rule: string, what: string): Statement => statement(rule, comparing + what)

/**
 * A step that fails a {@link comparison}.
 * @param changes the rules of which `replaces` must name one to excuse it, the one that decided first
 */
export const differs = (
  { rule, name }: Statement,
  difference: Difference,
  changes = difference.spec.rules,
): Broken => ({
  rule,
  name,
  found: `${difference.example}: ${formatDecisions(difference)}`,
  difference: { ...difference, changes: changes.length > 0 ? changes : [rule] },
})

/** A condition as an invariant of states that record violations. */
export function brokenOf({ rule, name }: Statement): Invariant<{ readonly broken: readonly Broken[] }> {
  return {
    rule,
    name,
    broken: (state) => state.broken.find((each) => each.rule === rule && each.name === name)?.found ?? null,
  }
}

/** The invariants of the spec that are violated. @param found describes the violation */
export function violationsOf<Seen extends readonly unknown[]>(
  invariants: readonly SpecInvariant<Seen>[],
  found: () => string,
  ...seen: Seen
): Broken[] {
  const violated = invariants.filter(({ broken }) => broken(...seen) !== null)
  return violated.map(({ rule, name }) => ({ rule, name, found: found() }))
}
