/** The events of the leader's state machine, `leader-machine.ts`. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import type { LearnerMessage } from '../wire/peer/quorum-message.js'
import type { LearnerHandler } from './learner-handler.js'

/** A learner's message, with the connection on which it has arrived. */
export type Arrival<M extends LearnerMessage> = M extends LearnerMessage
  ? { readonly type: M['type']; readonly learner: LearnerHandler; readonly message: M }
  : never

export type LeaderEvent =
  /** The election chose this server. */
  | { readonly type: 'LEAD' }
  | { readonly type: 'ACCEPTED_EPOCH_WRITTEN' }
  | { readonly type: 'CURRENT_EPOCH_WRITTEN' }
  /** Propose a write. The leader assigns the next zxid, and calls `build` with it to get the transaction. */
  | { readonly type: 'PROPOSE'; readonly build: (zxid: Zxid) => Transaction }
  /** This server's own log is durable up to a zxid. */
  | { readonly type: 'LOGGED'; readonly zxid: Zxid }
  | { readonly type: 'SNAPSHOT_SENT'; readonly learner: LearnerHandler }
  | { readonly type: 'CLOSED'; readonly learner: LearnerHandler }
  | { readonly type: 'HALF_TICK' }
  | { readonly type: 'LOG_FAILED'; readonly why: string }
  | { readonly type: 'GIVE_UP'; readonly why: string }
  | Arrival<LearnerMessage>

/** The event of a given type. */
export type On<Type extends LeaderEvent['type']> = Extract<LeaderEvent, { readonly type: Type }>
export type Info = On<'FOLLOWERINFO' | 'OBSERVERINFO'>
