/**
 * These are the effects that a learner returns for an event, which the server executes in order. An acknowledgement is never
 * returned together with its disk write. It is only returned once the server has reported that the write is durable.
 */
import type { SessionId, Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import type { LearnerMessage } from '../wire/peer/quorum-message.js'
import type { LearnerEvent } from './learner-event.js'
import type { LearnerLeaving } from './leaving.js'

export type LearnerEffect =
  | { readonly type: 'SEND'; readonly message: LearnerMessage }
  /** Send a PING that lists the sessions which were active on this server since its previous PING (BROADCAST-59). */
  | { readonly type: 'ANSWER_PING' }
  // These five are disk writes. They must become durable in order, and the server reports each write when it is durable.
  | { readonly type: 'WRITE_ACCEPTED_EPOCH'; readonly epoch: number }
  | { readonly type: 'WRITE_CURRENT_EPOCH'; readonly epoch: number }
  | { readonly type: 'APPEND'; readonly transaction: Transaction }
  | { readonly type: 'TRUNCATE'; readonly zxid: Zxid }
  | { readonly type: 'WRITE_SNAPSHOT' }
  /** Store a configuration that the leader proposes. This write is synchronous: it ends before the next effect begins. */
  | { readonly type: 'CONFIGURED'; readonly text: string }
  // The next four effects change the server's state in memory.
  /**
   * Replace the tree with an empty one, and leave the disk as it is. This learner could not execute an earlier TRUNC, so it
   * has reconnected with the zxid 0, and the leader now sends the whole history as a DIFF.
   */
  | { readonly type: 'BEGIN_EMPTY' }
  /** Replace the tree with the snapshot that follows SNAP on the connection. */
  | { readonly type: 'RECEIVE_SNAPSHOT'; readonly zxid: Zxid }
  /** Switch to this configuration of the ensemble, which is committed. */
  | { readonly type: 'ACTIVATED'; readonly text: string }
  /** Apply the transaction to the tree. */
  | { readonly type: 'COMMIT'; readonly transaction: Transaction }
  // The next three effects concern the clients of this server.
  /** UPTODATE has arrived: start serving clients. */
  | { readonly type: 'ESTABLISHED'; readonly epoch: number }
  /** The leader has answered the oldest forwarded `sync`. */
  | { readonly type: 'SYNCED' }
  /** The leader has answered whether the session of a reconnecting client is alive. */
  | { readonly type: 'REVALIDATED'; readonly sessionId: SessionId; readonly isValid: boolean }
  // CLOSE ends the connection to the leader. LEFT reports that this server has stopped following or observing.
  | { readonly type: 'CLOSE'; readonly why: string }
  | { readonly type: 'LEFT'; readonly leaving: LearnerLeaving }
  /** Reports a transition of the learner's machine for traces, with the paths of the states before and after it. */
  | {
      readonly type: 'STEPPED'
      readonly event: LearnerEvent
      readonly before: string
      readonly after: string
    }
