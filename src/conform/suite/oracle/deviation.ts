/** The assertion failure of all conformance suites (a "deviation"): the violated rule, and the actual and the expected behaviour. */
import { ErrorCode, errorName } from '../../../../spec/vocabulary/index.js'
import { ofStat } from './wrong-output.js'

/** One way in which a target departs from a rule in a case. */
export interface Deviation {
  readonly rule: string
  /** Identifies the way of failing within its case and rule, however `why` is worded. The suites always set it. */
  readonly code?: string
  readonly why: string
  /** What the spec allows instead. */
  readonly allowed: readonly string[]
  /** The line in the case's file; undefined after its end. */
  readonly line: number | undefined
  /**
   * The mistake in words without the case's own names and numbers, such as `multi is not answered`. The report groups cases by it; by
   * default it is made from `rule` and `why`.
   */
  readonly cause?: string
  /** How else the mistake has shown in this case. Waivers of earlier releases name one of these. */
  readonly symptoms?: readonly Deviation[]
  /** The wrong error is that of another check which the request also fails (TREE-14). */
  readonly isOfLaterCheck?: boolean
  /** @internal The wrong cversion has also failed to grow when a child was created or deleted (TREE-22a). */
  readonly isStalled?: boolean
  /** The case has continued after it. */
  readonly isDetail?: boolean
}

type CodedFailure = { readonly rule: string; readonly code?: string | undefined }

export const statFieldOf = ({ code = '' }: CodedFailure): string | undefined =>
  /^wrong-field stat (\w+)/.exec(code)?.[1]

/** Whether the server has crashed or frozen. */
export const isCrash = ({ rule, code = '' }: CodedFailure): boolean =>
  rule === 'WIRE-44' || code.startsWith('does-not-serve')

/** Whether the server has executed a request that it had to refuse. */
export const isWronglyAccepted = ({ code = '' }: CodedFailure): boolean =>
  /^(wrong-error \w+|not-refused|wrong-field multi \S+ \S+ \S+) Ok /.test(code)

/** Whether a successful (`write`) or failed (`error`) write has no zxid of its own. */
export const reusesZxid = (found: CodedFailure | undefined, outcome: 'write' | 'error'): boolean =>
  found?.code === `zxid-reused ${outcome}`

/** The actual and the expected error of a request, or of a multi's first wrong part. Either may be `Ok`. */
export function errorsOf({
  code = '',
  why,
}: Deviation): { op?: string; found: string; due: string } | undefined {
  const [kind, op = '', found = '', due = ''] = code.split(' ')
  if (kind === 'wrong-error') return code.endsWith(' header') ? undefined : { op, found, due }
  if (kind === 'not-refused' && op in ErrorCode) return { found: op, due: 'NoAuth' }
  for (const [, is, not] of why.matchAll(/results\.\d+\.err is ([\w-]+), not ([\w-]+)/g)) {
    const [actual, expected] = [is, not].map((each) => errorName(Number(each) || 0))
    if (actual !== expected) return { found: String(actual), due: String(expected) }
  }
  return undefined
}

/** A wrong field of a Stat may have the rule of whichever request returns it. This rule is the same for all. */
export function generalRuleOf(found: CodedFailure): string {
  const field = statFieldOf(found)
  return field === undefined ? found.rule : (ofStat.get(field) ?? 'TREE-20')
}

/** Equal for the deviations that one waiver accepts. */
export const wayOf = (found: CodedFailure): string => `${generalRuleOf(found)} ${found.code ?? ''}`

/** Ends a case if it is thrown. */
export class DeviationError extends Error {
  override readonly name = 'Deviates'
  constructor(
    readonly rule: string,
    /** See `failure-code.ts`. */
    readonly code: string,
    why: string,
    readonly allowed: readonly string[] = [],
    /** As in {@link Deviation}. */
    override readonly cause?: string,
  ) {
    super(why)
  }
}

/** The result of a case with this deviation. */
export function deviationOf(
  { rule, code, message: why, allowed, cause }: DeviationError,
  line: number | undefined,
): Deviation {
  return { rule, code, why, allowed, line, ...(cause === undefined ? {} : { cause }) }
}

/** The result of a case with the first of these deviations, which has caused the others. */
export function withSymptoms(errors: readonly DeviationError[], line: number | undefined): Deviation {
  const [first, ...symptoms] = errors.map((each) => deviationOf(each, line))
  return { ...first!, ...(symptoms.length > 0 && { symptoms }) }
}
