/** The events that the post-mortem extracts from a server's text log: starts, roles, synchronizations, and the addresses of sessions. */
import type { SessionId, Zxid } from '../../../spec/vocabulary/index.js'

export type SyncWay = 'DIFF' | 'TRUNC' | 'SNAP'

export type LogEventDetail =
  | { readonly kind: 'stop' | 'follows' | 'digest mismatch' }
  | { readonly kind: 'start'; readonly isStandalone?: boolean }
  /** `zxid`: that of its vote. Apache's observers name none. */
  | { readonly kind: 'looking'; readonly zxid?: Zxid; readonly isObserver?: boolean }
  /**
   * The server ends, or can't join its leader. `size`: that of a record which is too long for it.
   * `mayServe`: a thread, the disk or the memory has failed, and the rest of the process may continue.
   */
  | { readonly kind: 'fatal'; readonly text: string; readonly size?: number; readonly mayServe?: boolean }
  | { readonly kind: 'leads'; readonly epoch: number; readonly supporters?: readonly string[] }
  /** `from`: the learner's last zxid before. */
  | {
      readonly kind: 'sync'
      readonly by: SyncWay
      readonly to?: Zxid
      readonly from?: Zxid
      readonly leader?: string
    }
  /** A leader's line about a learner. */
  | { readonly kind: 'learner'; readonly learner: string; readonly from: Zxid }
  | { readonly kind: 'failed truncation'; readonly to: Zxid }
  | { readonly kind: 'new log' | 'takes snapshot' | 'reads snapshot'; readonly zxid: Zxid }

export interface Stamp {
  readonly time: number
  /** The time is that of the machine's zone, which Apache's lines don't name. */
  readonly isLocal: boolean
  /** `short`: the date may be misread, such as 26/12/25. `none`: the time is 0, and only the order of the lines counts. */
  readonly date?: 'short' | 'none'
}

export type Line = LogEventDetail & Stamp

/** `isUndated`: the time is an estimate. It keeps the order of one server's events, and proves nothing. */
export type ServerEvent = LogEventDetail & {
  readonly time: number
  readonly server: string
  readonly isUndated?: boolean
}

export interface ServerLog {
  readonly lines: Line[]
  /** The releases of Apache ZooKeeper that the log names. */
  readonly releases: Set<string>
  /** The last one of each session. */
  readonly addresses: Map<SessionId, string>
  /** The id that the log itself names. */
  sid: string | undefined
  /** The last line that was read with a time of day. */
  lastTimed?: string
  /** Whether the last line was fatal, so that its exception may follow. */
  isAfterFatal?: boolean
}

export const emptyLog = (): ServerLog => ({
  lines: [],
  releases: new Set(),
  addresses: new Map(),
  sid: undefined,
})
