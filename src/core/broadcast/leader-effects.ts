/**
 * A leader's effects, which the host performs in order. A promise is sent in reaction to the report that its write is on disk, so
 * it never comes before the write.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import type { LeaderMessage, LearnerMessage } from '../wire/peer/quorum-message.js'
import type { LeaderEvent } from './leader-event.js'
import type { Synchronized } from './hosted/leader-host.js'
import type { Leaving } from './leaving.js'
import type { Choice } from './synchronize.js'

/** The learners' messages that the host handles. */
export type Received = Extract<LearnerMessage, { readonly type: 'REQUEST' | 'SYNC' | 'REVALIDATE' | 'PING' }>

/** Learners are named by their connections. */
export type LeaderEffect =
  | { readonly type: 'SEND'; readonly to: number; readonly message: LeaderMessage }
  /** Send SNAP with `upTo`, then the tree as it is now or later. */
  | { readonly type: 'SEND_SNAPSHOT'; readonly to: number; readonly upTo: Zxid }
  // To write; the same order is that of the disk. Each is reported once it is durable.
  | { readonly type: 'WRITE_ACCEPTED_EPOCH'; readonly epoch: number }
  | { readonly type: 'WRITE_CURRENT_EPOCH'; readonly epoch: number }
  | { readonly type: 'APPEND'; readonly transaction: Transaction }
  // The state in memory.
  | { readonly type: 'ACTIVATED'; readonly text: string }
  | { readonly type: 'COMMIT'; readonly transaction: Transaction }
  // For clients.
  | { readonly type: 'ESTABLISHED'; readonly epoch: number }
  /** The oldest `sync` of this server's own clients is answered. */
  | { readonly type: 'SYNCED' }
  | { readonly type: 'RECEIVED'; readonly from: number; readonly message: Received }
  // The end.
  | { readonly type: 'CLOSE'; readonly to: number; readonly why: string }
  | { readonly type: 'LEFT'; readonly leaving: Leaving }
  // For the log, and for traces: a step of the leader's machine, with the paths of its states.
  | { readonly type: 'SYNCHRONIZES'; readonly learner: Synchronized; readonly by: Choice }
  | { readonly type: 'LAGGED'; readonly sid: bigint; readonly isBehind: boolean }
  | {
      readonly type: 'STEPPED'
      readonly event: LeaderEvent
      readonly before: string
      readonly after: string
    }
