/**
 * The types of a proof that names its premises. A solver can't decide all lemmas of a large protocol at once. An argument tells it
 * which to use, and leads it through claims in between. The solver verifies each, so a wrong argument proves nothing (PROOF-120).
 */
import type { AnySort, AnyTerm } from './logic.js'
import type { Protocol, Statement, Step } from './protocol.js'

/** A lemma "for all x", assumed for only one value of x (PROOF-121). */
export type Instance = readonly [lemma: string, value: AnyTerm]

/** A statement with the premises of its proof. A lemma also assumes itself before the step, for the same values. */
export interface Claim extends Statement {
  /** Names of axioms, lemmas and earlier claims. */
  readonly by: readonly string[]
  /** It gets the variables of the statement's outermost `all`. */
  at?(...variables: readonly AnyTerm[]): readonly Instance[]
  /** PROOF-122: a claim about all epochs or all zxids may assume itself for the earlier ones. */
  readonly byInduction?: true
}

export type Claims = Readonly<Record<string, Claim>>

export interface Argument extends Protocol<AnySort> {
  /** Relations that only the axioms describe, and that no step changes. */
  readonly fixed: readonly string[]
  /** It leads to the first state, from one where no other relation holds and all fields are 0. */
  readonly start: Step<AnySort>
  readonly lemmas: Claims
  /** They follow from the lemmas, in this order. */
  readonly consequences: Claims
  /** By step: these follow from the lemmas and the step's guards, in this order. Other steps do without them. */
  readonly claims: Readonly<Record<string, Claims>>
  readonly guarantees: Claims
  /** PROOF-63: each is a formula `some`. Values that satisfy its body before a step must do so afterwards. */
  readonly records: Claims
}
