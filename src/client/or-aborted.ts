/** Cancellation helpers for `AbortSignal`. All waiters of a signal share one listener, since Node.js warns of more than ten. */

class Waiters {
  private readonly actions = new Set<() => void>()

  constructor(private readonly signal: AbortSignal) {}

  add(action: () => void): () => void {
    const own = (): void => action()
    if (this.actions.size === 0) this.signal.addEventListener('abort', this.abort, { once: true })
    this.actions.add(own)
    return () => {
      // A signal of `AbortSignal.any` isn't garbage-collected while it has a listener.
      if (this.actions.delete(own) && this.actions.size === 0)
        this.signal.removeEventListener('abort', this.abort)
    }
  }

  private readonly abort = (): void => {
    for (const each of this.actions) each()
    this.actions.clear()
  }
}

const waiters = new WeakMap<AbortSignal, Waiters>()

/** Calls once when the signal aborts. @returns what ends the wait */
export function onAbort(signal: AbortSignal, action: () => void): () => void {
  let those = waiters.get(signal)
  if (those === undefined) waiters.set(signal, (those = new Waiters(signal)))
  return those.add(action)
}

/** A promise's outcome, or the signal's reason if that aborts first. */
export function orAborted<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return promise
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason as Error)
    if (signal.aborted) return abort()
    promise.finally(onAbort(signal, abort)).then(resolve, reject)
  })
}
