/** A write of a session before it has a zxid. */
import type { Id, Request, SessionId } from '../../../spec/vocabulary/index.js'
import type { MalformedOutcome } from '../requests/outcome.js'

export interface Write {
  readonly sessionId: SessionId
  /** The client's number for it. */
  readonly xid: number
  /** The operation's number. */
  readonly type: number
  /** The identities that the session's connection had proved. */
  readonly identities: readonly Id[]
  /** Undefined for a record that couldn't be decoded. */
  readonly request: Request | undefined
  /** The result of an invalid record. */
  readonly malformed: MalformedOutcome | undefined
  /** SESSION-97: the error for a local session that must not own a znode. */
  localErr?: number
}
