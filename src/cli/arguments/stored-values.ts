/** Parses the command-line values that refer to logs and snapshots: zxids, session ids, paths, and the display format of data. */
import { pathProblem } from '../../core/tree/paths.js'
import { UsageError, unexpected } from '../usage.js'

/** A zxid or a session's id, in hexadecimal with `0x` or in decimal. */
export function readId(text: string, name: string): bigint {
  if (/^(0x[0-9a-f]{1,16}|\d{1,19})$/i.test(text)) return BigInt.asIntN(64, BigInt(text))
  return unexpected(name, text, 'a number, such as 0x500000012')
}

/** A znode's path; the root's is `''`, as in snapshots. */
export function pathOf(text: string | undefined): string {
  if (text === undefined) return ''
  const problem = pathProblem(text)
  if (problem !== undefined) throw new UsageError(`"${text}" is not a valid path: ${problem}`)
  return text === '/' ? '' : text
}

/** Whether a path is a znode or below it. */
export function isWithin(path: string, top: string): boolean {
  return path.startsWith(top) && (path.length === top.length || path[top.length] === '/')
}

export type DataFormatter = (data: Uint8Array | null) => string | null

/** The form in `--data`. */
export function readDataForm(text: string, name: string): DataFormatter {
  if (text !== 'text' && text !== 'base64') unexpected(name, text, 'text or base64')
  const encoding = text === 'text' ? 'utf8' : 'base64'
  return (data) => data && Buffer.from(data.buffer, data.byteOffset, data.length).toString(encoding)
}
