/** Parses requests that a learner forwards for its clients. */
import type { Request, SessionId } from '../../../spec/vocabulary/index.js'
import {
  JuteReader,
  MarshallingError,
  NullPathError,
  readRequest,
  requestNames,
} from '../../core/wire/index.js'
import type { LearnerMessage } from '../../core/wire/peer/quorum-message.js'
import { malformedOutcome, type MalformedOutcome } from '../requests/outcome.js'
import type { Write } from '../pipeline/write.js'
import { Kind, kindOf } from '../requests/request-kinds.js'

type ForwardedMessage = Extract<LearnerMessage, { type: 'REQUEST' }>

/** Decodes the creation of a session by a learner's client. Throws a MarshallingError for an invalid record. */
export function forwardedSession({ sessionId, body }: ForwardedMessage): {
  sessionId: SessionId
  timeout: number
} {
  return { sessionId, timeout: new JuteReader(body).int() }
}

/** Throws a MarshallingError for an operation that is no write: a learner doesn't forward it. */
export function checkForwarded({ op }: ForwardedMessage): void {
  if (kindOf(op) !== Kind.write) throw new MarshallingError(0, 'the operation of a write', String(op))
}

/** Bytes of a request's xid and type. */
export const requestHeadSize = 8

/** Roughly the bytes of a request with its identities. Each identity has two lengths of 4 bytes. */
export function forwardedSize({ body, identities }: ForwardedMessage): number {
  return identities.reduce(
    (sum, { scheme, id }) => sum + 8 + scheme.length + id.length,
    requestHeadSize + body.length,
  )
}

/** Decodes a forwarded write. A malformed one gets the same error as from a client of the leader (WIRE-42). */
export function forwardedWrite({ sessionId, cxid, op, body, identities }: ForwardedMessage): Write {
  const { request, malformed } = read(op, body)
  return { sessionId, xid: cxid, type: op, identities, request, malformed }
}

function read(
  op: number,
  body: Buffer,
): { request: Request | undefined; malformed: MalformedOutcome | undefined } {
  try {
    return { request: readRequest(requestNames.get(op)!, new JuteReader(body)), malformed: undefined }
  } catch (error) {
    if (!(error instanceof MarshallingError)) throw error
    return { request: undefined, malformed: malformedOutcome(op, error instanceof NullPathError) }
  }
}

/** Encodes the body of a forwarded `createSession`. */
export function sessionRecord(timeout: number): Buffer {
  const record = Buffer.alloc(4)
  record.writeInt32BE(timeout)
  return record
}
