/** Finds items of a queue for all who take from it in this client: they read one list, and don't want the same item (QUEUE-20). */
import { onAbort } from '../or-aborted.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import type { RecipeClient } from './recipe-client.js'
import { bySequence, isUnordered } from './sequence.js'

interface Taker {
  /** The number of the list that had a wrong item for it; 0 at first. */
  readonly failedWith: number
  readonly found: (item: FreeItem) => void
  readonly fail: (error: unknown) => void
}

/** An item that nobody handled when the list was read. */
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
    /** Called when nobody takes any more. */
    private readonly left: () => void,
  ) {}

  /**
   * Resolves to the oldest item that nobody handles, in the order of the calls. @param failed the last one, if another client was
   * faster: then only a newer list helps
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

  /** The taker has given up before it knew. If the item is claimed all the same, the list will change. */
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
    // Somebody has come since the last one left.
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
