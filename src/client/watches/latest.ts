/** A dirty flag that an async iterator can await, for `change-loops.ts` and the tree cache. */
import { orAborted } from '../or-aborted.js'

/** Lets a loop wait for changes: those that happen while it is busy count as one. */
export class ChangeSignal {
  private hasChanged = false
  private wake: (() => void) | undefined

  /** A property, so that it can be passed on without a closure. */
  readonly changed = (): void => {
    this.hasChanged = true
    this.wake?.()
  }

  /** Resolves after the next change, or at once if there was one since {@link seen}. Rejects when the signal aborts. */
  next(signal: AbortSignal | undefined): Promise<void> {
    if (this.hasChanged && signal?.aborted !== true) return Promise.resolve()
    return orAborted(new Promise<void>((resolve) => (this.wake = resolve)), signal)
  }

  /** The loop knows of all changes until now. */
  seen(): void {
    this.wake = undefined
    this.hasChanged = false
  }
}
