/** The base class for resources that a client holds through an ephemeral znode: locks, semaphore leases, barrier places and queue items. */
import { endingCall } from '../check-options.js'
import type { Call, Lease, Session } from '../client-types.js'
import type { Hold } from '../session/quorum-lease.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import type { RecipeClient } from './recipe-client.js'
import { untilGone } from './until-gone.js'

/**
 * A resource that the client holds until it is released or the session ends: a lock, a lease, an item or a place in a
 * barrier.
 */
export class Held {
  /** @hidden */
  protected readonly session: Session
  /** @hidden */
  protected stopWatching: () => void = () => {}
  /** @hidden */
  protected readonly watch: () => void
  /** @hidden */
  protected readonly markDeleted: () => void
  private readonly lease: Lease
  private readonly releasing = new AbortController()
  private either: AbortSignal | undefined
  private isDeleted = false

  /**
   * @param znode the ephemeral znode by which the client holds it
   * @param remove lets others have it; it can be called twice
   */
  constructor(
    client: RecipeClient,
    znode: string,
    private readonly remove: (isDeleted: boolean) => Promise<void>,
    /** @hidden */
    protected readonly hold?: Hold,
  ) {
    this.session = client.session
    this.lease = hold?.lease ?? this.session.lease
    this.markDeleted = () => {
      this.isDeleted = true
      hold?.release()
      this.releasing.abort(
        new ZooKeeperError('NoNode', 'hold', { path: znode, hint: 'somebody has deleted the znode' }),
      )
    }
    // LOCK-25, LOCK-47, SEMAPHORE-16, QUEUE-25
    this.watch = () => {
      this.stopWatching()
      this.stopWatching = client.onDeleted(znode, this.markDeleted)
    }
    this.watch()
  }

  /** Aborts before another client can have it: when it is released, and before the session can end (CLIENT-51). It also aborts when somebody deletes its znode. */
  get signal(): AbortSignal {
    return (this.either ??= AbortSignal.any([this.lease.signal, this.releasing.signal]))
  }

  /** Whether the client still holds it. It reads the clock (CLIENT-23), so it is right after a pause, before the signal aborts. */
  get isHeld(): boolean {
    return !this.releasing.signal.aborted && this.lease.isValid
  }

  /**
   * Releases the resource. Resolves when another client can have it, at the latest when its session is gone. Does nothing after
   * the first call.
   * @throws NoAuth without `DELETE` on the recipe's folder
   */
  release(): Promise<void>
  /** Releases the resource. The signal ends only the wait, not the release. */
  release(call?: Call): Promise<void>
  async release(argument?: unknown): Promise<void> {
    const call = endingCall('release', undefined, argument)
    this.releasing.abort()
    this.hold?.release()
    const removal = this.remove(this.isDeleted)
    this.stopWatching()
    await untilGone(removal, this.session, call)
  }

  /** Returns `isHeld` for `JSON.stringify`. */
  toJSON(): object {
    return { isHeld: this.isHeld }
  }

  /** Releases the resource at the end of a block with `await using`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.release()
  }
}
