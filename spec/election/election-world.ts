/**
 * This is the part of the election model's state that lies outside the servers. It holds the notifications in flight, and
 * facts that the invariants need.
 */
import type { Notification, OwnHistory } from './election-types.js'

/** The arrays in this state are indexed by "process", which is a server's position when the servers are sorted by sid. */
export interface ElectionWorld {
  /** How many leaders have established an epoch so far. */
  readonly established: number
  /**
   * For each server, whether it has been synchronized since it took its current role, and so has the epoch in `histories`.
   * The field is missing until a leader is established.
   */
  readonly synchronized?: readonly boolean[]
  /** Each server's current epoch and last zxid. */
  readonly histories: readonly OwnHistory[]
  /** `channels[from][to]` lists the notifications that are in transit from one server to another, the oldest first. */
  readonly channels: readonly (readonly (readonly Notification[])[])[]
  /** `sent[from][to]` is the last notification sent. It is kept only if the model resends it to a restarted server (`repeats`). */
  readonly sent: readonly (readonly (Notification | null)[])[]
  /** The first violation that a server's transition has caused, or null if there is none (ELECTION-80, ELECTION-81). */
  readonly broken: BrokenByStep | null
}

/**
 * A violation that can only be seen by comparing two consecutive states, such as a round that decreases. `found` describes
 * it.
 */
export interface BrokenByStep {
  readonly rule: string
  readonly found: string
}
