/** Sends one request to the server under test, with a timeout. If no valid reply comes, it throws `NoAnswer` with a diagnosis for the report. */
import type { Reply, Request } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../client/recording-client.js'
import { UnreadableAnswer } from '../../client/recorded-events.js'
import { FrameError } from '../../core/wire/index.js'
import { inTime } from './with-limit.js'
import { unreadable } from './oracle/wrong-output.js'

/** The default time limit for answers, in milliseconds. */
export const defaultReplyTimeout = 10_000

interface NoAnswerOptions {
  /** A phrase to which the report appends all operations that fail alike: `no reply to`. */
  readonly problem?: string
  /** A description without case-specific values, by which reports group failures. */
  readonly cause?: string
  /** The server closed the connection without a reply, which some do for missing operations. */
  readonly isClosed?: boolean
}

/** A request without a readable reply. */
export class NoAnswer extends Error {
  override readonly name = 'NoAnswer'
  readonly problem: string | undefined
  override readonly cause: string | undefined
  readonly isClosed: boolean

  constructor(
    /** The rule that requires a reply. */
    readonly rule: string,
    /** The failure's fingerprint, for baselines and waivers. */
    readonly code: string,
    why: string,
    { problem, cause, isClosed = false }: NoAnswerOptions = {},
  ) {
    super(why)
    this.problem = problem
    this.cause = cause
    this.isClosed = isClosed
  }
}

/** For `catch`: returns a {@link NoAnswer}, and throws other errors again. */
export function noAnswerOf(error: unknown): NoAnswer {
  if (error instanceof NoAnswer) return error
  throw error
}

/** The failure for a required operation that the server rejects as unknown. */
export const missingOperation = (op: string): NoAnswer =>
  new NoAnswer('WIRE-50', 'unimplemented', `${op} returns Unimplemented`, {
    problem: 'operations are missing:',
  })

/** An operation that returns an unexpected error. */
export const failing = (op: string, error: string): NoAnswer =>
  new NoAnswer('WIRE-50', `request-fails ${error}`, `${op} returns ${error} for a valid request`, {
    problem: `valid requests fail with ${error}:`,
  })

/** The reply to a request. Throws {@link NoAnswer}. */
export async function askWithin(client: Client, request: Request, replyTimeout: number): Promise<Reply> {
  const before = client.events.length
  const sent = performance.now()
  const answer = client.request(request).catch(() => undefined)
  const reply = await inTime(answer, replyTimeout, () =>
    explainSilence(client, request, before, replyTimeout),
  )
  if (reply !== undefined) return validReply(reply, request)
  const closing = closingOf(client, request)
  // A close after the client's read timeout (2/3 of the session's) counts as silence: the ignored session has just expired.
  const readTimeout = Math.floor((2 * (client.response?.timeOut || Infinity)) / 3)
  const hasTimedOut = closing.isClosed && performance.now() - sent >= readTimeout
  throw hasTimedOut ? explainSilence(client, request, before, readTimeout) : closing
}

/** Errors are negative; any other value belongs to another field. */
function validReply(reply: Reply, { op }: Request): Reply {
  if (reply.err <= 0) return reply
  const cause = 'reply headers have an invalid err: is a field missing before it?'
  throw new NoAnswer('WIRE-30', 'invalid-err', `${op}: the reply's err is ${reply.err}`, { cause })
}

/**
 * What happened to a request without a reply on an open connection.
 * @param before the number of events before the request
 */
export function explainSilence(
  client: Client,
  { op }: { readonly op: string },
  before: number,
  replyTimeout: number,
): NoAnswer {
  const replies = client.events.slice(before).filter((each) => each.type === 'reply')
  const stray = replies.find((each) => each.op === undefined)
  if (stray !== undefined) {
    const cause = 'replies have wrong xids'
    return new NoAnswer(
      'WIRE-32',
      'wrong-xid',
      `${op}: the reply has xid ${stray.reply.xid}, which no request has`,
      {
        cause,
      },
    )
  }
  const why = `${op}: no reply within ${replyTimeout / 1000} s on an open connection`
  return new NoAnswer('SERVICE-12', `unanswered ${op}`, why, {
    problem: 'no reply to',
    cause: `${op} is not answered`,
  })
}

/** Why a request has no reply after its connection was closed. */
function closingOf(client: Client, { op }: { readonly op: string }): NoAnswer {
  const { error } = client.heard('closed')[0] ?? {}
  if (error instanceof UnreadableAnswer) {
    const { rule, code, cause } = unreadable(error, op)
    return new NoAnswer(rule, code, error.message, { cause })
  }
  if (error instanceof FrameError) {
    const cause = 'replies have an invalid frame length'
    return new NoAnswer('WIRE-15', 'invalid-length', `${op}: the reply's ${error.message}`, { cause })
  }
  const problem = 'the connection is closed instead of a reply to'
  return new NoAnswer(
    'SERVICE-12',
    'closed-without-reply',
    `${op}: the connection is closed without a reply`,
    {
      problem,
      isClosed: true,
    },
  )
}
