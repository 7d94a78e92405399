/**
 * A connection's variables of flow control: what it waits for, and the durations that `flow/flow-control.ts` compares with its
 * timeouts. The server's timer advances them, so a request needn't read the clock.
 */

/** The limits that connections queue for: a number of requests (WIRE-80) or of listings, or memory (WIRE-84). */
export const capacities = ['input', 'requests', 'throttle', 'hugeReply', 'replies', 'listings'] as const

/** What a connection waits for: its client's reading or sending, an earlier request's commit, processor time, or a limit. */
export type Cause = 'client' | 'commit' | 'timeSlice' | (typeof capacities)[number]

interface Wait {
  /** Its state in `flow/flow-machine.ts`. */
  state: number
  readonly cause: Cause
  readonly since: number
  isLogged: boolean
}

export class FlowState {
  #wait: Wait | undefined
  #idleMs = 0
  #silentMs = 0
  /** The time that the client has left to read the output that has filled its socket. That time is no silence. */
  #readingMs = 0
  #frameMs = 0
  #inputBytes = 0

  get wait(): Readonly<Wait> | undefined {
    return this.#wait
  }

  /** The time without progress (WIRE-92). */
  get idleMs(): number {
    return this.#idleMs
  }

  /** The time without a sign of the client's life (WIRE-86). */
  get silentMs(): number {
    return this.#silentMs
  }

  /** The time for which the server has been reading the incomplete frame. */
  get frameMs(): number {
    return this.#frameMs
  }

  /** The bytes that the connection holds of the input memory that all connections share. */
  get inputBytes(): number {
    return this.#inputBytes
  }

  beginWait(state: number, cause: Cause, now: number): void {
    this.#wait = { state, cause, since: now, isLogged: false }
  }

  /** Steps the machine of the current wait, whose actions may end that wait. */
  stepWait<Host, Event>(
    machine: { step(state: number, host: Host, event: Event): number },
    host: Host,
    event: Event,
  ): void {
    const wait = this.#wait!
    wait.state = machine.step(wait.state, host, event)
  }

  waitLogged(): void {
    this.#wait!.isLogged = true
  }

  endWait(): void {
    this.#wait = undefined
  }

  /** Records a sign of life. */
  heard(): void {
    this.#silentMs = 0
  }

  progressed(): void {
    this.#idleMs = 0
  }

  /** Gives the client time to read, before its silence counts again. */
  allowReading(ms: number): void {
    this.#readingMs = ms
  }

  /** Counts time in which the connection has waited. */
  waited(elapsed: number): void {
    this.#idleMs += elapsed
    if (this.#readingMs > 0) this.#readingMs -= elapsed
    else this.#silentMs += elapsed
  }

  /** The connection waits for nothing. */
  reset(): void {
    this.#idleMs = this.#silentMs = this.#readingMs = 0
  }

  spentOnFrame(elapsed: number): void {
    this.#frameMs += elapsed
  }

  frameServed(): void {
    this.#frameMs = 0
  }

  /** Replaces the connection's charge to the shared input memory. @returns its growth, which may be negative */
  chargeInput(bytes: number): number {
    const growth = bytes - this.#inputBytes
    this.#inputBytes = bytes
    return growth
  }
}
