/** A background job that can be cancelled without waiting for its reads, writes and fsyncs (FILES-12). */

const ignore = (): void => {}

export class Job {
  /** Resolves when the current run has ended, in any way. */
  ended = Promise.resolve()
  isRunning = false
  isCancelled = false
  private lastChange = Promise.resolve()

  /** The previous run must have ended, even if it was cancelled: runs on a stuck disk would use up the thread pool. */
  run<Result>(work: () => Promise<Result>): Promise<Result> {
    this.isRunning = true
    this.isCancelled = false
    const result = work().finally(() => (this.isRunning = false))
    this.ended = result.then(ignore, ignore)
    return result
  }

  /** Publishes or deletes one file. @returns false, with nothing done, if the job is cancelled */
  async changeFile(change: () => Promise<void>): Promise<boolean> {
    if (this.isCancelled) return false
    const changed = change()
    this.lastChange = changed.catch(ignore)
    await changed
    return true
  }

  /** Resolves after a rename or removal that has begun. It can't be recalled, and might hit a later file of the same name. */
  cancel(): Promise<void> {
    this.isCancelled = true
    return this.lastChange
  }
}
