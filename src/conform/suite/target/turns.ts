/** Decides when a case has the server under test to itself, for `outages.ts`. */
import { succeeds, withLimit } from '../with-limit.js'

/** A readers-writer lock: exclusive work waits for all running work, and later work waits for it. */
export class ReadWriteLock {
  private readonly readers = new Set<Promise<unknown>>()
  private last: Promise<unknown> = Promise.resolve()

  async together<T>(work: () => Promise<T>): Promise<T> {
    for (let last: unknown; last !== this.last;) {
      last = this.last
      await last
    }
    const doing = work()
    this.readers.add(doing)
    try {
      return await doing
    } finally {
      this.readers.delete(doing)
    }
  }

  /** Waits for exclusive use, and returns the function that ends it. */
  async acquire(): Promise<() => void> {
    const previous = this.last
    const { promise, resolve: release } = Promise.withResolvers<void>()
    this.last = promise
    await previous
    await Promise.allSettled(this.readers)
    return release
  }
}

/** A step that takes longer than this many milliseconds is waiting for a timeout. */
const maxStepTime = 400

/**
 * A case's exclusive use of the server. While the case only waits, it lets the next one run, so that their timeouts overlap. It takes
 * its turn again before it writes, because its writes could hide a reused zxid in the other case (SERVICE-20).
 */
export class Turn {
  private release: (() => void) | undefined

  /**
   * @param acquire waits for exclusive use, and returns the function that ends it
   * @param isHealthy a case that has frozen the server keeps its turn, so that it alone is blamed
   */
  constructor(
    private readonly acquire: () => Promise<() => void>,
    private readonly isHealthy: () => Promise<boolean>,
  ) {}

  async take(): Promise<void> {
    this.release ??= await this.acquire()
  }

  leave(): void {
    this.release?.()
    this.release = undefined
  }

  /** Waits for a step, and leaves the turn if it takes long. */
  async leaveIfSlow(step: Promise<void>): Promise<void> {
    let hasEnded = false
    const ending = succeeds(step).then(() => (hasEnded = true))
    const isSlow = this.release !== undefined && (await withLimit(ending, maxStepTime)) === undefined
    if (isSlow && (await this.isHealthy()) && !hasEnded) this.leave()
    return step
  }
}
