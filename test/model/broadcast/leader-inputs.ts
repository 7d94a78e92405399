/** What the leader's model and the implementation's leader both take, and the trace that both produce. */
import type { Disk, Ensemble, LeaderPacket, Txn } from '../../../spec/broadcast/broadcast-types.js'
import type { LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import { counterOf, type Sid, type Zxid } from '../../../spec/broadcast/zxid.js'
import type { Time } from './disks.js'

export interface LeaderSetup {
  readonly ensemble: Ensemble
  readonly disk: Disk
  /** BROADCAST-36: these learners get uncommitted proposals after UPTODATE, as Apache's do. */
  readonly holding: readonly Sid[]
  /** BROADCAST-34: what the leader can read of the log before its committed log. */
  readonly olderLog: 'none' | 'intact' | 'with a hole' | 'too short'
  /** BROADCAST-34a: the transactions with this counter don't fit a packet. */
  readonly tooLongCounter?: number | undefined
  readonly maxSnapshots?: number | undefined
  readonly backlogLimit: number
  readonly stallTimeout?: number | undefined
  readonly isTraced: boolean
}

export const isTooLong = ({ tooLongCounter }: LeaderSetup, zxid: Zxid): boolean =>
  counterOf(zxid) === tooLongCounter

/** In bytes. A DIFF of one transaction fits `waitLimit` exactly. */
export const transactionSize = 100
export const waitLimit = 172

/** The reasons of BROADCAST-68, and a second FOLLOWERINFO on one connection. */
export const flaws = [
  'own sid',
  'old protocol',
  'later configuration',
  'last epoch',
  'negative epoch',
  'repeated',
] as const

export type LeaderInput =
  | LeaderEvent
  /** One sync covers all waiting transactions. */
  | { readonly type: 'LOG_ALL' }
  /** A client of the leader asks for `sync`. */
  | { readonly type: 'OWN_SYNC' }
  | { readonly type: 'RETIRE' }
  | Time
  /** The host reports a zxid that isn't proposed yet as logged, or builds a transaction with it. */
  | { readonly type: 'MISUSE'; readonly event: 'LOGGED' | 'PROPOSE' }
  /** A connection that sends no FOLLOWERINFO. */
  | { readonly type: 'CONNECT'; readonly from: Sid }
  | { readonly type: 'BAD_INFO'; readonly from: Sid; readonly flaw: (typeof flaws)[number] }
  /** A part of a snapshot was sent. */
  | { readonly type: 'PROGRESS'; readonly from: Sid }
  /** So many bytes wait for a learner. */
  | { readonly type: 'BACKLOG'; readonly from: Sid; readonly bytes: number }
  /** The host gives a learner up (BROADCAST-69d). */
  | { readonly type: 'DROP'; readonly from: Sid }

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
