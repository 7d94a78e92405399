/**
 * Assertions on steps, for the checker's models. The engine checks only states, so a step records its failed assertions in the
 * state's `broken` field, and `brokenOf` makes an invariant of each. A variant is a user's change of the spec.
 */
import type { Invariant as SpecInvariant } from '../../../spec/notation/invariant.js'
import { type Difference, formatDecisions } from '../coverage/excused.js'
import { comparing, type Invariant } from '../model/model.js'

/** An assertion's rule id and name. */
export interface Statement {
  readonly rule: string
  readonly name: string
  /** A variant's own condition. It may restate a rule that the variant replaces, and is checked all the same. */
  readonly isOwn?: true
}

export interface StepViolation extends Statement {
  readonly found: string
  /** The violated invariant is a contract; see `checkContracts`. */
  readonly isContract?: true
  /** Present if a variant's step is not the spec's; see {@link differs}. */
  readonly difference?: Difference & { readonly changes: readonly string[] }
}

/** The violations without their descriptions. Those name connections, so they would differ between symmetric states. */
export const rulesOf = (broken: readonly Statement[]): readonly string[] =>
  broken.map(({ rule, name }) => `${rule} ${name}`).sort()

export const statement = (rule: string, name: string): Statement => ({ rule, name })

export const ownStatement = ({ rule, name }: Statement): Statement => ({ rule, name, isOwn: true })

export const takesEffect = statement('SERVICE-12', 'each request is refused or takes effect')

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
): StepViolation => ({
  rule,
  name,
  found: `${difference.example}: ${formatDecisions(difference)}`,
  difference: { ...difference, changes: changes.length > 0 ? changes : [rule] },
})

/** A condition as an invariant of states that record violations. */
export function brokenOf({
  rule,
  name,
  isOwn,
}: Statement): Invariant<{ readonly broken: readonly StepViolation[] }> {
  return {
    rule,
    name,
    ...(isOwn && { isOwn }),
    broken: (state) => state.broken.find((each) => each.rule === rule && each.name === name)?.found ?? null,
  }
}

/** The variant's own invariants that are violated. Throws a TypeError for a result that is neither a description nor null. */
export function ownViolations<Seen>(invariants: readonly Invariant<Seen>[], seen: Seen): StepViolation[] {
  return invariants.flatMap((invariant) => {
    const found: unknown = invariant.broken(seen)
    if (found === null) return []
    if (typeof found === 'string') return { ...ownStatement(invariant), found }
    throw new TypeError(
      `${invariant.rule} must return a description of the violation or null, found ${String(found)}`,
    )
  })
}

/** The invariants of the spec that are violated. @param found describes the violation */
export function violationsOf<Seen extends readonly unknown[]>(
  invariants: readonly SpecInvariant<Seen>[],
  found: () => string,
  ...seen: Seen
): StepViolation[] {
  const violated = invariants.filter(({ broken }) => broken(...seen) !== null)
  return violated.map(({ rule, name }) => ({ rule, name, found: found() }))
}
