/** Values that logs and snapshots have, on the command line: zxids, sessions, paths, and how data are shown. */
import { pathProblem } from '../../core/tree/paths.js'
import { type Flags, UsageError } from '../usage.js'

/** A zxid or a session's id, in hexadecimal with `0x` or in decimal. */
export function idOf(flags: Flags, name: string, help: string): bigint | undefined {
  const text = flags.get(name)
  if (text === undefined) return undefined
  if (/^(0x[0-9a-f]{1,16}|\d{1,19})$/i.test(String(text))) return BigInt.asIntN(64, BigInt(text as string))
  throw new UsageError(`--${name} is "${text}"; expected a number, such as 0x500000012`, help)
}

/** A znode's path; the root's is `''`, as in snapshots. */
export function pathOf(text: string | undefined, help: string): string {
  if (text === undefined) return ''
  const problem = pathProblem(text)
  if (problem !== undefined) throw new UsageError(`"${text}" is no path: ${problem}`, help)
  return text === '/' ? '' : text
}

/** Whether a path is a znode or below it. */
export function isWithin(path: string, top: string): boolean {
  return path.startsWith(top) && (path.length === top.length || path[top.length] === '/')
}

export type ShowData = (data: Uint8Array | null) => string | null

const asBuffer = (data: Uint8Array) => Buffer.from(data.buffer, data.byteOffset, data.length)
const forms: Readonly<Record<string, ShowData>> = {
  text: (data) => (data === null ? null : asBuffer(data).toString()),
  base64: (data) => (data === null ? null : asBuffer(data).toString('base64')),
}

/** The form in `--data`; undefined without the flag. */
export function dataForm(flags: Flags, help: string): ShowData | undefined {
  const name = flags.get('data')
  if (name === undefined) return undefined
  const form = Object.hasOwn(forms, String(name)) ? forms[String(name)] : undefined
  if (form === undefined) throw new UsageError(`--data is "${name}"; expected text or base64`, help)
  return form
}
