/** The base class of the async iterators ("loops") in `change-loops.ts`: waits for changes, and handles cancellation. */
import type { Stat } from '../../../spec/vocabulary/index.js'
import { checkOptions, type Options } from '../check-options.js'
import type { Call, Znode } from '../client-types.js'
import { onAbort } from '../or-aborted.js'
import { absolute } from '../requests-of-api.js'
import type { Waits } from '../waits.js'
import { hasCode } from '../zookeeper-error.js'
import { SmallGenerator } from './small-generator.js'
import type { WatchSignal, WatchedPaths } from './watched-paths.js'

// What loops over changes use of their client.

/** A read that sets a one-time watch if `watch` is true. */
export interface Reader {
  exists(path: string, call: Call, watch: boolean): Promise<Stat | null>
  getData(path: string, call: Call, watch: boolean): Promise<Znode>
  getChildren(path: string, call: Call, watch: boolean): Promise<Children>
}

export interface Children {
  readonly children: string[]
  readonly stat: Stat
}

export interface LoopHost {
  /** The znode below which all paths are. */
  readonly chroot: string
  readonly reader: Reader
  readonly watched: WatchedPaths
  readonly waits: Waits
  readonly isClosed: boolean
}

/**
 * `suspended` has yielded, and waits for `next`. `queued` waits for its turn to read, `waiting` for a change, and `busy` for a
 * request. The abort signal interrupts `queued` and `waiting`.
 */
type Stage = 'new' | 'suspended' | 'queued' | 'waiting' | 'busy' | 'over'

export abstract class WatchLoop<T> extends SmallGenerator<T> {
  protected stage: Stage = 'new'
  private stopListening: (() => void) | undefined = undefined

  constructor(
    protected readonly client: LoopHost,
    protected readonly path: string,
    protected readonly options: Call,
  ) {
    super()
  }

  abstract heard(event: WatchSignal): void

  protected abstract unwatch(): void

  protected get waits(): Waits {
    return this.client.waits
  }

  protected get isOver(): boolean {
    return this.stage === 'over'
  }

  /** Refuses bad input before anything is sent. @returns whether the loop can begin */
  protected canBegin(known: Options): boolean {
    try {
      checkOptions('watch', this.path, this.options, known)
      this.options.signal?.throwIfAborted()
      absolute(this.path, this.client.chroot, 'watch')
      return true
    } catch (error) {
      this.fail(error)
      return false
    }
  }

  /** @returns false if the loop has ended with its signal or with the client */
  protected canContinue(): boolean {
    const { signal } = this.options
    if (signal?.aborted === true) this.fail(signal.reason)
    else if (this.client.isClosed) this.end()
    else return true
    return false
  }

  /** Closing the client fails a request in flight, but it ends a loop normally. */
  protected requestFailed(error: unknown): void {
    if (hasCode(error, 'SessionExpired') && this.client.isClosed) this.end()
    else this.fail(error)
  }

  protected wait(stage: 'queued' | 'waiting'): void {
    this.stage = stage
    const { signal } = this.options
    if (signal === undefined) return
    if (signal.aborted) this.fail(signal.reason)
    else this.stopListening = onAbort(signal, () => this.fail(signal.reason))
  }

  protected wake(): void {
    this.stage = 'busy'
    this.stopListening?.()
    this.stopListening = undefined
  }

  protected finish(): void {
    const isWatching = this.stage !== 'new'
    this.wake()
    this.stage = 'over'
    if (isWatching) this.unwatch()
  }

  protected get absolute(): string {
    return absolute(this.path, this.client.chroot, 'watch')
  }
}
