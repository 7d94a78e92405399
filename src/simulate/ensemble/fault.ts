/** The types of the faults that `zoospec simulate` injects, and of a schedule: the seed, size and timed faults that determine a run. */
import type { ProbeKind } from '../liveness/probe-loads.js'
import type { AbusiveKind } from '../overload/abusive-loads.js'

/** Lines of `zoo.cfg`. */
export type Keys = Readonly<Record<string, number | string | boolean>>

/** Servers are named by their sid. All times are milliseconds. */
export type Fault =
  /** A server is killed (`kill`), or its machine crashes (`ordered`, `scattered`: which unsynced writes survive). */
  | {
      readonly type: 'crash'
      readonly sid: number
      readonly kind: 'kill' | 'ordered' | 'scattered'
      /** Changes of its `zoo.cfg` while it is down. */
      readonly settings?: Keys
      readonly for: number
    }
  /** All machines lose their power at once. */
  | { readonly type: 'powerLoss'; readonly kind: 'ordered' | 'scattered'; readonly for: number }
  /** The machine crashes right before its `operation`-th next disk operation. */
  | { readonly type: 'crashAtDisk'; readonly sid: number; readonly operation: number; readonly for: number }
  /** A server's disk is replaced by an empty one. Nothing happens to a voter that the others can't do without. */
  | { readonly type: 'wipe'; readonly sid: number; readonly for: number }
  /** No messages from one server to another. */
  | { readonly type: 'cut'; readonly from: number; readonly to: number; readonly for: number }
  /** No messages between a server and the others. Its clients still reach it. */
  | { readonly type: 'isolate'; readonly sid: number; readonly for: number }
  /** The servers fall apart into two sides. */
  | { readonly type: 'split'; readonly side: readonly number[]; readonly for: number }
  /** The connections between two servers break. */
  | { readonly type: 'reset'; readonly a: number; readonly b: number }
  | { readonly type: 'slowNetwork'; readonly most: number; readonly for: number }
  /** Each message from one server to another takes up to `most` longer. */
  | {
      readonly type: 'slowLink'
      readonly from: number
      readonly to: number
      readonly most: number
      readonly for: number
    }
  /** The same for a client's messages. */
  | {
      readonly type: 'slowClient'
      readonly client: number
      readonly direction: 'in' | 'out' | 'both'
      readonly most: number
      readonly for: number
    }
  | { readonly type: 'slowDisk'; readonly sid: number; readonly factor: number; readonly for: number }
  /** By default `all` files can't be written. `data` are those beside the log. */
  | {
      readonly type: 'fullDisk'
      readonly sid: number
      readonly files?: 'all' | 'log' | 'data'
      readonly for: number
    }
  /** An administrator asks for a configuration with these members. `moved`: those with other ports for servers. */
  | {
      readonly type: 'reconfigure'
      readonly voters: readonly number[]
      readonly observers: readonly number[]
      readonly moved: readonly number[]
    }
  /** The wall clock is set ahead, or back. */
  | { readonly type: 'setClock'; readonly sid: number; readonly ahead: number }
  /** The machine's clocks go too fast, or too slow. */
  | { readonly type: 'clockRate'; readonly sid: number; readonly rate: number; readonly for: number }
  /** A client disappears without closing its connection, and another one starts. */
  | { readonly type: 'loseClient'; readonly client: number }
  /** A client's process is told to end: it closes its session as far as it can. Another one starts. */
  | { readonly type: 'endClient'; readonly client: number }
  /** A client's process is stopped for a while. */
  | { readonly type: 'pauseClient'; readonly client: number; readonly for: number }
  /** No messages between a client and the servers. */
  | { readonly type: 'isolateClient'; readonly client: number; readonly for: number }
  /** A client's connection breaks. */
  | { readonly type: 'resetClient'; readonly client: number }
  | ConfigFault
  | OverloadFault
  | LivenessFault

/** The faults of a server's configuration, in an ensemble whose members can change. */
type ConfigFault =
  /** A server is killed and loses its configuration folder. It restarts with its data, and a new `zoo.cfg` with its first list. */
  | { readonly type: 'loseConfig'; readonly sid: number; readonly for: number }
  /** A server can't write to its configuration folder. */
  | { readonly type: 'readOnlyConfig'; readonly sid: number; readonly for: number }
  /** A server can store its active list of members in no folder, or neither of its lists. Its log still has room. */
  | {
      readonly type: 'unwritableLists'
      readonly sid: number
      readonly lists: 'active' | 'all'
      readonly for: number
    }
  /** A server restarts without `reconfigEnabled`, and later with it. */
  | { readonly type: 'disableReconfig'; readonly sid: number; readonly for: number }
  | OperatorFault

/** The acts of an operator, within the limits of RECONFIGURATION-56. */
export type OperatorFault =
  | ListEdit
  /** All servers stop, and restart with these voters and `ensemble.override`. Nothing happens if that could lose a write. */
  | { readonly type: 'overrideMembers'; readonly voters: readonly number[] }
  | DataCopy

export const editedLists = [
  'first',
  'stale',
  'current',
  'shorter',
  'alone',
  'demoted',
  'longer',
  'foreign',
  'partlyForeign',
] as const
export const spellings = ['same', 'respelled', 'ownRespelled', 'wildcard'] as const

/** A server is killed, and restarts with another list in its `zoo.cfg`. */
export interface ListEdit {
  readonly type: 'editList'
  readonly sid: number
  readonly list: (typeof editedLists)[number]
  /** Selects the `stale` list, counting back, or the server that is missing or foreign. */
  readonly pick: number
  readonly spelling: (typeof spellings)[number]
  /** A `dynamic` file keeps the version of the list that it is made from. */
  readonly file: 'zoo.cfg' | 'dynamic'
  readonly reconfigEnabled: boolean
  /** The way out that the operator prefers. An override must also be safe. */
  readonly ifRefused: 'list' | 'override'
  readonly for: number
}

/** The number of machines in the second ensemble. */
export const copyServers = 3
export const copyLists = ['kept', 'new', 'alone', 'wildcard'] as const

/** The second ensemble stops, and restarts with copies of data. */
export interface DataCopy {
  readonly type: 'copyData'
  /** The source for each of its servers. Further servers start empty. */
  readonly from: readonly number[]
  readonly files: 'folder' | 'version-2'
  /** Its `zoo.cfg` is `kept`, or written again. */
  readonly list: (typeof copyLists)[number]
  readonly reconfigEnabled: boolean
  /** Whether the operator overrides at once, and not only after a refusal. */
  readonly override: boolean
}

export const operatorTypes: readonly Fault['type'][] = ['editList', 'overrideMembers', 'copyData']

export const isOperatorFault = (fault: Fault): fault is OperatorFault => operatorTypes.includes(fault.type)

export const configTypes: readonly Fault['type'][] = [
  'loseConfig',
  'readOnlyConfig',
  'unwritableLists',
  'disableReconfig',
  ...operatorTypes,
]

/** The servers of a schedule with such a fault have `reconfigEnabled`. */
export const isAboutMembers = ({ type }: Fault): boolean =>
  type === 'reconfigure' || configTypes.includes(type)

/** The faults that only a schedule with `overload` has. */
export type OverloadFault =
  | {
      readonly type: 'rudeClients'
      readonly kind: AbusiveKind
      readonly count: number
      readonly sid: number
      readonly for: number
    }
  /** A server receives the packets of other servers slowly, unless it leads. */
  | { readonly type: 'slowLearner'; readonly sid: number; readonly for: number }
  /** A server is killed, unless it leads or the quorum needs it. */
  | { readonly type: 'stopLearner'; readonly sid: number; readonly for: number }
  /** The leader's process is stopped in the middle of its work. */
  | { readonly type: 'pauseLeader'; readonly for: number }

/** The faults that only a schedule with `liveness` has, except for `slowHousekeeping`. */
export type LivenessFault =
  /** The fsyncs of a server's log, or of all its files, don't return. */
  | { readonly type: 'hungDisk'; readonly sid: number; readonly files: 'log' | 'all'; readonly for: number }
  /** Each connection between a server and the others carries `rate` bytes per second. */
  | {
      readonly type: 'thinLink'
      readonly sid: number
      readonly direction: 'in' | 'out' | 'both'
      readonly rate: number
      readonly for: number
    }
  /** A firewall silently drops the connections of these servers to any other that have been idle for `idle`. */
  | { readonly type: 'dropConnections'; readonly sids: readonly number[]; readonly idle: number }
  /** Each look-up of these servers' names fails after `delay`. */
  | {
      readonly type: 'failLookups'
      readonly sids: readonly number[]
      readonly delay: number
      readonly for: number
    }
  /** Each read, write and fsync of these servers' purges and periodic snapshots takes `delay`. */
  | {
      readonly type: 'slowHousekeeping'
      readonly sids: readonly number[]
      readonly delay: number
      readonly for: number
    }
  /** Clients of one server whose waits are timed. */
  | {
      readonly type: 'probeClients'
      readonly kind: ProbeKind
      readonly count: number
      readonly sid: number
      readonly for: number
    }
  /** A client changes servers with a write in flight, and restarts its xids on each connection. */
  | { readonly type: 'restartXids'; readonly for: number }

const livenessTypes: readonly LivenessFault['type'][] = [
  'hungDisk',
  'thinLink',
  'dropConnections',
  'failLookups',
  'slowHousekeeping',
  'probeClients',
  'restartXids',
]

export const isLivenessFault = (fault: Fault): fault is LivenessFault =>
  livenessTypes.some((type) => type === fault.type)

/** The phase that follows a schedule's `duration`. Each fault that is active in it lasts until its end, except in the quorum. */
export interface LivenessPhase {
  /** The voters that are healed. */
  readonly quorum: readonly number[]
  /** The bytes of each socket's send buffer. A larger one reports progress later. */
  readonly socketBuffer: number
  /** The servers' timeouts. With them, outages before the phase are timed too. */
  readonly timing?: Timing
}

/** As in `zoo.cfg`. */
export interface Timing {
  readonly tickTime: number
  readonly initLimit: number
  readonly syncLimit: number
}

export interface TimedFault {
  /** Milliseconds since the simulation's start. */
  readonly at: number
  readonly fault: Fault
}

/** The input of a simulation: the same schedule always gives the same run. */
export interface Schedule {
  readonly seed: number
  /** Voters have the sids from 1. */
  readonly servers: number
  /** Their sids follow the voters'. */
  readonly observers: number
  readonly clients: number
  /** How long faults and load go on, in milliseconds. */
  readonly duration: number
  /** ELECTION-22: no file `initialize` declares the servers to be new at their first start, unless their settings demand it. */
  readonly undeclared?: boolean
  /** New sessions are local to their server, until they create an ephemeral znode (SESSION-90, SESSION-96). */
  readonly localSessions?: boolean
  /** The recipes that clients use, instead of single requests. */
  readonly recipes?: readonly string[]
  /** The servers have small limits, and their memory is validated. */
  readonly overload?: boolean
  /** It implies the limits and the faults of `overload`. */
  readonly liveness?: LivenessPhase
  /** The keys of all members that differ from the usual ones, and those of each member, from sid 1. */
  readonly settings?: Keys
  readonly memberSettings?: readonly Keys[]
  readonly faults: readonly TimedFault[]
}
