/**
 * These are the effects that a leader returns for an event, which the server executes in order. A message that depends on a
 * disk write is never returned together with that write. It is only returned once the server has reported that the write is
 * durable.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import type { LeaderMessage, LearnerMessage } from '../wire/peer/quorum-message.js'
import type { LeaderEvent } from './leader-event.js'
import type { Synchronized } from './hosted/leader-host.js'
import type { Leaving } from './leaving.js'
import type { Choice } from './synchronize.js'

/** The messages from learners that the leader doesn't handle itself, but passes to the surrounding server. */
export type Received = Extract<LearnerMessage, { readonly type: 'REQUEST' | 'SYNC' | 'REVALIDATE' | 'PING' }>

/** `to` and `from` are the ids of learners' connections. */
export type LeaderEffect =
  | { readonly type: 'SEND'; readonly to: number; readonly message: LeaderMessage }
  /** Send SNAP with the zxid `upTo`, followed by a snapshot of the tree. The snapshot may also contain later transactions. */
  | { readonly type: 'SEND_SNAPSHOT'; readonly to: number; readonly upTo: Zxid }
  // These three are disk writes. They must become durable in order, and the server reports each write when it is durable.
  | { readonly type: 'WRITE_ACCEPTED_EPOCH'; readonly epoch: number }
  | { readonly type: 'WRITE_CURRENT_EPOCH'; readonly epoch: number }
  | { readonly type: 'APPEND'; readonly transaction: Transaction }
  // These two change the state in memory. ACTIVATED switches to the configuration in `text`, and COMMIT applies a
  // transaction.
  | { readonly type: 'ACTIVATED'; readonly text: string }
  | { readonly type: 'COMMIT'; readonly transaction: Transaction }
  // The next three effects concern the serving of clients.
  | { readonly type: 'ESTABLISHED'; readonly epoch: number }
  /** Answer the oldest waiting `sync` of this server's own clients. */
  | { readonly type: 'SYNCED' }
  | { readonly type: 'RECEIVED'; readonly from: number; readonly message: Received }
  // CLOSE ends one learner's connection. LEFT reports that this server has stopped leading.
  | { readonly type: 'CLOSE'; readonly to: number; readonly why: string }
  | { readonly type: 'LEFT'; readonly leaving: Leaving }
  // SYNCHRONIZES and LAGGED are only for the log. STEPPED is for traces, and reports a transition of the leader's machine
  // with the paths of the states before and after it.
  | { readonly type: 'SYNCHRONIZES'; readonly learner: Synchronized; readonly by: Choice }
  | { readonly type: 'LAGGED'; readonly sid: bigint; readonly isBehind: boolean }
  | {
      readonly type: 'STEPPED'
      readonly event: LeaderEvent
      readonly before: string
      readonly after: string
    }
