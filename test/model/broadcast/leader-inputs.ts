/** What the leader's model and the implementation's leader both take, and the trace that both produce. */
import type { Disk, Ensemble, LeaderPacket, Txn } from '../../../spec/broadcast/broadcast-types.js'
import type { LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import type { Sid, Zxid } from '../../../spec/broadcast/zxid.js'

export interface LeaderSetup {
  readonly ensemble: Ensemble
  readonly disk: Disk
  /** BROADCAST-36: these learners get uncommitted proposals after UPTODATE, as Apache's do. */
  readonly holding: readonly Sid[]
  /** BROADCAST-34: what the leader can read of the log before its committed log. */
  readonly olderLog: 'none' | 'intact' | 'with a hole'
}

/** The reasons of BROADCAST-68, and a second FOLLOWERINFO on one connection. */
export const flaws = ['own sid', 'old protocol', 'later configuration', 'last epoch', 'repeated'] as const

export type LeaderInput =
  | LeaderEvent
  /** One sync covers all waiting transactions. */
  | { readonly type: 'LOG_ALL' }
  /** A client of the leader asks for `sync`. */
  | { readonly type: 'OWN_SYNC' }
  | { readonly type: 'RETIRE' }
  | { readonly type: 'TIME'; readonly halfTicks: number }
  /** A connection that sends no FOLLOWERINFO. */
  | { readonly type: 'CONNECT'; readonly from: Sid }
  | { readonly type: 'BAD_INFO'; readonly from: Sid; readonly flaw: (typeof flaws)[number] }
  /** A part of a snapshot was sent. */
  | { readonly type: 'PROGRESS'; readonly from: Sid }
  /** The bytes that wait for a learner exceed the bound by `excess`. */
  | { readonly type: 'BACKLOG'; readonly from: Sid; readonly excess: number }

/** The effects of one input. */
export interface LeaderTrace {
  readonly sends: { readonly to: Sid; readonly packet: LeaderPacket & { readonly zxid?: Zxid } }[]
  readonly closes: Sid[]
  /** What the leader reports to its own server, in order. */
  readonly reports: (Txn | string)[]
}

export const emptyTrace = (): LeaderTrace => ({ sends: [], closes: [], reports: [] })

/** Only the order on each connection is specified. */
export const sortTrace = ({ sends, closes, reports }: LeaderTrace): LeaderTrace => ({
  sends: sends.toSorted((a, b) => a.to - b.to),
  closes: closes.toSorted((a, b) => a - b),
  reports,
})
