/**
 * Failure fingerprinting: decides whether two runs show the same failure, so that `baseline.ts` can tell a known one from a regression. It
 * compares the rule, the step and the failure's `code`. For reports without codes, it compares messages with zxids, ports and times masked.
 */
import { createHash } from 'node:crypto'
import type { Step } from '../case.js'
import { earlierCodeOf } from '../oracle/failure-code.js'
import type { Result } from '../result.js'

/** A failure in a JSON report. `why` describes the actual behaviour, and `allowed` the expected one. */
export interface Failure {
  readonly rule: string
  /** The fingerprint, such as `wrong-error getData NoNode Ok`. Reports of earlier releases lack it. */
  readonly code?: string | undefined
  readonly why: string
  readonly allowed: readonly string[]
  readonly line?: number | undefined
  /** The text by which the report groups failures: a general description of the bug, or else the `why` of a similar failure. */
  readonly cause?: string | undefined
  /** The commands at which a case of a `.txt` file has failed. Reports of earlier releases lack them. */
  readonly step?: string | undefined
  /** Whether the case has continued after it. Reports before edition 9 don't say. */
  readonly isDetail?: boolean | undefined
  /** The later lines of the case at which the same detail was wrong. */
  readonly laterLines?: readonly number[] | undefined
  /** It has come and gone between the runs of `--repeat`. */
  readonly isIntermittent?: boolean | undefined
}

/** A failed case's deviation, with the step in which it occurred. */
export function failureOf({ case: { steps }, deviation }: Result): Failure | undefined {
  if (deviation === undefined) return undefined
  const step = steps.findLast(({ line }) => line <= (deviation.line ?? 0))
  const { rule, code, why, allowed, line, cause, isDetail = false, laterLines, isIntermittent } = deviation
  const failure = {
    rule,
    code,
    why,
    allowed,
    line,
    cause,
    step: step && formatStep(step),
    isDetail,
    laterLines,
  }
  return isIntermittent === true ? { ...failure, isIntermittent } : failure
}

export const formatStep = ({ text }: Step): string => text.map((line) => line.trim()).join('; ')

/** @param one the earlier failure */
export function isSameWay(one: Failure, other: Failure): boolean {
  const isSameStep = one.step === undefined || other.step === undefined || isSameText(one.step, other.step)
  if (one.rule !== other.rule || !isSameStep) return false
  if (one.code === undefined || other.code === undefined)
    return messageFingerprint(one) === messageFingerprint(other)
  return isSameText(one.code, other.code) || isSameText(one.code, earlierCodeOf(other.code))
}

/** Replaces a code or a step in a redacted report, where it can still be compared. */
export const hashText = (text: string): string =>
  `sha256:${createHash('sha256').update(ascii(text)).digest('hex').slice(0, 16)}`

export const isSameText = (reported: string, text: string): boolean =>
  ascii(reported) === ascii(text) || reported === hashText(text)

/** Removes apostrophes and all but printable ASCII, because PowerShell's `>` garbles other characters in a saved report. */
export const ascii = (text: string): string =>
  text.replaceAll(/[\t\p{Zs}]/gu, ' ').replaceAll(/[^ -~]|'/g, '')

/** Masks strings, paths and numbers. Reports group the failures whose masked messages are equal. */
export const outlineOf = (text: string): string =>
  text.replaceAll(/"[^"]*"|0x[0-9a-f]+|\/[^\s,:]*|\d+(\.\d+)?/g, '…')

/** The fallback fingerprint, for a failure without a code. */
function messageFingerprint({ why, allowed, cause = why }: Failure): string {
  // A closed connection may lose the replies to earlier requests too, so the first missing one differs from run to run.
  if (cause.endsWith(' is not answered, and the connection closed')) return 'closed'
  // A cause with a wording of its own describes the bug, and so is steadier than one symptom.
  if (outlineOf(cause) !== outlineOf(why)) return normalize(cause, [])
  // A case in TypeScript has no steps, so only the expected value shows where it failed.
  const expected = allowed.join(' | ')
  const zxids = [...new Set(expected.match(hexadecimal))]
  return `${normalize(why, zxids)}\n${normalize(expected, zxids)}`
}

const hexadecimal = /-?0x[0-9a-f]+/g

/**
 * Masks the values that vary between runs. Keeps only the first line, because the others are the server's own output.
 * `xid 17 of write-2 at /n5` becomes `xid # of write-2 at /n#`: only a digit that ends a hyphenated name stays.
 * @param zxids the expected zxids. Each becomes its position in unary (`<ii>`), so losing a different write is a different failure
 */
function normalize(text: string, zxids: readonly string[]): string {
  return ascii(text.split('\n')[0]!)
    .replaceAll(/zoospec-[\w-]+/g, 'zoospec')
    .replaceAll(/\/[^\s,:]*/g, (path) => path.replaceAll(/\d+/g, '#'))
    .replaceAll(hexadecimal, (zxid) => `<${'i'.repeat(1 + zxids.indexOf(zxid))}>`)
    .replaceAll(/\b[0-9a-f]{12,}\b/g, '#')
    .replaceAll(/[a-z]-\d\b|-?\d+(?:(?:\.|, ?)\d+)*/g, (found) => (/^[a-z]/.test(found) ? found : '#'))
}
