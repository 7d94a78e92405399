/** The protocol of distributed model checking (`check --cluster`): the coordinator's tasks, the processes' results, and the transport. */
import type { CoverageSummary } from '../coverage/coverage.js'
import type { ClusterEffort } from '../engine/check-result.js'
import type { Identity } from '../engine/checkpoint-format.js'
import type { Aim } from '../engine/edge-log.js'
import type { Fingerprint } from '../engine/explorer.js'
import type { Finding } from '../model/findings.js'
import type { DeadEnd } from './backward-search.js'
import type { Trail } from './cluster-part.js'
import type { Parcel } from './parcel.js'

/** A bulk-synchronous step: all processes run it, and exchange messages until each has received all of the others'. */
export type ClusterTask =
  /** Finds the initial states, or reads the checkpoint that the run continues. */
  | { readonly do: 'seed' }
  /** Expands a level. @param save whether to write a checkpoint before */
  | { readonly do: 'level'; readonly depth: number; readonly save: boolean }
  /** Starts the liveness check: each process asks the owners of its remote successors whether these reach the goal. */
  | { readonly do: 'ask' }
  /** One round of backward reachability: marks the states that can reach the goal, and notifies the other processes. */
  | { readonly do: 'spread'; readonly aim: Exclude<Aim, 'standstill'> }
  /** `lost` reports states that can't reach the goal, `trail` a state's ancestors, and `sum up` the statistics. */
  | { readonly do: 'lost' }
  | { readonly do: 'trail'; readonly of: Fingerprint }
  | { readonly do: 'sum up' }

export interface TaskResult {
  /** States for the next level, or marks that were sent to others. */
  readonly left: number
  readonly findings: readonly Finding[]
  readonly generated: number
  readonly distinct: number
  /** New states at each depth, of an earlier attempt that it continues. */
  readonly levels?: readonly number[]
  /** One of the states found last. */
  readonly sample?: Fingerprint
  /** Why the process can't continue. */
  readonly failure?: string
  readonly covered?: CoverageSummary
  readonly effort?: Omit<ClusterEffort, 'processes'>
  readonly lost?: {
    readonly first: DeadEnd | null
    readonly standstill: DeadEnd | null
    readonly isDone: boolean
  }
  readonly trail?: Trail | null
}

/** How far a process is, for the line of progress. */
export interface PartProgress {
  readonly generated: number
  readonly distinct: number
  /** The part of its time that it waited for others. */
  readonly waiting: number
  /** The memory that it takes. */
  readonly bytes: number
}

/** The sender of a message, and the task that it belongs to. */
interface PartHeader {
  readonly run: string
  readonly step: number
  readonly part: number
}

/** `run` names an attempt: after a failure all begin another one, and ignore messages of the earlier. */
export type ClusterMessage =
  // From a process to the coordinator.
  | {
      readonly kind: 'hello'
      readonly part: number
      /** The id of the coordinator's `join` that this message answers; empty if it is unsolicited. */
      readonly call: string
      /** An id that changes when the process restarts. `part`, its shard's number, stays. */
      readonly process: string
      readonly identity: Identity
      readonly saves: boolean
      /** The depths of its checkpoints. */
      readonly saved: readonly number[]
    }
  | (PartHeader & { readonly kind: 'result'; readonly result: TaskResult })
  | {
      readonly kind: 'progress'
      readonly run: string
      readonly part: number
      readonly progress: PartProgress
    }
  // From the coordinator.
  | { readonly kind: 'join'; readonly call: string }
  | { readonly kind: 'refused'; readonly process: string; readonly why: string }
  | {
      readonly kind: 'begin'
      readonly run: string
      readonly processes: readonly string[]
      /** The depth of the checkpoint to continue from. */
      readonly from: number | null
    }
  | { readonly kind: 'task'; readonly run: string; readonly step: number; readonly task: ClusterTask }
  | { readonly kind: 'over'; readonly run: string; readonly verdict: string; readonly code: number }
  // Between processes, within a task.
  | (PartHeader & { readonly kind: 'states'; readonly parcel: Parcel })
  | (PartHeader & { readonly kind: 'ints'; readonly ints: Int32Array })
  /** Nothing more comes from this process in this step. */
  | (PartHeader & { readonly kind: 'end' })

/** A process by its number, from 0. */
export type Receiver = number | 'coordinator'

/** Messages to processes, or to the coordinator. Those of one sender arrive in their order. */
export interface Mailboxes {
  send(to: Receiver, message: ClusterMessage): void
  /**
   * Calls back for each message until the returned function is called. Earlier messages are dropped. Throws an `InputError` if
   * another process receives them.
   */
  receive(as: Receiver, take: (message: ClusterMessage) => void): Promise<() => void>
  /** Backpressure: whether a receiver has too many unread messages. */
  isCrowded(): boolean
  /** Bytes sent so far. */
  sent(): number
  /** Calls back when messages may have been lost. */
  onLoss(lost: () => void): void
  /** Calls back when no more messages can be sent or received. */
  onFailure(failed: (error: Error) => void): void
  /** Names the unresponsive processes, or the server between them. @param of the number of processes */
  absent(of: number): Promise<readonly string[]>
  close(): Promise<void>
}
