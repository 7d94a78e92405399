/** The result of a case. */
import type { Case } from './case.js'
import type { Deviation } from './judge/deviation.js'

export interface Result {
  readonly case: Case
  readonly outcome: 'kept' | 'broken' | 'skipped'
  /** The line of the deviation. */
  readonly deviation?: Deviation
  /** Why it was skipped. */
  readonly why?: string
  /** The transcript: requests and outputs, one line each, with the case's own paths. */
  readonly transcript: readonly string[]
  /** The rules that decided the spec's steps in this case. */
  readonly decided: readonly string[]
  /** What a generated schedule made the server do, and after which faults. */
  readonly steps?: readonly string[]
  /** What the target chose where a rule with MAY leaves the choice. */
  readonly choices?: readonly Choice[]
  readonly seconds: number
}

export interface Choice {
  readonly rule: string
  readonly text: string
}

/** Each choice once. */
export const choicesOf = (results: readonly Result[]): readonly Choice[] => [
  ...new Map(results.flatMap(({ choices = [] }) => choices.map((each) => [each.text, each]))).values(),
]

export const skipped = (each: Case, why: string): Result => ({
  ...{ case: each, outcome: 'skipped', why },
  ...{ transcript: [], decided: [], seconds: 0 },
})
