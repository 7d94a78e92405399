/** Distributes a queue's unclaimed items among one client's concurrent `take` calls, which share one watch and get different items (QUEUE-20). */
import { onAbort } from '../or-aborted.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import { filterKind } from './children.js'
import type { RecipeClient } from './recipe-client.js'
import { bySequence, isUnordered } from './sequence.js'

interface Taker {
  readonly found: (name: string) => void
  readonly fail: (error: unknown) => void
}

/** QUEUE-26: a listing serves one later call for each so many names. Otherwise, emptying a queue would take quadratic time. */
const namesPerSpare = 64

export class FreeItems {
  private readonly takers = new Set<Taker>()
  /** The items that calls are trying to claim. */
  private readonly claiming = new Set<string>()
  /** The oldest items that were free in the last listing, and that no call has been given. */
  private spare: string[] = []
  private reading: AbortController | undefined

  constructor(
    private readonly client: RecipeClient,
    private readonly folder: string,
    /** Called when there is nothing left to remember. */
    private readonly idle: () => void,
  ) {}

  /** Resolves to the name of the oldest unclaimed item, in the order of the calls. The caller must then call `claimed` or `missed`. */
  next(signal: AbortSignal): Promise<string> {
    return new Promise((resolve, reject) => {
      const leave = (): void => {
        stopListening()
        this.takers.delete(taker)
        if (this.takers.size === 0) this.stopReading()
      }
      const taker: Taker = {
        found(name) {
          leave()
          resolve(name)
        },
        fail(error) {
          leave()
          reject(error as Error)
        },
      }
      const stopListening = onAbort(signal, () => taker.fail(signal.reason))
      this.takers.add(taker)
      if (signal.aborted) return taker.fail(signal.reason)
      this.give()
      if (this.takers.size > 0 && this.reading === undefined) void this.read()
    })
  }

  /** The call has got its item. */
  claimed(name: string): void {
    this.claiming.delete(name)
    this.reportIfIdle()
  }

  /** The call hasn't got its item. That may be free, although no notification follows: a lost claim changes nothing. */
  missed(name: string): void {
    this.claiming.delete(name)
    this.lookAgain()
  }

  /** The client has given up an item, which is older than the spare ones. */
  released(): void {
    this.spare = []
    this.lookAgain()
  }

  private lookAgain(): void {
    this.stopReading()
    if (this.takers.size > 0) void this.read()
  }

  private stopReading(): void {
    this.reading?.abort()
    this.reading = undefined
    this.reportIfIdle()
  }

  private reportIfIdle(): void {
    if (this.takers.size + this.claiming.size + this.spare.length === 0) this.idle()
  }

  private async read(): Promise<void> {
    const { signal } = (this.reading = new AbortController())
    let failure: unknown
    try {
      for await (const children of this.client.watchChildren(this.folder, { signal })) {
        if (signal.aborted) return
        this.renew(children ?? [])
        this.give()
        if (signal.aborted) return
      }
    } catch (error) {
      failure = error
    }
    if (signal.aborted) return
    failure ??= new ZooKeeperError('SessionExpired', 'take', { path: this.folder })
    for (const taker of this.takers) taker.fail(failure)
  }

  private renew(children: readonly string[]): void {
    const claims = new Set(filterKind(children, 'claim'))
    this.spare = filterKind(children, 'item')
      .filter((name) => !claims.has(name.replace('item-', 'claim-')))
      .filter((name) => !this.claiming.has(name) && !isUnordered(name)) // QUEUE-12
      .sort(bySequence)
      .slice(0, this.takers.size + Math.floor(children.length / namesPerSpare))
  }

  private give(): void {
    for (const taker of this.takers) {
      const name = this.spare.shift()
      if (name === undefined) return
      this.claiming.add(name)
      taker.found(name)
    }
  }
}
