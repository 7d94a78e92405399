/** A protocol change with its expected verdict, derived by an argument in `why`, not by the checker. */
import type { OwnInvariant } from '../../../../spec/variants/index.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import type { Verdict } from '../../../../src/check/engine/verdict.js'
import type { Bounds } from '../compared-models.js'

export interface Case {
  /** What is changed, in a few words: the test's name. */
  readonly change: string
  readonly why: string
  readonly model: string
  /** Bounds that are not the default ones. */
  readonly bounds: Bounds
  readonly machines: Variant['machines']
  readonly requests?: Variant['requests']
  readonly invariants?: readonly OwnInvariant[]
  readonly replaces?: readonly string[]
  readonly verdict: Exclude<Verdict, 'found nothing' | 'unfinished'>
  /** The rule that it breaks. */
  readonly rule?: string
  /** The rule that it breaks only beyond its bounds. */
  readonly ruleBeyond?: string
  /** Thousands of states: not among the quick tests. */
  readonly isLong?: true
}

export const variantOf = ({ change, machines, requests, invariants, replaces }: Case): Variant => ({
  id: change.toLowerCase().replace(/[^a-z0-9]+/g, '-'),
  title: change,
  forbidden: [],
  bounds: {},
  machines,
  ...(requests === undefined ? {} : { requests }),
  ...(invariants === undefined ? {} : { invariants }),
  ...(replaces === undefined ? {} : { replaces }),
})
