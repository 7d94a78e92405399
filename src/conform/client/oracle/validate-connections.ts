/**
 * Checks of the client suite's test oracle (`validate-run.ts`) for frames, handshakes, session expiry, authentication and xids.
 *
 * A conversation is the traffic of one connection, and a "welcome" the response that accepts its handshake. The client has
 * certainly read it up to the time `readUntil`, which is 0 without such proof. `finding` takes the rule, a code, what was found,
 * and what is allowed.
 */
import { equalBytes } from '../../../base/collections/copy-bytes.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { defaultMaxBuffer, requestNames } from '../../../core/wire/index.js'
import { isForCall, keyOf } from './call-meaning.js'
import { type Check, finding } from './finding.js'
import { type Conversation, endsSession, type ServedRequest, isWelcomed } from './history.js'

/** A server can read each frame. */
export const validateFrames: Check = ({ recording }) => {
  for (const { message, connection, length } of recording.frames) {
    const where = `connection ${connection.number}`
    if (message.type === 'unreadable' && message.from === 'client')
      return finding(
        'WIRE-15',
        'unreadable-bytes',
        `${where} has bytes that can't be read: ${message.why}`,
        'a handshake, then requests',
      )
    if (message.type === 'connect' && message.request.protocolVersion !== 0)
      return finding(
        'WIRE-20',
        'wrong-protocol-version',
        `${where} has protocolVersion ${message.request.protocolVersion}`,
        '0',
      )
    // Below 100, the client presumably sends seconds. That is easy to miss, because a server grants its minimum timeout instead.
    if (message.type === 'connect' && message.request.timeOut > 0 && message.request.timeOut < 100)
      return finding(
        'WIRE-20',
        'wrong-timeout',
        `${where} asks for a timeout of ${message.request.timeOut} ms`,
        'the timeout in milliseconds',
      )
    if (message.type !== 'request') continue
    const op = requestNames.get(message.opcode)
    if (op === undefined)
      return finding(
        'WIRE-50',
        'unknown-type',
        `${where} has a request of type ${message.opcode}`,
        'a type of the table',
      )
    if (message.request === undefined)
      return finding(
        'WIRE-10',
        `unreadable ${op}`,
        `the record of ${op} with xid ${message.xid} can't be read`,
        'each field in its order, with lengths in bytes',
      )
    if (length > defaultMaxBuffer && op.startsWith('setWatches'))
      return finding(
        'WATCHER-60',
        `too-long ${op}`,
        `the client sends a ${op} that is longer than jute.maxbuffer`,
        'several shorter ones: a server closes the connection at this one',
      )
  }
  return undefined
}

/** Each handshake names the client's session with its password, and no zxid that it can't have seen. */
export const validateSessions: Check = (history) => {
  // The ids that the client may ask for, with their passwords; 0 asks for a new session. There can be several, because the client
  // may have missed a response.
  const own = new Map<bigint, Uint8Array | undefined>([[0n, undefined]])
  // Sessions that a read-only server granted, and second sessions that the client must not use (see `findAbandonment`).
  const readOnly = new Set<bigint>()
  const spare = new Set<bigint>()
  for (const conversation of history.conversations) {
    const { handshake, response, connection } = conversation
    const { sessionId, passwd, lastZxidSeen } = handshake
    const where = `connection ${connection.number}`
    const held = [...own.keys()].map((id) => (id === 0n ? 'a new session' : `session ${formatHex(id)}`))
    if ((sessionId === 0n || spare.has(sessionId)) && !own.has(0n) && !history.isTimedOut(conversation.at)) {
      const abandoned = findAbandonment(conversation, held[0]!)
      if (abandoned !== undefined) return abandoned
      if (isWritable(conversation)) spare.add(response!.sessionId)
    }
    if (readOnly.has(sessionId) && isWritable(conversation))
      return finding(
        'CLIENT-70',
        'read-only-session',
        `${where} asks for the read-only server's session`,
        ...held,
      )
    if (sessionId !== 0n && !own.has(sessionId) && !readOnly.has(sessionId))
      return finding(
        'CLIENT-13',
        'wrong-session',
        `${where} asks for session ${formatHex(sessionId)}`,
        ...held,
      )
    const password = own.get(sessionId)
    if (password !== undefined && !equalBytes(Buffer.from(password), passwd))
      return finding(
        'CLIENT-13',
        'wrong-password',
        `${where} has the password ${hex(passwd)}`,
        `${hex(password)}, as in the welcome`,
      )
    const { max } = history.seenBefore(conversation)
    if (lastZxidSeen > max)
      return finding(
        'CLIENT-13',
        'last-zxid-ahead',
        `${where} has lastZxidSeen ${formatHex(lastZxidSeen)}, which no reply had`,
        `${formatHex(max)} at most`,
      )
    if (response === undefined) continue
    if (response.readOnly === true) readOnly.add(response.sessionId)
    else {
      if (conversation.readUntil > 0) for (const each of [own, spare]) each.clear()
      own.set(response.sessionId, isWelcomed(conversation) ? response.passwd : undefined)
    }
  }
  return undefined
}

/** CLIENT-71: a client that accepts read-only servers may ask for a second session, but must leave if a server with a quorum grants it. */
function findAbandonment(conversation: Conversation, own: string): ReturnType<Check> {
  const { connection, handshake, readUntil } = conversation
  const [where, allowed] = [`connection ${connection.number}`, `${own}, which still exists`]
  if (handshake.readOnly !== true)
    return finding('CLIENT-16', 'session-abandoned', `${where} asks for a new session`, allowed)
  if (!isWritable(conversation) || readUntil === 0) return undefined
  return finding('CLIENT-70', 'session-abandoned', `${where} serves calls in a second session`, allowed)
}

/**
 * Whether a server with a quorum answered. Refusals lack the readOnly flag, but a read-only server never refuses its own session.
 */
const isWritable = ({ response }: Conversation): boolean =>
  response !== undefined && response.readOnly !== true

const hex = (bytes: Uint8Array): string => `0x${Buffer.from(bytes).toString('hex')}`

export const validateLastZxid: Check = (history) => {
  for (const conversation of history.conversations) {
    const { handshake, connection } = conversation
    const { min } = history.seenBefore(conversation)
    if (handshake.lastZxidSeen < min)
      return finding(
        'CLIENT-13',
        'last-zxid-behind',
        `connection ${connection.number} has lastZxidSeen ${formatHex(handshake.lastZxidSeen)}`,
        `${formatHex(min)}, which the application has seen`,
      )
  }
  return undefined
}

/** The application hears of the end of a session only if there was one, and before any result of the next one. */
export const validateExpiry: Check = (history) => {
  const { conversations, calls, closedAt } = history
  const reports = history.toldOf('Expired')
  const ends = conversations.filter(endsSession)
  const firstCause = Math.min(closedAt, ends[0]?.response!.at ?? Infinity)
  const isEarly = (at: number): boolean => at < Math.min(firstCause, history.timedOutAt)
  if (reports.some((at) => isEarly(at) && !history.isGarbledDuring(at)))
    return finding(
      'CLIENT-16',
      'invented-expiry',
      'the client reports Expired, but no server has ended its session',
      'the session continues',
      'Expired after a whole timeout of silence (CLIENT-85)',
    )
  // The client may have missed an answer to its handshake. One that it has certainly read ends the earlier sessions.
  let earlier: Conversation | undefined
  for (const next of conversations.filter((each) => each.readUntil > 0 && each.response?.readOnly !== true)) {
    const isNew = earlier !== undefined && earlier.response!.sessionId !== next.response!.sessionId
    const first = isNew
      ? calls.find(({ told, replies }) => told && replies[0]?.conversation === next)
      : undefined
    if (first && !reports.some((at) => at > earlier!.at && at < first.told!.at))
      return finding(
        endsSession(next) ? 'CLIENT-15' : 'CLIENT-17',
        'expiry-unreported',
        `call ${first.id} is answered in another session, and the end of the last one wasn't reported`,
        'Expired first',
      )
    earlier = next
  }
  return undefined
}

/** The order after a welcome: SASL, identities, watches, and then the calls. */
export const validateOpening: Check = ({ conversations }) => {
  // The identities that the client has sent so far, and `sasl` if it has used SASL. Each new connection must repeat them.
  const proved = new Set<string>()
  for (const { exchanges, connection } of conversations) {
    const where = `connection ${connection.number}`
    const ops = exchanges.map(({ request }) => request.op)
    const early = ops.findIndex((op) => op !== 'sasl')
    if (
      early !== -1 &&
      (early < ops.lastIndexOf('sasl') || (early === 0 && proved.has('sasl') && ops[0] !== 'closeSession'))
    )
      return finding(
        'CLIENT-19',
        `before-sasl ${ops[early]}`,
        `${where} has ${ops[early]} before the client has authenticated`,
        'only sasl',
      )
    const missing = new Set([...proved].filter((each) => each !== 'sasl'))
    let firstCall: string | undefined
    for (const { request } of exchanges) {
      const isSetting = request.op.startsWith('setWatches')
      if (request.op === 'sasl') proved.add('sasl')
      if (request.op === 'auth') {
        const identity = `${request.scheme} ${Buffer.from(request.auth ?? []).toString()}`
        proved.add(identity)
        missing.delete(identity)
      }
      if (missing.size > 0 && (isSetting || isForCall(request)))
        return finding(
          'CLIENT-41',
          `before-auth ${request.op}`,
          `${where} has ${request.op} before the identity is proved`,
          `auth ${[...missing][0]} first`,
        )
      if (isSetting && firstCall !== undefined)
        return finding(
          'CLIENT-41',
          `before-watches ${firstCall} ${request.op}`,
          `${where} has ${firstCall} before ${request.op}`,
          'the watches first',
        )
      if (isForCall(request)) firstCall ??= request.op
    }
  }
  return undefined
}

/** No xid of a session's earlier connection returns with another request. */
export const validateXids: Check = ({ conversations }) => {
  const used = new Map<string, ServedRequest>()
  for (const { exchanges, response, connection } of conversations)
    for (const exchange of exchanges.filter(({ request }) => response && isForCall(request))) {
      const key = `${response!.sessionId} ${exchange.xid}`
      const earlier = used.get(key)
      if (earlier && earlier.conversation !== exchange.conversation && !isRepetition(earlier, exchange))
        return finding(
          'CLIENT-37',
          'xid-reused',
          `connection ${connection.number} has xid ${exchange.xid} again`,
          "an xid that the session hasn't used",
        )
      used.set(key, exchange)
    }
  return undefined
}

/** A read without an answer can be sent again as it was (CLIENT-32). */
const isRepetition = ({ request, reply, conversation }: ServedRequest, again: ServedRequest): boolean =>
  (reply?.at ?? Infinity) > conversation.readUntil && keyOf(request) === keyOf(again.request)
