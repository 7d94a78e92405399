/** Decides whether a case has failed in the same way in two runs, whose sessions, zxids, ports and times differ. */
import { createHash } from 'node:crypto'

/** A failure, as a JSON report has it. */
export interface Failure {
  readonly rule: string
  /** See `failure-code.ts`. Reports of earlier releases lack it. */
  readonly code?: string | undefined
  readonly why: string
  readonly allowed: readonly string[]
  readonly line?: number | undefined
  /** The mistake's own text, or else the `why` of a similar failure. */
  readonly cause?: string | undefined
  /** The commands at which a written case has failed. Reports of earlier releases lack them. */
  readonly step?: string | undefined
}

/** @param one the earlier failure */
export function isSameWay(one: Failure, other: Failure): boolean {
  const isSameStep = one.step === undefined || other.step === undefined || isSameText(one.step, other.step)
  if (one.rule !== other.rule || !isSameStep) return false
  if (one.code === undefined || other.code === undefined) return steadyMessage(one) === steadyMessage(other)
  return isSameText(one.code, other.code)
}

/** Stands in for a code or a step that a report withholds. */
export const hashText = (text: string): string =>
  `sha256:${createHash('sha256').update(ascii(text)).digest('hex').slice(0, 16)}`

export const isSameText = (reported: string, text: string): boolean =>
  ascii(reported) === ascii(text) || reported === hashText(text)

/** PowerShell's `>` garbles all other characters. */
export const ascii = (text: string): string => text.replaceAll(/[^ -~]|'/g, '')

/** A text without any names and numbers. Failures with the same outline are one cause in a report. */
export const outlineOf = (text: string): string =>
  text.replaceAll(/"[^"]*"|0x[0-9a-f]+|\/[^\s,:]*|\d+(\.\d+)?/g, '…')

/** Stands in for the code where a report has none. */
function steadyMessage({ why, allowed, cause = why }: Failure): string {
  // A closed connection may lose the replies to earlier requests too, so the first missing one differs from run to run.
  if (cause.endsWith(' is not answered, and the connection closed')) return 'closed'
  if (outlineOf(cause) !== outlineOf(why)) return steady(cause, [])
  // Where a case is a program, only its expectation shows how far it came.
  const expected = allowed.join(' | ')
  const zxids = [...new Set(expected.match(hexadecimal))]
  return `${steady(why, zxids)}\n${steady(expected, zxids)}`
}

const hexadecimal = /-?0x[0-9a-f]+/g

/**
 * Removes what differs from run to run. Later lines are a server's own output.
 * @param zxids those that the case expects. Their places in this list stay, so that the loss of another write is another failure
 */
function steady(text: string, zxids: readonly string[]): string {
  return ascii(text.split('\n')[0]!)
    .replaceAll(/zoospec-[\w-]+/g, 'zoospec')
    .replaceAll(/\/[^\s,:]*/g, (path) => path.replaceAll(/\d+/g, '#'))
    .replaceAll(hexadecimal, (zxid) => `<${'i'.repeat(1 + zxids.indexOf(zxid))}>`)
    .replaceAll(/\b[0-9a-f]{12,}\b/g, '#')
    .replaceAll(/[a-z]-\d\b|-?\d+(?:(?:\.|, ?)\d+)*/g, (found) => (/^[a-z]/.test(found) ? found : '#'))
}
