/** What a client holds while its session exists: a lock, a place, an item. */
import { endingCall } from '../check-options.js'
import type { Call, Lease, Session } from '../client-types.js'
import { untilGone } from './until-gone.js'

export class Held {
  private readonly lease: Lease
  private readonly releasing = new AbortController()
  private either: AbortSignal | undefined

  /** @param remove lets others have it; it can be called twice */
  constructor(
    protected readonly session: Session,
    private readonly remove: () => Promise<void>,
  ) {
    this.lease = session.lease
  }

  /** Aborts before another client can have it: when it is released, and before the session can end (CLIENT-22). */
  get signal(): AbortSignal {
    return (this.either ??= AbortSignal.any([this.lease.signal, this.releasing.signal]))
  }

  /** Asks the clock (CLIENT-23): right even when the process has just been paused, and the signal has yet to abort. */
  get isHeld(): boolean {
    return !this.releasing.signal.aborted && this.lease.isValid
  }

  /** Resolves when another client can have it, at the latest when its session is gone. Does nothing after the first call. */
  release(): Promise<void>
  /** The signal ends the wait, and the release runs on. */
  release(call?: Call): Promise<void>
  async release(argument?: unknown): Promise<void> {
    const call = endingCall('release', undefined, argument)
    this.releasing.abort()
    await untilGone(this.remove(), this.session, call)
  }

  /** For logs and messages. */
  toJSON(): object {
    return { isHeld: this.isHeld }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release()
  }
}
