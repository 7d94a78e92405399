/**
 * Types of the broadcast: transactions, a server's disk and memory, and the packets between a leader and its learners. All of
 * it is plain immutable data.
 */
import type { Decision, Member, QuorumSystem } from '../quorum/quorum.js'
import type { Sid, Zxid } from './zxid.js'

/** A write that a leader has proposed. The spec has no payloads: `request`, the number of the client's request, stands for one. */
export interface Txn {
  readonly zxid: Zxid
  readonly request: number
  /** The new configuration, if the transaction is a reconfig (RECONFIGURATION-20). */
  readonly members?: Members
}

/** The voting servers, and their weights. */
export interface Voters {
  readonly participants: readonly Sid[]
  /** The weights of participants (QUORUM-21); without them a majority decides. */
  readonly groups?: readonly (readonly Member[])[]
}

/** The servers of an ensemble. */
export interface Members extends Voters {
  readonly observers: readonly Sid[]
}

/** A list of servers with its version: the zxid with which it was proposed (BROADCAST-100). */
export interface Configuration extends Members {
  readonly version: Zxid
}

/** A snapshot: the state after the transactions up to `zxid`, and perhaps after some later ones (BROADCAST-37). */
export interface Snapshot {
  readonly zxid: Zxid
  readonly txns: readonly Txn[]
}

/** What survives a crash (BROADCAST-12). */
export interface Disk {
  readonly acceptedEpoch: number
  readonly currentEpoch: number
  readonly snapshot: Snapshot
  /** Records after the snapshot, in the order of writing. */
  readonly log: readonly Txn[]
}

/** The database in memory, which a crash loses. */
export interface Database {
  /** Applied transactions, by zxid. */
  readonly txns: readonly Txn[]
  readonly lastProcessed: Zxid
  /** The newest applied transactions, kept for learners that lack them. */
  readonly committedLog: readonly Txn[]
}

/** A server's active and pending configuration, and its settings. All of it survives a crash. */
export interface Ensemble extends Members {
  /** The version of the active configuration; absent if reconfiguration is disabled. */
  readonly version?: Zxid
  /** A configuration that is proposed and not active yet (BROADCAST-100). Null and absent both mean none. */
  readonly pending?: Configuration | null
  /** RECONFIGURATION-54: false on a server that lacks the key in an ensemble that uses `reconfig`. */
  readonly reconfigEnabled?: boolean
  /** RECONFIGURATION-52: the reconfigs up to this zxid don't count, because a list of `zoo.cfg` has replaced them. */
  readonly overridden?: Zxid
  /** Other quorums than majorities, if a variant (a user's change of the protocol) defines them. */
  readonly quorums?: Readonly<Record<Decision, QuorumSystem>>
  /** Every learner is sent a snapshot (`forceSnapSync`), which would hardly ever happen within small bounds. */
  readonly forceSnapSync: boolean
  /** How many transactions the committed log keeps (`commitLogCount`). */
  readonly committedLogLimit: number
  /** The zxid counter at which an epoch is used up: 0xffffffff, or less so that a model can reach it (BROADCAST-51). */
  readonly counterLimit: number
}

/** A server's data, in any role. */
export interface Store {
  readonly sid: Sid
  readonly ensemble: Ensemble
  readonly disk: Disk
  readonly database: Database
  /** Transactions that wait for the log, oldest first. */
  readonly toLog: readonly Txn[]
  /** A TRUNC would have had to cut this learner's snapshot, so it reconnects as an empty server (BROADCAST-41). */
  readonly startsOver: boolean
}

/** A packet to send, with its destination. */
export interface Send {
  readonly to: Sid
  readonly packet: Packet
  /** The same step closes the connection, so the network may lose this packet (ENSEMBLE-51). */
  readonly isLast?: true
}

/** A fact that a step records for the invariants only, like a history variable in TLA+. No server reads it. */
export type Note =
  /** A leader is established: its history is now the service's. */
  | {
      readonly type: 'established'
      readonly epoch: number
      readonly leader: Sid
      readonly history: readonly Txn[]
    }
  | { readonly type: 'proposed'; readonly epoch: number; readonly txn: Txn }
  | { readonly type: 'committed'; readonly txn: Txn }
  /** A leader has activated a configuration. If it has no vote there, it hands over to one of the `successors`. */
  | {
      readonly type: 'activated'
      readonly before: Configuration
      readonly members: Configuration
      readonly successors: readonly Sid[]
    }

/** The effects of a step on other servers. Emptied before each step. */
export interface Effects {
  readonly sends: readonly Send[]
  /** Closed connections. */
  readonly closes: readonly Sid[]
  readonly notes: readonly Note[]
}

/** Packets from a learner to its leader, with the names of the wire. */
export type LearnerPacket =
  /** `configVersion` is that of the learner's active configuration; absent if reconfiguration is disabled. */
  | { readonly type: 'FOLLOWERINFO'; readonly acceptedEpoch: number; readonly configVersion?: Zxid }
  | { readonly type: 'OBSERVERINFO'; readonly acceptedEpoch: number; readonly configVersion?: Zxid }
  /** `currentEpoch` is -1 if the learner had already accepted the epoch (BROADCAST-25). */
  | { readonly type: 'ACKEPOCH'; readonly currentEpoch: number; readonly lastZxid: Zxid }
  | { readonly type: 'ACK'; readonly zxid: Zxid }
  | { readonly type: 'REQUEST'; readonly request: number }
  | { readonly type: 'PING' }
  /** A client's `sync`. */
  | { readonly type: 'SYNC' }
  | { readonly type: 'REVALIDATE' }

/** Packets from a leader to a learner. */
export type LeaderPacket =
  | { readonly type: 'LEADERINFO'; readonly epoch: number }
  | { readonly type: 'DIFF'; readonly zxid: Zxid }
  | { readonly type: 'TRUNC'; readonly zxid: Zxid }
  | { readonly type: 'SNAP'; readonly zxid: Zxid; readonly txns: readonly Txn[] }
  | { readonly type: 'NEWLEADER'; readonly epoch: number; readonly members?: Configuration }
  | { readonly type: 'UPTODATE' }
  | { readonly type: 'PROPOSAL'; readonly txn: Txn }
  | { readonly type: 'COMMIT'; readonly zxid: Zxid }
  | { readonly type: 'INFORM'; readonly txn: Txn }
  /** COMMIT and INFORM for a reconfig. `leads` is false if the leader hands over to a successor. */
  | { readonly type: 'COMMITANDACTIVATE'; readonly zxid: Zxid; readonly leads: boolean }
  | { readonly type: 'INFORMANDACTIVATE'; readonly txn: Txn; readonly leads: boolean }
  | { readonly type: 'SYNC' }
  | { readonly type: 'PING' }
  | { readonly type: 'REVALIDATE' }

export type Packet = LearnerPacket | LeaderPacket

/** The arrival of a packet, as a machine's event. */
export type Arrival<P extends { readonly type: string }> = P extends unknown
  ? P & { readonly from: Sid }
  : never
