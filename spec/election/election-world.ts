/** The state of the election's model outside the servers: notifications in flight, and facts that the invariants need. */
import type { History, Notification } from './election-types.js'

/** Its arrays are indexed by process: a server's position in the order of sids. */
export interface ElectionWorld {
  /** How many leaders have established an epoch so far. */
  readonly established: number
  /** The processes that are synchronized in their present role, with the epoch of `histories`. Absent until a leader is established. */
  readonly synchronized?: readonly boolean[]
  /** Each server's current epoch and last zxid. */
  readonly histories: readonly History[]
  /** `channels[from][to]`, oldest first. */
  readonly channels: readonly (readonly (readonly Notification[])[])[]
  /** `sent[from][to]` is the last notification sent. It is kept only if the model resends it to a restarted server (`repeats`). */
  readonly sent: readonly (readonly (Notification | null)[])[]
  /** The violation of a step, or null (ELECTION-80, ELECTION-81). */
  readonly broken: BrokenByStep | null
}

/** A violation that shows only in a step, such as a round that goes back. `found` describes it. */
export interface BrokenByStep {
  readonly rule: string
  readonly found: string
}
