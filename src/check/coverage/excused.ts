/**
 * Collects the intended differences between a variant (a user's change of the spec) and the spec, for the checker's report. A
 * difference is "excused" if the variant lists its rule in `replaces`.
 */

/** What the spec or a variant does in a step. */
export interface StepDecision {
  /** A few words without paths or counters, such as `NoAuth`. Differences with equal words and rules are of one kind. */
  readonly outcome: string
  /** The rules that decided. */
  readonly rules: readonly string[]
}

export interface Difference {
  readonly variant: StepDecision
  readonly spec: StepDecision
  /** The step, with the values that explain it. */
  readonly example: string
}

export interface ExcusedDifference extends Difference {
  /** The replaced rule that excuses it. */
  readonly rule: string
}

const formatDecision = ({ outcome, rules }: StepDecision): string =>
  rules.length === 0 ? outcome : `${outcome} (${rules.join(', ')})`

export const formatDecisions = ({ variant, spec }: Difference): string =>
  `${formatDecision(variant)} in the variant, ${formatDecision(spec)} in the spec`

/** Keeps the shortest example of each kind, so that the result doesn't depend on the order of steps or threads. */
export class ExcusedKinds {
  private readonly kinds = new Map<string, ExcusedDifference>()

  add(difference: ExcusedDifference): void {
    const kind = `${difference.rule} ${formatDecisions(difference)}`
    const known = this.kinds.get(kind)
    if (known === undefined || precedes(difference.example, known.example)) this.kinds.set(kind, difference)
  }

  list(): readonly ExcusedDifference[] {
    return [...this.kinds.keys()].sort().map((kind) => this.kinds.get(kind)!)
  }
}

const precedes = (a: string, b: string): boolean => (a.length === b.length ? a < b : a.length < b.length)
