/** Names the first field in which a frame differs from the expected one. */
import type { Request } from '../../../../spec/vocabulary/index.js'
import { type JuteReader, readConnectResponse, readResult, unreadField } from '../../../core/wire/index.js'
import { nothing } from '../../../base/text/changed-part.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { formatError } from '../../../compare/traces/format-event.js'
import { type Mistake, overtaking, wrongField } from '../judge/wrong-output.js'

/** The pattern of the expected frame. */
export interface Due {
  readonly pattern: string
  /** The request's operation; `connect` for the handshake, undefined for an unknown one. */
  readonly op: Request['op'] | 'connect' | 'notification' | undefined
}

export interface WrongFrame extends Mistake {
  readonly why: string
}

/**
 * @param rule of the case, unless a field has one of its own
 * @param later what the frame would be right for, where that is due later
 */
export function wrongFrame(found: Buffer, { pattern, op }: Due, rule: string, later?: Due): WrongFrame {
  if (later !== undefined) {
    const isNews = op === 'notification'
    const mistake = isNews
      ? { rule: 'SERVICE-43', cause: 'a notification arrives too late' }
      : overtaking(later.op ?? 'an unknown operation')
    return { ...mistake, why: `the reply to ${later.op ?? 'an unknown operation'} arrives first` }
  }
  const at = differsAt(found.toString('hex'), pattern)
  const path = fieldAt(found, at, op)
  const values = at >= found.length ? missing : (valuesOf(found, pattern, path) ?? other)
  // A refusal has a timeout of 0.
  const welcome = pattern.startsWith('0'.repeat(16)) ? 'refused' : 'connected'
  const type = op === 'connect' ? welcome : op === 'notification' ? op : 'reply'
  const mistake = wrongField(type, op ?? 'an unknown operation', [{ path, ...values }], rule)
  const isPlain = values !== missing && values !== other
  const why = isPlain ? `${path} is ${values.found}, not ${values.due}` : mistake.cause
  return { ...mistake, why }
}

const missing = { found: nothing, due: 'a value' }
const other = { found: 'another', due: 'the one that is due' }

/** The first byte that does not go with a pattern. */
function differsAt(digits: string, pattern: string): number {
  const wanted = pattern.replaceAll(/\(.*?\)\??|\.\*$/g, '').replace('.{16}', '.'.repeat(16))
  const at = [...wanted].findIndex((digit, place) => digit !== '.' && digit !== digits[place])
  // If all digits match, a condition is violated or bytes are left over.
  const condition = pattern.indexOf('(?!')
  if (at === -1 && digits.length >= wanted.length && condition !== -1) return condition >> 1
  return (at === -1 ? Math.min(digits.length, wanted.length) : Math.min(at, digits.length)) >> 1
}

/** The fields of a reply's header, with their ends. */
const header = [
  ['xid', 4],
  ['zxid', 12],
  ['err', 16],
] as const

function fieldAt(frame: Buffer, at: number, op: Due['op']): string {
  if (op === 'connect') return unreadField(frame.subarray(0, at), readConnectResponse) ?? 'readOnly'
  const own = header.find(([, end]) => at < end)?.[0]
  if (own !== undefined) return own
  const read = (reader: JuteReader) =>
    op === undefined || op === 'notification' ? {} : readResult(op, reader)
  return unreadField(frame.subarray(16, at), read) ?? 'record'
}

/** The values of a header's field, for people. */
function valuesOf(frame: Buffer, pattern: string, name: string): typeof other | undefined {
  const place = { xid: [0, 4], zxid: [4, 12], err: [12, 16] }[name]
  if (place === undefined) return undefined
  const [from, to] = place as [number, number]
  const due = Buffer.from(pattern.replace('.{16}', '0'.repeat(16)).slice(2 * from, 2 * to), 'hex')
  const shown = (bytes: Buffer): string => {
    if (name === 'zxid') return formatHex(bytes.readBigInt64BE())
    return name === 'err' ? formatError(bytes.readInt32BE()) : String(bytes.readInt32BE())
  }
  return { found: shown(frame.subarray(from, to)), due: shown(due) }
}
