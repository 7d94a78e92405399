/**
 * Runs a wire-format test (an "exchange") for `run-once.ts`: sends its bytes, matches the response, and names the first
 * wrong field.
 *
 * An expected ("due") frame is a regular expression over its hexadecimal digits, two per byte. `hello` is the handshake and
 * `welcome` its response. Unless the server must close the connection, the suite's `probe` follows the last reply, to show
 * that it is still open.
 */
import { ErrorCode, type Request, Xid } from '../../../../spec/vocabulary/index.js'
import { exchange } from '../../io/exchange.js'
import type { Case } from '../case.js'
import type { StepsResult } from '../run/run-steps.js'
import type { Address } from '../target/target.js'
import {
  requestNames,
  JuteReader,
  JuteWriter,
  readConnectResponse,
  readResult,
  unreadField,
  writeRequest,
} from '../../../core/wire/index.js'
import { nothing } from '../../../base/text/changed-part.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { formatError } from '../../../compare/traces/format-event.js'
import {
  lateNotification,
  type Mistake,
  nameOfOperation,
  overtaking,
  wrongField,
} from '../oracle/wrong-output.js'
import { wrongBytes } from '../oracle/wrong-bytes.js'
import { isProbeXid, probeXid } from '../case-client.js'
import { usualRequests } from '../target/own-requests.js'
import { any, headerOf, hello } from './by-hand.js'
import type { Exchange, Reply } from './exchange.js'
import { masked } from '../oracle/failure-code.js'
import { framesOf } from '../target/features-of.js'

interface ExchangeMismatch {
  /** The violated rule, if it isn't that of the exchange. */
  readonly rule?: string
  readonly code: string
  readonly why: string
  /** As in `Deviation`. */
  readonly cause?: string
  readonly allowed: readonly string[]
  /**
   * Set if another write, such as a session's expiry, could explain the wrong zxids. The failure then counts only if it repeats.
   */
  readonly isUnclear?: boolean
}

interface ExchangeOutcome {
  /** What is wrong and what was expected; undefined if the response is correct. */
  readonly wrong: ExchangeMismatch | undefined
  readonly transcript: readonly string[]
  /** The first frame of a correct response. */
  readonly welcome?: Buffer | undefined
}

interface BytesOptions {
  readonly probe: Request
  readonly replyTimeout: number
  /** The target's `jute.maxbuffer`, if it is known. */
  readonly maxBuffer: number | undefined
  /** Whether these requests may be sent. */
  readonly admits: (bytes: Uint8Array) => boolean
}

/** Runs a case that consists of an exchange. */
export async function runBytes(
  { rules }: Case,
  address: Address,
  asked: Exchange,
  { replyTimeout, maxBuffer, admits, probe }: BytesOptions,
): Promise<StepsResult> {
  const variant = maxBuffer === undefined ? {} : asked.forLimit?.(maxBuffer)
  const first = asked.hello ?? hello()
  const afterHandshake = first.subarray(4 + (framesOf(first)[0]?.length ?? first.length))
  const streams = [{ ...asked, ...variant }, ...(asked.otherwise ?? [])].map(({ sent = [] }) =>
    Buffer.concat([afterHandshake, ...sent]),
  )
  if (!streams.every(admits)) return { deviation: undefined, transcript: [] }
  const { wrong, transcript } = await runExchange(address, { ...asked, ...variant }, replyTimeout, probe)
  if (wrong === undefined) return { deviation: undefined, transcript }
  const { isUnclear = false, ...found } = wrong
  return { deviation: { rule: rules[0]!, ...found, line: undefined }, isUnclear, transcript }
}

/** An exchange that counts zxids needs a target on which nobody else writes. */
export async function runExchange(
  address: Address,
  asked: Exchange,
  replyTimeout: number,
  probe = usualRequests.probe,
): Promise<ExchangeOutcome> {
  const compare = (each: Exchange) => compareExchange(address, each, replyTimeout, probe)
  const run = (each: Exchange) => runExchange(address, each, replyTimeout, probe)
  const { helloAfter, ...rest } = asked
  if (helloAfter !== undefined) {
    const opened = await compare({ rule: asked.rule, title: asked.title })
    if (opened.welcome === undefined) return opened
    const { sessionId: id, passwd } = readConnectResponse(new JuteReader(opened.welcome))
    const { wrong, transcript } = await run({ ...rest, hello: helloAfter({ id, passwd }) })
    return { wrong, transcript: [...opened.transcript, ...transcript] }
  }
  const { rule, title, otherwise = asked.mayBeRefused === true ? [refusalOf(asked)] : [] } = asked
  const first = asked.before && (await compare({ rule, title, ...asked.before }))
  if (first?.wrong !== undefined) return first
  const outcome = await compare(asked)
  if (outcome.wrong === undefined || otherwise.length === 0) return outcome
  // `otherwise` is a second permitted behaviour, as a series of exchanges that must all pass.
  const transcript: string[] = []
  for (const [at, each] of otherwise.entries()) {
    const { wrong, transcript: lines } = await run({ rule, title, ...each })
    transcript.push(...lines)
    // If only the last of several fails, the server has evidently chosen this behaviour. Otherwise report the original failure.
    if (wrong !== undefined) return at > 0 && at === otherwise.length - 1 ? { wrong, transcript } : outcome
  }
  return { wrong: undefined, transcript }
}

/** WIRE-41: a server that lacks an operation answers Unimplemented, and closes the connection. */
const refusalOf = ({ sent = [] }: Exchange) => ({
  sent,
  replies: sent.map((frame) => ({
    xid: frame.readInt32BE(4),
    err: ErrorCode.Unimplemented,
    body: '',
    zxid: -1n,
  })),
  closes: true,
})

async function compareExchange(
  address: Address,
  asked: Exchange,
  replyTimeout: number,
  probe: Request,
): Promise<ExchangeOutcome> {
  const { sent = [], replies = [], closes = false, welcome = welcomes } = asked
  const greeting = asked.hello ?? hello()
  const last = closes ? undefined : encodeProbe(probe)
  const requests = framesOf(Buffer.concat([greeting, ...sent])).slice(1)
  const expectedFrames: readonly ExpectedFrame[] = [
    ...(welcome === null ? [] : [{ pattern: welcome, op: 'connect' } as const]),
    ...replies.map((each) => ({ pattern: patternOf(each), op: operationOf(each, requests) })),
  ]
  // One more frame is the probe's reply, or a surplus one.
  const wanted = expectedFrames.length + 1
  const began = performance.now()
  const { rest, ...end } = await exchange(address, [greeting], wanted, { then: sent, last, replyTimeout })
  const probed = closes ? undefined : end.frames.slice(expectedFrames.length).find(answersProbe)
  const frames = end.frames.filter((each) => each !== probed)
  const closed = end.closed && !(closes && performance.now() - began >= idleLimit(frames[0]))
  const transcript = [
    ...[greeting, ...sent].map((each) => `> ${shortened(each)}`),
    ...frames.map((each) => `< ${shortened(each)}`),
    ...(closed ? ['< closed'] : []),
  ]
  const wrong = (
    code: string,
    why: string,
    allowed: readonly string[] = [],
    more: Partial<ExchangeMismatch> = {},
  ) => ({
    wrong: { code, why, allowed, ...more },
    transcript,
  })
  const [rule] = asked.rule.split(', ')
  for (const [at, each] of expectedFrames.entries()) {
    const found = frames[at]
    const { pattern, op } = each
    if (found === undefined) {
      const name = nameOfOperation(op ?? 'unknown')
      const cause = `${name} is not answered${closed ? ', and the connection closed' : ''}`
      // A closed connection may lose the replies to earlier requests too, so the first missing one differs from run to run.
      const code = closed ? 'closed-without-reply' : `unanswered ${op ?? 'unknown'}`
      // The usual handshake only sets the case up. A server that loses one at times would otherwise violate any case's rule.
      const isSetup = op === 'connect' && asked.hello === undefined && !closed
      return wrong(code, `frame ${at + 1} is missing: ${cause}`, [pattern], {
        cause,
        ...(isSetup && { rule: 'SERVICE-10' }),
      })
    }
    const isDue = (frame: ExpectedFrame) => new RegExp(`^${frame.pattern}$`).test(found.toString('hex'))
    if (isDue(each)) continue
    const mistake = wrongFrame(found, each, rule!, expectedFrames.slice(at + 1).find(isDue))
    return wrong(mistake.code, `frame ${at + 1}: ${mistake.why}`, [pattern], {
      rule: mistake.rule,
      cause: mistake.cause,
    })
  }
  if (frames.length > expectedFrames.length)
    return wrong('surplus-frame', 'the server sends more than is due')
  if (closes && !closed) return wrong('stays-open', 'the connection is not closed')
  if (!closes && (probed === undefined || headerOf(probed).err === ErrorCode.SessionExpired)) {
    const isSilent = probed === undefined && !closed
    const cause = `the next request is not ${probed === undefined ? 'answered' : 'served'}${closed ? ', and the connection closed' : ''}`
    const code = isSilent ? `unanswered ${probe.op}` : 'closed-without-reply'
    return wrong(code, cause, ['the connection continues'], { cause })
  }
  if (asked.text !== undefined && !asked.text.test(rest.toString()))
    return wrong(
      `wrong-text ${masked(rest.toString().split('\n')[0]!)}`,
      `the reply is "${rest.toString()}"`,
      [String(asked.text)],
    )
  if (asked.text === undefined && closed && rest.length > 0)
    return wrong(
      'bytes-after-frames',
      `the server sends ${shortened(rest)} after its last frame`,
      ['only complete frames'],
      {
        rule: 'WIRE-15',
        cause: 'bytes follow the last frame',
      },
    )
  for (const [at, { op }] of expectedFrames.entries()) {
    const found = wrongBytes(frames[at]!, op === 'notification' ? undefined : op)
    if (found !== undefined)
      return wrong(found.code, `frame ${at + 1}: ${found.message}`, found.allowed, {
        rule: found.rule,
        cause: found.cause!,
      })
  }
  // `asked.zxids` has the expected increment from each reply's zxid to the next.
  const zxids = frames.slice(1).map((each) => headerOf(each).zxid)
  const isCounted = (asked.zxids ?? []).every((more, at) => zxids[at + 1]! - zxids[at]! === more)
  if (isCounted) return { wrong: undefined, transcript, welcome: frames[0] }
  // Writes of other clients can only increase a step.
  const isUnclear = asked.zxids!.every((more, at) => zxids[at + 1]! - zxids[at]! >= more)
  const allowed = [`increments of ${asked.zxids!.join(', ')}`]
  return {
    wrong: { code: 'wrong-zxid-steps', why: `the zxids are ${zxids.join(', ')}`, allowed, isUnclear },
    transcript,
  }
}

/** Apache's default for a connection without a session, in milliseconds. */
const sessionlessTimeout = 10_000

/** After so many milliseconds a server closes any silent connection, so a later end says nothing about the exchange. */
function idleLimit(response: Buffer | undefined): number {
  const timeOut = response !== undefined && response.length >= 8 ? response.readInt32BE(4) : 0
  return timeOut > 0 ? timeOut : sessionlessTimeout
}

/** The response to a new client: version 0, a timeout, an id, a password and the readOnly byte, which has a case of its own. */
const welcomes = `00000000${any(12)}00000010${any(16)}(00)?`

function encodeProbe(probe: Request): Uint8Array {
  const writer = new JuteWriter()
  writeRequest(writer, probe.op === 'ping' ? Xid.ping : probeXid, probe)
  return writer.take()
}

const answersProbe = (frame: Buffer): boolean => frame.length >= 16 && isProbeXid(headerOf(frame).xid)

/** The request that a reply belongs to, by its xid. @param sent frames without their lengths */
function operationOf({ xid }: Reply, sent: readonly Buffer[]): ExpectedFrame['op'] {
  if (xid === -1) return 'notification'
  if (xid === -2) return 'ping'
  const request = sent.find((frame) => frame.length >= 8 && frame.readInt32BE(0) === xid)
  return request && requestNames.get(request.readInt32BE(4))
}

function patternOf({ xid, err, body = '.*', zxid }: Reply): string {
  const int = (value: number) => (value >>> 0).toString(16).padStart(8, '0')
  const long = zxid === undefined ? '.{16}' : BigInt.asUintN(64, zxid).toString(16).padStart(16, '0')
  return `${int(xid)}${long}${int(err)}${body}`
}

const shortened = (bytes: Buffer): string =>
  bytes.length <= 200 ? bytes.toString('hex') : `${bytes.toString('hex', 0, 200)}… (${bytes.length} bytes)`

interface ExpectedFrame {
  readonly pattern: string
  /** The request's operation; `connect` for the handshake, undefined for an unknown one. */
  readonly op: Request['op'] | 'connect' | 'notification' | undefined
}

interface WrongFrame extends Mistake {
  readonly why: string
}

/**
 * Names the first field in which a frame differs from the expected one.
 * @param rule of the case, unless a field has one of its own
 * @param later a later expected frame that this one matches, which means that it came out of order
 */
export function wrongFrame(
  found: Buffer,
  { pattern, op }: ExpectedFrame,
  rule: string,
  later?: ExpectedFrame,
): WrongFrame {
  if (later !== undefined) {
    const isNews = op === 'notification'
    const mistake = isNews ? lateNotification('SERVICE-43') : overtaking(later.op ?? 'unknown')
    return { ...mistake, why: `the reply to ${later.op ?? 'an unknown operation'} arrives first` }
  }
  const at = differsAt(found.toString('hex'), pattern)
  const path = fieldAt(found, at, op)
  const values = at >= found.length ? missing : (valuesOf(found, pattern, path) ?? other)
  // A refusal has a timeout of 0.
  const welcome = pattern.startsWith('0'.repeat(16)) ? 'refused' : 'connected'
  const type = op === 'connect' ? welcome : op === 'notification' ? op : 'reply'
  const mistake = wrongField(type, op ?? 'unknown', [{ path, ...values }], rule)
  const isPlain = values !== missing && values !== other
  const why = isPlain ? `${path} is ${values.found}, not ${values.due}` : mistake.cause
  return { ...mistake, why }
}

const missing = { found: nothing, due: 'a value' }
const other = { found: 'another', due: 'the one that is due' }

/** The offset of the first byte that doesn't match a pattern. */
function differsAt(digits: string, pattern: string): number {
  const wanted = pattern.replaceAll(/\(.*?\)\??|\.\*$/g, '').replace('.{16}', '.'.repeat(16))
  const at = [...wanted].findIndex((digit, place) => digit !== '.' && digit !== digits[place])
  // If all digits match, the pattern's negative lookahead has failed, or bytes are left over.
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

function fieldAt(frame: Buffer, at: number, op: ExpectedFrame['op']): string {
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
