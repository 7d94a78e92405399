/** Distributes a queue's unclaimed items among one client's concurrent `take` calls, which share one watch and get different items (QUEUE-20). */
import { onAbort } from '../or-aborted.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import type { RecipeClient } from './recipe-client.js'
import { bySequence, isUnordered } from './sequence.js'

interface Taker {
  /** The number of the child listing that gave it a stale item; 0 at first. */
  readonly failedWith: number
  readonly found: (item: FreeItem) => void
  readonly fail: (error: unknown) => void
}

/** An item that was unclaimed in the child listing with the number `list`. */
export interface FreeItem {
  readonly name: string
  readonly list: number
}

export class FreeItems {
  private readonly takers = new Set<Taker>()
  /** The items that consumers have been given since the list was read, or still try to claim. */
  private readonly given = new Map<string, { readonly isClaimed: boolean }>()
  private free: string[] = []
  private list = 0
  private reading: AbortController | undefined

  constructor(
    private readonly client: RecipeClient,
    private readonly folder: string,
    /** Called when the last consumer has left. */
    private readonly left: () => void,
  ) {}

  /**
   * Resolves to the oldest unclaimed item, in the order of the calls.
   * @param failed the previous item, if another client claimed it first. The call then waits for a newer listing
   */
  next(signal: AbortSignal, failed?: FreeItem): Promise<FreeItem> {
    return new Promise((resolve, reject) => {
      if (signal.aborted) return reject(signal.reason as Error)
      const leave = (): void => {
        stopListening()
        this.takers.delete(taker)
        if (this.takers.size === 0) this.reading?.abort()
      }
      const taker: Taker = {
        failedWith: failed?.list ?? 0,
        found(item) {
          leave()
          resolve(item)
        },
        fail(error) {
          leave()
          reject(error as Error)
        },
      }
      const stopListening = onAbort(signal, () => taker.fail(signal.reason))
      this.takers.add(taker)
      if (this.reading === undefined) void this.read()
      else this.give()
    })
  }

  /** Somebody has claimed the item. */
  taken({ name }: FreeItem): void {
    if (this.given.has(name)) this.given.set(name, { isClaimed: true })
  }

  /** Returns an item whose claim was cancelled. If the claim succeeds anyway, the watch reports it. */
  giveBack({ name }: FreeItem): void {
    if (this.given.delete(name)) this.free.unshift(name)
    this.give()
  }

  private async read(): Promise<void> {
    const reading = (this.reading = new AbortController())
    let failure: unknown = new ZooKeeperError('SessionExpired', 'take', { path: this.folder })
    try {
      for await (const children of this.client.watchChildren(this.folder, { signal: reading.signal })) {
        this.renew(children ?? [])
        this.give()
      }
    } catch (error) {
      failure = error
    }
    this.reading = undefined
    this.free = []
    if (!reading.signal.aborted) for (const taker of this.takers) taker.fail(failure)
    // A new consumer has arrived while the watch was being cancelled.
    else if (this.takers.size > 0) void this.read()
    if (this.takers.size === 0) this.left()
  }

  private renew(children: readonly string[]): void {
    this.list++
    for (const [name, { isClaimed }] of this.given) if (isClaimed) this.given.delete(name)
    const names = new Set(children)
    this.free = children
      .filter((name) => name.startsWith('item-') && !names.has(name.replace('item-', 'claim-')))
      .filter((name) => !this.given.has(name) && !isUnordered(name)) // QUEUE-12
      .sort(bySequence)
  }

  private give(): void {
    for (const taker of this.takers) {
      if (taker.failedWith === this.list) continue
      const name = this.free.shift()
      if (name === undefined) return
      this.given.set(name, { isClaimed: false })
      taker.found({ name, list: this.list })
    }
  }
}
