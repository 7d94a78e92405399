/** The interface that leader and learner services share. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Leaving } from '../../core/broadcast/leaving.js'
import type { Quorums } from '../../core/broadcast/quorums.js'
import type { Clock } from '../../base/platform/clock.js'
import type { Logger } from '../../base/platform/logger.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { ServerConfig } from '../config/config.js'
import type { ServerCore } from '../core.js'
import type { Family } from '../metrics/family.js'
import type { QuorumMetrics } from '../metrics/quorum-metrics.js'
import type { ProposerParts } from '../replication/proposer.js'
import type { Replication } from '../replication/replication.js'
import type { Sizes } from '../stats.js'
import type { EpochRefusals } from './ahead-of-leader.js'
import type { Configuration } from './configuration.js'
import type { LearnerView } from './learner-view.js'
import type { MemberData } from './member-data.js'
import type { MemberHistory } from './member-history.js'
import type { MemberTrace } from './member-trace.js'
import type { PeerAddress, PeerNetwork } from '../../base/platform/peer-network.js'
import type { Limits } from '../limits.js'
import type { SnapshotMemory } from '../storage/snapshot/snapshot-memory.js'
import type { Timeouts } from '../timeouts.js'
import type { RoleBytes } from './held-bytes.js'

/** The ensemble as a role needs it. */
export interface Membership {
  readonly sid: bigint
  readonly isObserver: boolean
  readonly quorums: Quorums
  /** The ensemble's configuration as text, for learners. */
  readonly configText: string
  /** BROADCAST-100: that configuration's version. */
  readonly configVersion: Zxid
  /** How many servers vote. */
  readonly voterCount: number
  /** The voters, and those of `zoo.cfg`; undefined if they are the same, and this server is a member. */
  readonly otherVoters: string | undefined
  readonly electionPorts: readonly number[]
  /** This server's line in `zoo.cfg`, for messages. */
  readonly line: string
  /** Where this server listens while it leads; at least one. */
  readonly ownQuorumAddresses: readonly PeerAddress[]
  /** Where another listens while it leads. */
  quorumAddressesOf(sid: bigint): readonly PeerAddress[]
}

/** Events of a member's roles, for simulations; called before they take effect. */
export interface MemberEvents {
  /** A transaction is appended to the log. `after`: the previous one, or the last zxid of the loaded tree. */
  appended(transaction: Transaction, after: Zxid): void
  /** A write is final here. `after`: the last zxid that was applied before it. */
  committed(transaction: Transaction, after: Zxid): void
  /** A leader's epoch has a quorum, or a learner is up to date with its leader. */
  established(epoch: number, role: Role['name'], data: EstablishedData): void
}

/** A server's data when its leader is established. */
export interface EstablishedData {
  readonly lastZxid: Zxid
  /** The newest transactions, in order. */
  readonly recent: readonly Transaction[]
}

export interface RoleParts {
  readonly config: ServerConfig
  readonly members: Membership
  readonly configuration: Configuration
  readonly network: PeerNetwork
  readonly clock: Clock
  readonly logger: Logger
  /** Absent without a trace. */
  readonly trace: MemberTrace | undefined
  readonly data: MemberData
  readonly history: MemberHistory
  readonly metrics: QuorumMetrics
  readonly aheadOfLeader: EpochRefusals
  readonly limits: Limits
  readonly timeouts: Timeouts
  /** True, unless a test has switched the watchdogs off. */
  readonly mayIntervene: () => boolean
  /** Clients are served from now on, with this replication. */
  serve(replicate: (proposer: ProposerParts) => Replication): ServerCore
  /** The leader's epoch is this server's (ELECTION-58). */
  established(epoch: number): void
  /** A write is about to be applied (`MemberEvents`). */
  committed(transaction: Transaction): void
  /** Something is wrong with this server itself: it must not go on. */
  fail(error: unknown): void
  /** The role is over. */
  left(leaving: Leaving & { readonly startsOver?: boolean }): void
}

/** A role, as the server drives it. */
export interface Role {
  readonly name: 'leading' | 'following' | 'observing'
  /** The state of the role's machine. */
  readonly state: string
  /** Serves clients, once it is there. */
  readonly core: ServerCore | undefined
  /** The metrics that only this role has. */
  readonly metrics: readonly Family[]
  /** The sizes of its proposals, if it leads. */
  readonly proposalSizes?: Sizes
  /** Its learners, if it leads. */
  readonly learners?: readonly LearnerView[]
  /** The snapshots for its learners, if it leads. */
  readonly snapshots?: readonly SnapshotMemory[]
  /** BROADCAST-87: its `LeaderHealth`, if it leads. */
  readonly health?: {
    readonly stall: string | undefined
    readonly isHeldUpByDisk: boolean
    readonly isReplaceable: boolean
  }
  readonly heldBytes: RoleBytes
  start(): Promise<void>
  /** Time has passed. @param now milliseconds of a monotonic clock @param passedMs since the last call, without pauses */
  tick(now: number, passedMs: number): void
  /** The log is durable up to a zxid. */
  logged(zxid: Zxid): void
  /** The log can't be written. */
  logFailed(why: string): void
  /**
   * ENSEMBLE-60: ends the role once all writes that it has taken are answered. @param last what a leader does before its
   * learners are told
   */
  retire(why: string, last?: () => Promise<void>): void
  /** Ends the role. */
  giveUp(why: string): void
}
