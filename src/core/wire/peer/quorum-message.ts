/** The messages between a leader and its learners as values. */
import type { Id, SessionId, Zxid } from '../../../../spec/vocabulary/index.js'
import type { Transaction } from '../../tree/txn.js'
import type { AnnouncedHistory } from './history-bytes.js'

/** The first message of a learner. */
export interface LearnerInfo {
  readonly acceptedEpoch: number
  readonly sid: bigint
  /** 0x10000 for Zab 1.0. */
  readonly protocolVersion: number
  /** The version of the ensemble's configuration that it has; 0 for the one it started with. */
  readonly configVersion: bigint
  /** The learner drops its log for a leader's snapshot (RESTORATION-12). Only zoospec's servers report that they do. */
  readonly dropsLog?: true
}

/** A session that was active since the learner's last answer, with its timeout in milliseconds. */
export interface TouchedSession {
  readonly sessionId: SessionId
  readonly timeout: number
}

/** Messages from a learner to its leader. */
export type LearnerMessage =
  | ({ readonly type: 'FOLLOWERINFO' | 'OBSERVERINFO' } & LearnerInfo)
  /** `currentEpoch` is -1 where the learner had accepted the epoch before (BROADCAST-25). */
  | {
      readonly type: 'ACKEPOCH'
      readonly currentEpoch: number
      readonly lastZxid: Zxid
      /** HISTORY-23: the leader may use the last zxid for another transaction. */
      readonly needsSnapshot?: true
    }
  | { readonly type: 'ACK'; readonly zxid: Zxid }
  /** A client's write, or a session to be opened or closed. */
  | {
      readonly type: 'REQUEST'
      readonly sessionId: SessionId
      readonly cxid: number
      /** The operation's number. */
      readonly op: number
      /** The request's record as the client sent it. */
      readonly body: Buffer
      readonly identities: readonly Id[]
    }
  /** The client sees all that the leader had committed when this message arrived. */
  | { readonly type: 'SYNC'; readonly sessionId: SessionId; readonly cxid: number; readonly body: Buffer }
  | { readonly type: 'REVALIDATE'; readonly sessionId: SessionId; readonly timeout: number }
  /** The answer to the leader's. */
  | { readonly type: 'PING'; readonly touched: readonly TouchedSession[] }

/** Messages from a leader to a learner. */
export type LeaderMessage =
  | {
      readonly type: 'LEADERINFO'
      readonly epoch: number
      readonly protocolVersion: number
      /** HISTORY-40: absent if the leader names no terms. */
      readonly history?: AnnouncedHistory | undefined
    }
  | { readonly type: 'DIFF'; readonly zxid: Zxid }
  | { readonly type: 'TRUNC'; readonly zxid: Zxid }
  /** The snapshot's stream follows, and is no packet. */
  | { readonly type: 'SNAP'; readonly zxid: Zxid }
  /** `config`: the text of the ensemble's configuration; null where there is none. */
  | { readonly type: 'NEWLEADER'; readonly epoch: number; readonly config: string | null }
  | { readonly type: 'UPTODATE'; readonly zxid: Zxid }
  | { readonly type: 'PROPOSAL'; readonly transaction: Transaction }
  | { readonly type: 'COMMIT'; readonly zxid: Zxid }
  | { readonly type: 'INFORM'; readonly transaction: Transaction }
  /** In place of COMMIT and INFORM for a reconfiguration (RECONFIGURATION-23). `nextLeader`: a sid (RECONFIGURATION-30). */
  | { readonly type: 'COMMITANDACTIVATE'; readonly zxid: Zxid; readonly nextLeader: bigint }
  | {
      readonly type: 'INFORMANDACTIVATE'
      readonly zxid: Zxid
      readonly nextLeader: bigint
      readonly transaction: Transaction
    }
  /** Answers the learner's oldest SYNC: answers arrive in order. */
  | { readonly type: 'SYNC' }
  | { readonly type: 'REVALIDATE'; readonly sessionId: SessionId; readonly isValid: boolean }
  | { readonly type: 'PING'; readonly zxid: Zxid }

export type QuorumMessage = LearnerMessage | LeaderMessage
