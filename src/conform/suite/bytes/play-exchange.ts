/** Plays an exchange of bytes on a target and compares the response. */
import { exchange } from '../../io/exchange.js'
import type { Case } from '../case.js'
import type { Played } from '../play-case.js'
import type { Address } from '../target/target.js'
import { requestNames } from '../../../core/wire/index.js'
import { any, headerOf, hello, ping } from './by-hand.js'
import type { Exchange, Reply } from './exchange.js'
import { type Due, wrongFrame } from './wrong-bytes.js'

export interface Wrong {
  /** The exchange's own by default. */
  readonly rule?: string
  readonly why: string
  /** As in `Deviation`. */
  readonly cause?: string
  readonly allowed: readonly string[]
  /** Another write may have come between the replies, such as the end of a session, so a wrong difference counts only if it is repeated. */
  readonly isUnclear?: boolean
}

export interface Exchanged {
  /** What is wrong and what was expected; undefined if the response is correct. */
  readonly wrong: Wrong | undefined
  readonly transcript: readonly string[]
}

interface BytesOptions {
  readonly patience: number
  readonly isAlone: boolean
  /** The target's `jute.maxbuffer`, if it is known. */
  readonly maxBuffer: number | undefined
}

/** Plays a case that consists of an exchange. */
export async function playBytes(
  { rules }: Case,
  address: Address,
  asked: Exchange,
  { patience, isAlone, maxBuffer }: BytesOptions,
): Promise<Played> {
  const variant = maxBuffer === undefined ? {} : asked.forLimit?.(maxBuffer)
  const { wrong, transcript } = await playExchange(address, { ...asked, ...variant }, patience, isAlone)
  if (wrong === undefined) return { deviation: undefined, transcript }
  const { isUnclear = false, ...found } = wrong
  return { deviation: { rule: rules[0]!, ...found, line: undefined }, isUnclear, transcript }
}

/** @param isAlone nobody else writes, so that zxids can be counted */
export async function playExchange(
  address: Address,
  asked: Exchange,
  patience: number,
  isAlone = false,
): Promise<Exchanged> {
  const { sent = [], closes = false, welcome = welcomes } = asked
  const greeting = asked.hello ?? hello()
  const then = [...sent, ...(closes ? [] : [ping])]
  const replies = [...(asked.replies ?? []), ...(closes ? [] : [pong])]
  const due: readonly Due[] = [
    ...(welcome === null ? [] : [{ pattern: welcome, op: 'connect' } as const]),
    ...replies.map((each) => ({ pattern: patternOf(each), op: operationOf(each, then) })),
  ]
  // Reads one frame more than expected, because a surplus one is an error too. If the connection stays open, it doesn't wait for that.
  const wanted = closes ? due.length + 1 : due.length
  const { frames, rest, closed } = await exchange(address, [greeting], wanted, { then, patience })
  const transcript = [
    ...[greeting, ...then].map((each) => `> ${shortened(each)}`),
    ...frames.map((each) => `< ${shortened(each)}`),
    ...(closed ? ['< closed'] : []),
  ]
  const wrong = (why: string, allowed: readonly string[] = [], more: Partial<Wrong> = {}) => ({
    wrong: { why, allowed, ...more },
    transcript,
  })
  const [rule] = asked.rule.split(', ')
  for (const [at, each] of due.entries()) {
    const found = frames[at]
    const { pattern, op } = each
    if (found === undefined) {
      const name = op === 'connect' ? 'the handshake' : (op ?? 'an unknown operation')
      const cause = `${name} is not answered${closed ? ', and the connection closed' : ''}`
      return wrong(`frame ${at + 1} is missing: ${cause}`, [pattern], { cause })
    }
    const isDue = (frame: Due) => new RegExp(`^${frame.pattern}$`).test(found.toString('hex'))
    if (isDue(each)) continue
    const mistake = wrongFrame(found, each, rule!, due.slice(at + 1).find(isDue))
    return wrong(`frame ${at + 1}: ${mistake.why}`, [pattern], { rule: mistake.rule, cause: mistake.cause })
  }
  if (frames.length > due.length) return wrong('the server sends more than is due')
  if (closed !== closes) return wrong(closed ? 'the connection is closed' : 'the connection is not closed')
  if (asked.text !== undefined && !asked.text.test(rest.toString()))
    return wrong(`the reply is "${rest.toString()}"`, [String(asked.text)])
  const zxids = frames.slice(1).map((each) => headerOf(each).zxid)
  const isCounted = (asked.zxids ?? []).every((more, at) => zxids[at + 1]! - zxids[at]! === more)
  if (!isAlone || isCounted) return { wrong: undefined, transcript }
  const allowed = [`increments of ${asked.zxids!.join(', ')}`]
  return { wrong: { why: `the zxids are ${zxids.join(', ')}`, allowed, isUnclear: true }, transcript }
}

/** The response to a new client: version 0, a timeout, an id, a password and the readOnly byte, which has a case of its own. */
const welcomes = `00000000${any(12)}00000010${any(16)}(00)?`

const pong: Reply = { xid: -2, err: 0, body: '' }

/** The request that a reply belongs to, by its xid. */
function operationOf({ xid }: Reply, sent: readonly Buffer[]): Due['op'] {
  if (xid === -1) return 'notification'
  if (xid === -2) return 'ping'
  const request = sent.find((frame) => frame.length >= 12 && frame.readInt32BE(4) === xid)
  return request && requestNames.get(request.readInt32BE(8))
}

function patternOf({ xid, err, body = '.*', zxid }: Reply): string {
  const int = (value: number) => (value >>> 0).toString(16).padStart(8, '0')
  const long = zxid === undefined ? '.{16}' : BigInt.asUintN(64, zxid).toString(16).padStart(16, '0')
  return `${int(xid)}${long}${int(err)}${body}`
}

const shortened = (bytes: Buffer): string =>
  bytes.length <= 200 ? bytes.toString('hex') : `${bytes.toString('hex', 0, 200)}… (${bytes.length} bytes)`
