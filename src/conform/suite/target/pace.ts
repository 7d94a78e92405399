/** Limits the suite's pending writes to what the target finishes in a part of the reply timeout, so that the suite's own backlog causes no timeout. */
import { defaultReplyTimeout } from '../ask-within.js'

/** A quarter of Apache's default `globalOutstandingLimit`, so that a server keeps answering its other clients. */
export const maxPendingRequests = 250

/** So few writes never wait: they can't overload a server, and their case may have a deadline. */
const fewWrites = 8

export class Pace {
  /** How many writes may be pending. */
  window = 2 * fewWrites
  private pending = 0
  private readonly queue: { readonly writes: number; readonly start: (load: number) => void }[] = []

  /** The work that may be pending, in milliseconds. */
  private readonly maxBacklog: number

  constructor(replyTimeout: number) {
    // A longer reply timeout doesn't extend those of sessions.
    this.maxBacklog = Math.min(replyTimeout, defaultReplyTimeout) / 4
  }

  /** As {@link send}, but a few writes go at once. */
  sendBurst<T>(writes: number, work: () => Promise<T>): Promise<T> {
    return writes <= fewWrites ? work() : this.send(writes, work)
  }

  /** Waits until the writes fit the window, or nothing else is pending. @param work sends them, and waits for their replies */
  async send<T>(writes: number, work: () => Promise<T>): Promise<T> {
    const load = await new Promise<number>((start) => {
      this.queue.push({ writes, start })
      this.admit()
    })
    const began = performance.now()
    try {
      const value = await work()
      // The server has finished `load` writes in this time.
      const fitting = Math.ceil((load * this.maxBacklog) / Math.max(1, performance.now() - began))
      this.window = Math.min(fitting, this.window + writes, maxPendingRequests)
      return value
    } finally {
      this.pending -= writes
      this.admit()
    }
  }

  private admit(): void {
    for (let next = this.queue[0]; next !== undefined; next = this.queue[0]) {
      if (this.pending > 0 && this.pending + next.writes > this.window) return
      this.queue.shift()
      next.start((this.pending += next.writes))
    }
  }
}
