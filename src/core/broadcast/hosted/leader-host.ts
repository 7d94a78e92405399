/**
 * A leader's settings, and the callbacks of its host: the program that provides disk, network and state. The host numbers the
 * learners' connections (`id`), and delivers the messages of each in order.
 *
 * Calls go both ways. The host implements `LeaderHost`, which the class `Leader` (`hosted-leader.ts`) calls. The host
 * reports back through the methods of `Leader`. That class wraps `LeaderCore`, the protocol without I/O, which zoospec's
 * server uses directly.
 */
import type { SessionId, Zxid } from '../../../../spec/vocabulary/index.js'
import type { Transaction } from '../../tree/txn.js'
import type { LeaderMessage, LearnerMessage, TouchedSession } from '../../wire/peer/quorum-message.js'
import type { LeaderEvent } from '../leader-event.js'
import type { Leaving } from '../leaving.js'
import type { Quorums } from '../quorums.js'
import type { RoleHost, RoleOptions } from './role-host.js'
import type { Choice, OlderLog } from '../synchronize.js'

type LearnerMessageOf<Type extends LearnerMessage['type']> = Extract<LearnerMessage, { readonly type: Type }>

/** A learner that is about to be synchronized. */
export interface Synchronized {
  readonly sid: bigint
  readonly isFollower: boolean
  /** Whether its acknowledgements count. */
  readonly isVoter: boolean
  readonly lastZxid: Zxid
}

/** `request`, `sync`, `revalidate` and `touched` are needed only if learners serve clients. */
export interface LeaderHost extends RoleHost, OlderLog {
  send(id: number, message: LeaderMessage): void
  /** Ends a connection; it need not be reported as disconnected. `why` is for the log. */
  close(id: number, why: string): void
  /**
   * Sends SNAP with the zxid `upTo`, followed by a snapshot that contains all transactions up to that zxid, and perhaps later
   * ones. While it sends, the host calls `Leader.progress` so that the learner doesn't time out. At the end it calls
   * `Leader.snapshotSent`.
   */
  sendSnapshot(id: number, upTo: Zxid): void
  /**
   * Called when a reconfiguration is committed. Its configuration is active from now on (RECONFIGURATION-23).
   * @returns whether this server can lead the new configuration (RECONFIGURATION-30)
   */
  readonly activated?: (config: string) => boolean
  /** The role has ended, and each connection was closed. */
  left(leaving: Leaving): void
  /** The approximate size of a transaction on the wire, in bytes, for `backlogLimit`. */
  sizeOf?(transaction: Transaction): number
  /** A learner forwards a write. The host validates it, and calls `Leader.propose`. */
  request?(id: number, message: LearnerMessageOf<'REQUEST'>): void
  /** A learner forwards a `sync`. The host calls `Leader.answerSync` once it has proposed all earlier requests. */
  sync?(id: number, message: LearnerMessageOf<'SYNC'>): void
  /** A learner asks whether a session is alive. The host calls `Leader.answerRevalidate`. `timeout` is in milliseconds. */
  revalidate?(id: number, sessionId: SessionId, timeout: number): void
  /** Sessions that were active on a learner. */
  touched?(id: number, sessions: readonly TouchedSession[]): void
  /** For the log: how a learner is synchronized. */
  readonly synchronizes?: (learner: Synchronized, by: Choice) => void
  /** For the log: a learner starts to lag, or has caught up. */
  readonly lagged?: (sid: bigint, isBehind: boolean) => void
  /** Called for tracing after each transition of the leader's machine, with the paths of the states before and after it. */
  readonly stepped?: ((event: LeaderEvent, before: string, after: string) => void) | undefined
}

/**
 * The questions that `LeaderCore` needs answered at once, while it handles an event. The creator of the core implements
 * them: zoospec's server, or `Leader`, which derives the answers from its `LeaderHost` and its options.
 */
export interface LeaderQueries extends OlderLog {
  /** The approximate size of a transaction on the wire, in bytes, for `backlogLimit`. */
  sizeOf?(transaction: Transaction): number
  /** BROADCAST-34: whether a logged transaction fits a packet. All do by default. */
  fitsPacket?(transaction: Transaction): boolean
  /**
   * Whether a server can lead the configuration that is being committed (RECONFIGURATION-30). The core asks about its own
   * server first, and asks about possible successors only if the answer is no. The class `Leader` answers the first question
   * by calling `LeaderHost.activated`, so in that class the question also activates the configuration.
   */
  canLead?(sid: bigint, config: string): boolean
  /** Whether the core reports each transition of its machine. If it doesn't, most ACKs produce no effects, which is faster. */
  readonly isTraced?: boolean
}

export interface LeaderOptions extends RoleOptions {
  readonly quorums: Quorums
  /** The configuration's text for NEWLEADER, which may depend on the epoch (BROADCAST-101); null where there is none. */
  readonly config?: string | null | ((epoch: number) => string)
  /**
   * The version of the active configuration, if a reconfig created that configuration (RECONFIGURATION-46). The leader reads
   * this field again whenever it synchronizes a learner.
   */
  readonly lastReconfig?: Zxid | undefined
  /** Every learner is sent a snapshot (`forceSnapSync`). */
  readonly forceSnapSync?: boolean
  /** Snapshots that may be sent at the same time, before further observers have to wait; no limit by default. */
  readonly maxSnapshots?: number
  /** Bytes that may wait for one learner (BROADCAST-69). */
  readonly backlogLimit?: number
  /**
   * BROADCAST-69: selects how the leader treats a learner that reads too slowly. In milliseconds.
   * - Unset: the learner is dropped as soon as its backlog exceeds `backlogLimit`. Writes never wait, but a burst can force
   *   a working learner to synchronize again.
   * - Set: the learner may exceed `backlogLimit` during its synchronization, and afterwards until it has been silent for
   *   this long. It survives a burst, but slows the writes: the host must delay them while `LeaderCore.waitsFor` is true,
   *   or the backlog grows without a bound.
   */
  readonly stallTimeout?: number
  /** The zxid counter at which the leader resigns, so that a new epoch begins; 0xffffffff by default (BROADCAST-51). */
  readonly counterLimit?: bigint
}

/** 128 MiB, so that a busy follower can pause for seconds. */
export const defaultBacklogLimit = 128 * 1024 * 1024
