/**
 * The recorded history of a client case, which is the input of the test oracle. It pairs each request with its reply (an `Exchange`), and each
 * API call with the requests that it may have sent. A `Conversation` is the traffic of one connection.
 * The adapter's lines and the client's frames arrive by different routes, so their order proves nothing. The oracle relies only on causality:
 * the suite records a call or a reply before the client can react to it.
 */
import {
  type ConnectRequest,
  type ConnectResponse,
  ErrorCode,
  type Reply,
  type Request,
} from '../../../../spec/vocabulary/index.js'
import { type Answer, type Call, isUnsupported, type RequestCall, type AdapterOutput } from '../calls.js'
import { canServe, keyOf, outcomeOf, requestFor } from './call-meaning.js'
import type { Change } from './changes.js'
import type { ProxiedMessage } from '../../../server/trace/client-input.js'

/** All times are by `performance.now()`. */
export interface Frame {
  readonly message: ProxiedMessage
  readonly connection: {
    readonly number: number
    readonly garbledAt?: number | undefined
    readonly hasFault?: boolean
    readonly endedAt?: number | undefined
  }
  readonly length: number
  /** Whether the proxy has withheld it from the receiver. */
  readonly isLost: boolean
  /** The request of a reply. */
  readonly answered: Frame | undefined
  readonly at: number
}

export interface Recording {
  readonly calls: readonly { readonly call: Call; readonly at: number }[]
  /** What the library has delivered to the application: results, watch events and connection states. */
  readonly told: readonly AdapterOutput[]
  readonly frames: readonly Frame[]
  readonly chroot: string
  /** Reads the changes of the tree, in order. */
  readonly readChanges: () => readonly Change[]
}

/** A connection with a handshake. */
export interface Conversation {
  readonly connection: Frame['connection']
  readonly handshake: ConnectRequest
  readonly at: number
  /** The answer to the handshake, unless it was lost. */
  response?: ConnectResponse & { readonly at: number }
  readonly frames: Frame[]
  readonly exchanges: ServedRequest[]
  /**
   * The client has certainly read the frames up to this time, because the application got the result of one. 0 without a result.
   */
  readUntil: number
}

export interface ServedRequest {
  readonly conversation: Conversation
  readonly xid: number
  readonly request: Request
  readonly at: number
  /** Undefined if there is none, or it was lost. */
  reply?: Reply & { readonly at: number }
}

export type AnsweredRequest = ServedRequest & Required<Pick<ServedRequest, 'reply'>>

/** An API call with its expected request (`needed`) and its result (`told`). Equal calls look alike on the wire, so it lists all candidates. */
export interface CallRecord {
  readonly id: number
  readonly call: RequestCall
  readonly at: number
  readonly needed: Request
  readonly told: { readonly answer: Answer; readonly at: number } | undefined
  /** The fitting requests between the call and its answer. */
  readonly sent: readonly ServedRequest[]
  /** The exchanges whose replies explain the answer. */
  readonly replies: readonly AnsweredRequest[]
}

export class ClientHistory {
  readonly conversations: Conversation[] = []
  readonly exchanges: ServedRequest[] = []
  readonly calls: readonly CallRecord[]
  /** When the application called `close`, or a server refused the client's identity; Infinity if neither happened. */
  readonly closedAt: number

  constructor(readonly recording: Recording) {
    this.readFrames()
    const byKey = Map.groupBy(this.exchanges, ({ request }) => keyOf(request))
    const answers = new Map(
      recording.told
        .flatMap((each) => (each.type === 'answer' ? [[each.id, each] as const] : []))
        .toReversed(),
    )
    const watchedSince = this.findWatchedPaths()
    this.calls = recording.calls.flatMap(({ call, at }, index) => {
      const told = answers.get(index + 1)
      if (call.op === 'close' || call.op === 'chroot' || call.op === 'padding' || isUnsupported(told?.answer))
        return []
      const needed = requestFor(call, recording.chroot)
      const sent = (byKey.get(keyOf(needed)) ?? []).filter(
        (each) => each.at > at && each.at < (told?.at ?? Infinity) && fits(each, needed, watchedSince),
      )
      const explains = (each: ServedRequest): each is AnsweredRequest =>
        each.reply !== undefined &&
        (told === undefined ||
          (each.reply.at < told.at && outcomeOf(call, each.reply, recording.chroot).allows(told.answer)))
      return [{ id: index + 1, call, at, needed, told, sent, replies: sent.filter(explains) }]
    })
    // A result proves that the earliest candidate reply was read, provided that all candidates are on one connection.
    for (const { told, replies } of this.calls) {
      const [first] = replies
      if (told && first && first.conversation === replies.at(-1)!.conversation)
        first.conversation.readUntil = Math.max(first.conversation.readUntil, first.reply.at)
    }
    this.closedAt = Math.min(
      recording.calls.find(({ call }) => call.op === 'close')?.at ?? Infinity,
      this.exchanges.find(({ reply }) => reply?.err === ErrorCode.AuthFailed)?.reply!.at ?? Infinity,
    )
  }

  /** The times at which the client reported this connection state. */
  toldOf(state: string): readonly number[] {
    return this.recording.told.flatMap((each) =>
      each.type === 'state' && each.state === state ? [each.at] : [],
    )
  }

  /** Whether the client may declare its session expired at `now`, by its own timeout (CLIENT-85). Only frames that it has certainly read count. */
  isTimedOut(now: number): boolean {
    const welcomed = this.conversations.filter((each) => isWelcomed(each) && each.response!.at < now)
    const last = welcomed.findLast(({ readUntil }) => readUntil > 0) ?? welcomed[0]
    if (last === undefined) return false
    const timeout = Math.min(
      ...welcomed.slice(welcomed.indexOf(last)).map(({ response }) => response!.timeOut),
    )
    const replies = last.exchanges.flatMap(({ reply }) => (reply && reply.at < now ? [reply.at] : []))
    const answer = replies.findLast((at) => at <= last.readUntil)
    // A client that still pings hasn't given up. It has read the replies that came well before its last ping.
    const pingedAt = last.exchanges.findLast(({ request, at }) => request.op === 'ping' && at < now)?.at ?? 0
    const beforePing = replies.findLast((at) => at < pingedAt - timeout / 10)
    return now >= Math.max(last.response!.at, answer ?? 0, beforePing ?? 0) + timeout
  }

  /** When the client first reported `Expired` after such a timeout; Infinity if it never did. */
  get timedOutAt(): number {
    const endedAt = this.conversations.find(endsSession)?.response!.at ?? Infinity
    return this.toldOf('Expired').find((at) => at < endedAt && this.isTimedOut(at)) ?? Infinity
  }

  /** Whether `timedOutAt` follows an injected fault, on the last connection that served the application or on a later one. */
  get isTimedOutByFault(): boolean {
    const { timedOutAt } = this
    if (timedOutAt === Infinity) return false
    const earlier = this.conversations.filter(({ at }) => at < timedOutAt)
    const since = earlier.findLast(({ readUntil }) => readUntil > 0)?.at ?? 0
    return earlier.some(({ at, connection }) => at >= since && connection.hasFault)
  }

  /** Whether garbled bytes may have stopped the library at some time of an interval. A result from a later connection shows that it works. */
  isGarbledDuring(from: number, to = from): boolean {
    return this.conversations.some(
      ({ connection: { garbledAt = Infinity } }) =>
        garbledAt <= to &&
        !this.calls.some(
          ({ told, replies: [first] }) =>
            told && first && told.at < from && first.conversation.at > garbledAt,
        ),
    )
  }

  /** The least and the greatest zxid that the client can have seen last, before a connection. */
  seenBefore(conversation: Conversation): { readonly min: bigint; readonly max: bigint } {
    let [min, max] = [0n, 0n]
    for (const { conversation: own, reply, xid } of this.exchanges) {
      if (reply === undefined || own.at >= conversation.at) continue
      if (reply.zxid > max) max = reply.zxid
      // Libraries differ in whether they count pings, and the replies of a read-only server.
      const isCertain = reply.at <= own.readUntil && xid > 0 && own.response?.readOnly !== true
      if (isCertain && reply.zxid > min) min = reply.zxid
    }
    return { min, max }
  }

  private readFrames(): void {
    const conversations = new Map<Frame['connection'], Conversation>()
    const exchanges = new Map<Frame | undefined, ServedRequest>()
    for (const frame of this.recording.frames) {
      const { message, connection, at, isLost } = frame
      if (message.type === 'connect')
        conversations.set(connection, {
          connection,
          handshake: message.request,
          at,
          frames: [],
          exchanges: [],
          readUntil: 0,
        })
      const conversation = conversations.get(connection)
      if (conversation === undefined) continue
      conversation.frames.push(frame)
      if (message.type === 'request' && message.request !== undefined) {
        const exchange = { conversation, xid: message.xid, request: message.request, at }
        exchanges.set(frame, exchange)
        conversation.exchanges.push(exchange)
        this.exchanges.push(exchange)
      }
      if (isLost) continue
      if (message.type === 'connected') conversation.response = { ...message.response, at }
      const answered = exchanges.get(frame.answered)
      if (message.type === 'reply' && answered) answered.reply = { ...message.reply, at }
    }
    for (const conversation of conversations.values()) this.conversations.push(conversation)
  }

  /** When the client first asked for a watch on each path. */
  private findWatchedPaths(): ReadonlyMap<string, number> {
    const since = new Map<string, number>()
    for (const { request, at } of this.exchanges.toReversed())
      if (request.op === 'addWatch' || ('watch' in request && request.watch)) since.set(request.path, at)
    return since
  }
}

/** A read needs no watch flag if the client has asked for a watch on its path before (CLIENT-40). Its events show whether that one works. */
function fits(
  { request, at }: ServedRequest,
  needed: Request,
  watchedSince: ReadonlyMap<string, number>,
): boolean {
  if (!canServe(request, needed)) return false
  if (!('watch' in needed && 'watch' in request) || needed.watch === request.watch) return true
  return needed.watch && (watchedSince.get(needed.path) ?? Infinity) < at
}

/** Whether the server's answer shows that the session which was asked for has ended (CLIENT-15, CLIENT-16). */
export const endsSession = ({ handshake: { sessionId }, response }: Conversation): boolean =>
  response !== undefined && (response.timeOut <= 0 || (sessionId !== 0n && sessionId !== response.sessionId))

/** Whether the server accepted the handshake. A refusal has a timeout of 0. */
export const isWelcomed = ({ response }: Conversation): boolean => (response?.timeOut ?? 0) > 0
