/**
 * A connection's variables of flow control: what it waits for, and the durations that `flow/flow-control.ts` compares with its
 * timeouts. The server's timer advances them, so a request needn't read the clock.
 */

/** The limits that connections queue for: a number of requests (WIRE-80) or of listings, or memory (WIRE-84). */
export const capacities = ['input', 'requests', 'throttle', 'hugeReply', 'replies', 'listings'] as const

/** What a connection waits for: its client's reading or sending, an earlier request's commit, processor time, or a limit. */
export type Cause = 'client' | 'commit' | 'timeSlice' | (typeof capacities)[number]

export class FlowState {
  /** The current wait: its state in `flow/flow-machine.ts`, its cause, and its start. */
  wait: { state: number; readonly cause: Cause; readonly since: number; isLogged: boolean } | undefined
  /** The time without progress (WIRE-92), and without a sign of the client's life (WIRE-86). */
  idleMs = 0
  silentMs = 0
  /** The time that its client has left to read the output that has filled its socket. */
  readingMs = 0
  /** The time for which the server has been reading the incomplete frame. */
  frameMs = 0
  /** The bytes that it holds of the input memory that all connections share. */
  inputBytes = 0

  /** Records a sign of life. */
  heard(): void {
    this.silentMs = 0
  }

  reset(): void {
    this.idleMs = this.silentMs = this.readingMs = 0
  }
}
