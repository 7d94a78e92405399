/** The interface of a simulated ensemble and of its machines: their settings, their steering, and the events that they report. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Logger } from '../../base/platform/logger.js'
import type { Random } from '../../base/random/random.js'
import type { ServerConfig } from '../../server/config/config.js'
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'
import type { ElectionService } from '../../server/ensemble/ensemble-options.js'
import type { EstablishedData } from '../../server/ensemble/role.js'
import type { Scale } from '../../server/limits.js'
import type { TraceEvent } from '../../server/trace/trace-event.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { PeerNetwork } from '../../base/platform/peer-network.js'
import type { SimulatedNetwork } from './network.js'
import type { Workloads } from '../recipes/workloads.js'

/** A run that follows steps instead of a schedule. */
interface EnsembleControl {
  /** Settings of the servers that replace the usual ones. */
  readonly config: Readonly<Record<string, number | string | boolean>>
  member(sid: number): MemberControl
  committed(transaction: Transaction): void
}

export interface EnsembleOptions {
  readonly logger?: (sid: bigint) => Logger
  readonly steering?: EnsembleControl
  /** Called for every step of a server, in order. */
  readonly tracer?: (event: TraceEvent) => void
  /** Called with each line of the story. */
  readonly told?: (line: string) => void
  /** The recipes that a schedule can name. */
  readonly recipes?: Workloads
  /** Whether the servers' steps are compared with the proved protocol. Their disks must be empty at the start. */
  readonly followsProof?: boolean
  /** With false, servers never resign, abstain or delay writes for a learner. */
  readonly hasWatchdogs?: boolean
}

/** Controls a member's network, elections and disk, instead of chance and time. */
export interface MemberControl {
  network(own: PeerNetwork): PeerNetwork
  /** Undefined for the member's own elections. */
  elect(decided: (leader: bigint) => void): ElectionService | undefined
  /** A sync has begun. Whether it is held: then `finish` ends it. */
  holdsSync(finish: () => void): boolean
}

export interface SimulatedMemberOptions {
  readonly sid: bigint
  readonly host: string
  readonly network: SimulatedNetwork
  readonly random: Random
  readonly ensemble: EnsembleConfig
  readonly config: Partial<ServerConfig>
  readonly scale?: Scale | undefined
  readonly mayIntervene?: () => boolean
  readonly logger?: Logger
  readonly steering?: MemberControl
  readonly appended: (sid: bigint, transaction: Transaction, after: Zxid) => void
  readonly committed: (sid: bigint, transaction: Transaction, after: Zxid) => void
  /** A leader has a quorum, or a learner begins to serve. */
  readonly established: (sid: bigint, epoch: number, isLeader: boolean, data: EstablishedData) => void
  /** Its disk has synced a file or a folder. */
  readonly synced?: () => void
  /** A file is about to be renamed. */
  readonly renames?: ((path: string) => void) | undefined
  readonly lostDisk?: () => void
  /** A step of one of its roles, as an event of a trace. */
  readonly stepped: (event: TraceEvent) => void
  /** Whether clients' requests and replies are traced too. */
  readonly tracesClients: boolean
  /** An operator may edit its files before each start. */
  readonly beforeStart?: () => void
  /** Its server has started. */
  readonly started?: () => void
  /** Its server tries to connect to a machine. With this, hosts may have other spellings. */
  readonly contacts?: ((machine: string) => void) | undefined
  /** The server has stopped on its own. */
  readonly failed: (sid: bigint, error: Error) => void
}
