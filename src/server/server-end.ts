/** Records how a server stops: it keeps the first failure, logs it, and settles the promise `stopped`. */
import type { Logger } from '../base/platform/logger.js'
import { StorageError } from './storage/errors.js'

export class ServerEnd {
  /** Rejects after a failure. */
  readonly stopped: Promise<void>
  failure: Error | undefined
  private resolve!: () => void
  private reject!: (error: unknown) => void

  constructor(private readonly logger: Logger) {
    this.stopped = new Promise((resolve, reject) => {
      this.resolve = resolve
      this.reject = reject
    })
    this.stopped.catch(() => {}) // the caller may ignore it
  }

  /** @returns whether it is the first failure */
  failed(error: unknown): boolean {
    if (this.failure !== undefined) return false
    this.failure = error instanceof Error ? error : new Error(String(error))
    return true
  }

  /**
   * Logs the failure.
   * @param effect its consequence, such as "the server stops"
   */
  report(effect: string): void {
    const { failure } = this
    const about = failure instanceof StorageError ? { file: failure.file } : { err: failure }
    this.logger.error(about, `${failure!.message}; ${effect}; acknowledged writes are safe`)
  }

  /** The server has ended. After a failure its reason is the last line of the log, where people look first. */
  finish(): void {
    const { failure } = this
    if (failure === undefined) return this.resolve()
    this.logger.error({}, `the server has stopped: ${failure.message}`)
    this.reject(failure)
  }

  /** The server was killed on purpose, so `stopped` resolves even after a failure. */
  killed(): void {
    this.resolve()
  }

  /** The shutdown itself has failed. An earlier failure takes precedence, as the likely cause. */
  abort(error: unknown): void {
    if (this.failure === undefined) this.reject(error)
    else this.finish()
  }
}
