/**
 * This file defines the types of the broadcast: transactions, a server's disk and memory, and the packets between a leader
 * and its learners. They are all plain immutable data.
 */
import type { Decision, Member, QuorumSystem } from '../quorum/quorum.js'
import type { Sid, Zxid } from './zxid.js'

/**
 * A write that a leader has proposed. The spec doesn't model a write's content, and identifies it by `request`, the number of
 * the client's request.
 */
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
  /** RECONFIGURATION-54: false if the ensemble uses `reconfig`, but this server's settings don't enable it. */
  readonly reconfigEnabled?: boolean
  /** RECONFIGURATION-52: the reconfigs up to this zxid are ignored, because a server list in `zoo.cfg` has replaced them. */
  readonly overridden?: Zxid
  /** Other quorums than majorities, if a variant (a user's change of the protocol) defines them. */
  readonly quorums?: Readonly<Record<Decision, QuorumSystem>>
  /** Sends every learner a snapshot (`forceSnapSync`). Without this option, a small model would hardly ever send one. */
  readonly forceSnapSync: boolean
  /** How many transactions the committed log keeps (`commitLogCount`). */
  readonly committedLogLimit: number
  /**
   * The zxid counter at which an epoch runs out of zxids (BROADCAST-51). It is 0xffffffff in a real server, and a model can
   * lower it so that the limit can be reached.
   */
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
  /** Set if the sender closes the connection right after this packet, so that the network may lose the packet (ENSEMBLE-51). */
  readonly isLast?: true
}

/**
 * A fact that an action records only so that the invariants can check it, like a history variable in TLA+. No server reads
 * it.
 */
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
  /**
   * A leader has activated a configuration. If it isn't a voter in that configuration, it hands over to one of the
   * `successors`.
   */
  | {
      readonly type: 'activated'
      readonly before: Configuration
      readonly members: Configuration
      readonly successors: readonly Sid[]
    }

/** The effects that handling one event has on other servers. The lists are emptied before each event. */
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
