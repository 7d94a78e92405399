/** The events of the learner's state machine, `learner-machine.ts`. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { LeaderMessage, LearnerMessage } from '../wire/peer/quorum-message.js'
import type { Truncated } from './truncated.js'

/** A client's request that is forwarded to the leader. */
export type Forwarded = Extract<LearnerMessage, { readonly type: 'REQUEST' | 'SYNC' | 'REVALIDATE' }>

export type LearnerEvent =
  /** The connection to the leader is open. */
  | { readonly type: 'FOLLOW' }
  | { readonly type: 'ACCEPTED_EPOCH_WRITTEN' }
  | { readonly type: 'TRUNCATED'; readonly result: Truncated }
  | { readonly type: 'SNAPSHOT_RECEIVED' }
  | { readonly type: 'SNAPSHOT_WRITTEN' }
  /** The log is durable up to a zxid. */
  | { readonly type: 'LOGGED'; readonly zxid: Zxid }
  | { readonly type: 'CURRENT_EPOCH_WRITTEN' }
  | { readonly type: 'LOG_FAILED'; readonly why: string }
  | { readonly type: 'FORWARD'; readonly request: Forwarded }
  | { readonly type: 'HALF_TICK' }
  | { readonly type: 'CLOSED' }
  | { readonly type: 'GIVE_UP'; readonly why: string }
  | LeaderMessage

/** The event of a given type. */
export type On<Type extends LearnerEvent['type']> = Extract<LearnerEvent, { readonly type: Type }>
export type ProposalEvent = On<'PROPOSAL' | 'INFORM' | 'INFORMANDACTIVATE'>
export type InformEvent = On<'INFORM' | 'INFORMANDACTIVATE'>
export type Activation = On<'COMMITANDACTIVATE' | 'INFORMANDACTIVATE'>
export type CommitEvent = On<'COMMIT' | 'COMMITANDACTIVATE'>
