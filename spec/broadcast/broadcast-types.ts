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
  /**
   * The groups of a hierarchical quorum, with each participant's weight (QUORUM-21). If this is missing, any majority is a
   * quorum.
   */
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

/** A snapshot contains all transactions up to `zxid`. It is fuzzy, so it may also contain some later ones (BROADCAST-37). */
export interface Snapshot {
  readonly zxid: Zxid
  readonly txns: readonly Txn[]
  /** The server took this snapshot outside a synchronization. Only a server without the repair of BROADCAST-41 records that. */
  readonly isOwn?: true
}

/** What survives a crash (BROADCAST-12). */
export interface Disk {
  /** The latest epoch that the server has promised to a leader. */
  readonly acceptedEpoch: number
  /** The latest epoch whose leader's history the server has stored. */
  readonly currentEpoch: number
  readonly snapshot: Snapshot
  /** The logged transactions that follow the snapshot, in the order in which they were written. */
  readonly log: readonly Txn[]
}

/** The database in memory, which a crash loses. */
export interface Database {
  /** The applied transactions, sorted by zxid. */
  readonly txns: readonly Txn[]
  /** The last applied zxid, which the server reports in its votes and in ACKEPOCH. */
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
  /** HISTORY-31: the quorums of its last leaders' lists, if any of them differs from its own. */
  readonly previous?: readonly QuorumSystem[]
  /** RECONFIGURATION-54: false if the ensemble uses `reconfig`, but this server's settings don't enable it. */
  readonly reconfigEnabled?: boolean
  /** RECONFIGURATION-52: the reconfigs up to this zxid are ignored, because a server list in `zoo.cfg` has replaced them. */
  readonly overridden?: Zxid
  /** The quorums that replace majorities, if a variant (a user's change of the protocol) defines its own. */
  readonly quorums?: Readonly<Record<Decision, QuorumSystem>>
  /** The rules whose repair this server lacks, as Apache's servers do. If this is missing, it has all repairs. */
  readonly without?: readonly string[]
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

/** The data that a server has whether it leads, follows or observes. */
export interface Store {
  /** This server's id. */
  readonly sid: Sid
  /** Its configurations and settings. */
  readonly ensemble: Ensemble
  /** What survives a crash. */
  readonly disk: Disk
  /** The transactions that it has applied in memory. */
  readonly database: Database
  /** The transactions that are waiting to be written to the log, oldest first. */
  readonly toLog: readonly Txn[]
  /**
   * Whether this learner reconnects as an empty server. It does so after a TRUNC that it couldn't execute, because its
   * snapshot contains transactions that the TRUNC removes (BROADCAST-41).
   */
  readonly startsOver: boolean
  /** The server has ended its process at a TRUNC. Only one without the repair of BROADCAST-41c does that. */
  readonly hasExited?: true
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
  /** A leader is established, so its `history` is now the committed history of the entire ensemble. */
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
  /** The packets that the current event sends. `send` of `effects.ts` appends one. */
  readonly sends: readonly Send[]
  /** The servers whose connections this server has closed. */
  readonly closes: readonly Sid[]
  /** Facts that only the invariants read. */
  readonly notes: readonly Note[]
}

/** The packets that a learner sends to its leader. Their types are named as in ZooKeeper's wire protocol. */
export type LearnerPacket =
  /** `configVersion` is the version of the learner's active configuration. It is absent if reconfiguration is disabled. */
  | { readonly type: 'FOLLOWERINFO'; readonly acceptedEpoch: number; readonly configVersion?: Zxid }
  | { readonly type: 'OBSERVERINFO'; readonly acceptedEpoch: number; readonly configVersion?: Zxid }
  /** `currentEpoch` is -1 if the learner had already accepted the epoch (BROADCAST-25). For `needsSnapshot`, see HISTORY-23. */
  | {
      readonly type: 'ACKEPOCH'
      readonly currentEpoch: number
      readonly lastZxid: Zxid
      readonly needsSnapshot?: true
    }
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
  /** These two packets replace COMMIT and INFORM for a reconfig. `leads` is false if the leader hands over to a successor. */
  | { readonly type: 'COMMITANDACTIVATE'; readonly zxid: Zxid; readonly leads: boolean }
  | { readonly type: 'INFORMANDACTIVATE'; readonly txn: Txn; readonly leads: boolean }
  | { readonly type: 'SYNC' }
  | { readonly type: 'PING' }
  | { readonly type: 'REVALIDATE' }

export type Packet = LearnerPacket | LeaderPacket

/** The event that a state machine receives when a packet arrives. It consists of the packet and its sender's sid. */
export type Arrival<P extends { readonly type: string }> = P extends unknown
  ? P & { readonly from: Sid }
  : never
