/**
 * Trace events as lines of text, and back. 64-bit numbers are `0x` and hexadecimal digits (two's complement),
 * bytes are `{"base64": "..."}`. Which fields are 64 bits wide is known by their names, so that a znode named `0x1` stays a name.
 */
import { argumentsOf, operationNames, resultFieldsOf } from '../../../spec/vocabulary/index.js'
import { formatHex } from '../../core/tree/zxid.js'
import { closest, nearest } from '../../base/text/nearest-name.js'
import { type TraceLine, traceSubsystems } from './trace-event.js'

/** The fields with 64-bit numbers. */
const wide: ReadonlySet<string> = new Set([
  'zxid',
  'configVersion',
  'seenVersion',
  'adoptsAfter',
  'czxid',
  'mzxid',
  'pzxid',
  'lastZxidSeen',
  'session',
  'sessionId',
  'ephemeralOwner',
  ...operationNames
    .flatMap((op) => [...argumentsOf(op), ...resultFieldsOf(op)])
    .flatMap(([name, kind]) => (kind === 'long' || kind === 'ttl' ? name : [])),
])

/** The optional keys of an event that the validator compares. */
const checkedKeys = ['before', 'after', 'vars']
const eventKeys = new Set(['seq', 'time', 'server', 'subsystem', 'instance', 'input', 'rule', ...checkedKeys])

/** A line that isn't a trace event. */
export class TraceFormatError extends Error {
  override readonly name = 'TraceFormatError'
  /** The line's number, from 1. */
  readonly line: number
  constructor(line: number, message: string) {
    super(`line ${line}: ${message}`)
    this.line = line
  }
}

/** One event as a line, without the line's end. */
export function encodeEvent(event: TraceLine): string {
  return JSON.stringify(event, (_, value: unknown) => {
    if (typeof value === 'bigint') return formatHex(value)
    if (value instanceof Uint8Array) return { base64: Buffer.from(value).toString('base64') }
    if (isBufferJson(value)) return { base64: Buffer.from(value.data).toString('base64') }
    return value
  })
}

/** A Buffer, after its own `toJSON`. */
function isBufferJson(value: unknown): value is { type: 'Buffer'; data: number[] } {
  return (
    typeof value === 'object' &&
    value !== null &&
    (value as { type?: unknown }).type === 'Buffer' &&
    Array.isArray((value as { data?: unknown }).data)
  )
}

/** The event of a line. Throws {@link TraceFormatError}. */
export function decodeEvent(text: string, line: number): TraceLine {
  let value: unknown
  try {
    value = revived('', JSON.parse(text))
  } catch (error) {
    throw new TraceFormatError(line, `not JSON (${(error as Error).message})`)
  }
  if (!isEvent(value)) {
    throw new TraceFormatError(
      line,
      'not a trace event: seq, time, server, subsystem, instance and input.type are needed',
    )
  }
  if (!traceSubsystems.includes(value.subsystem)) {
    const meant = nearest(value.subsystem, traceSubsystems)
    const known = meant === undefined ? `there are ${traceSubsystems.join(', ')}` : `did you mean ${meant}?`
    throw new TraceFormatError(line, `there is no subsystem ${JSON.stringify(value.subsystem)}; ${known}`)
  }
  // Other implementations may add keys of their own, but a misspelt one would leave its field unchecked.
  for (const key in value) {
    const meant = eventKeys.has(key) ? undefined : closest(key, checkedKeys, 1)
    if (meant !== undefined && !(meant in value))
      throw new TraceFormatError(line, `there is no key ${JSON.stringify(key)}; did you mean ${meant}?`)
  }
  if (value.subsystem === 'connection' && (value.before === undefined) !== (value.after === undefined))
    throw new TraceFormatError(line, 'an event of a connection needs both before and after, or neither')
  return value
}

/** Converts texts back to bigints and bytes, in place. That is much faster than a reviver in `JSON.parse`. */
function revived(key: string, value: unknown): unknown {
  if (typeof value === 'string')
    return wide.has(key) && /^0x[0-9a-f]{1,16}$/i.test(value) ? BigInt.asIntN(64, BigInt(value)) : value
  if (typeof value !== 'object' || value === null) return value
  const fields = value as Record<string, unknown>
  if (typeof fields['base64'] === 'string') return new Uint8Array(Buffer.from(fields['base64'], 'base64'))
  for (const name in fields) {
    const field = fields[name]
    if (typeof field === 'string' || typeof field === 'object') fields[name] = revived(name, field)
  }
  return value
}

function isEvent(value: unknown): value is TraceLine {
  if (typeof value !== 'object' || value === null) return false
  const event = value as Partial<Record<keyof TraceLine, unknown>>
  return (
    typeof event.seq === 'number' &&
    typeof event.time === 'number' &&
    typeof event.server === 'string' &&
    typeof event.subsystem === 'string' &&
    typeof event.instance === 'string' &&
    typeof event.input === 'object' &&
    event.input !== null &&
    typeof (event.input as { type?: unknown }).type === 'string'
  )
}

/** A tracer that numbers events and passes each as a line. */
export function lineTracer(
  server: string,
  write: (line: string) => void,
): (event: Omit<TraceLine, 'seq' | 'server'>) => void {
  let seq = 0
  return (event) => write(encodeEvent({ seq: ++seq, server, ...event }))
}
