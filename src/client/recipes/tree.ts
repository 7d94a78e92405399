/** The tree cache behind `Client.tree`: a copy of a subtree in memory, which a watch keeps up to date (VALUE-14 to VALUE-16). */
import { parentOf } from '../../core/tree/paths.js'
import { callOptions, checkOptions } from '../check-options.js'
import type { Call, Znode } from '../client-types.js'
import { ChangeSignal } from '../watches/latest.js'
import { onAbort, orAborted } from '../or-aborted.js'
import { absolute, relative } from '../requests-of-api.js'
import type { SharedSession } from '../shared-session.js'
import type { Listener } from '../watches/watched-paths.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import { childOf } from './contenders.js'
import type { RecipeClient } from './recipe-client.js'

/** How many znodes are read at the same time. */
const maxReads = 200

/** A loop over changes, and the paths that it has yet to show. */
interface Loop {
  changed: Set<string>
  readonly latest: ChangeSignal
}

/** A cache of the znodes at and below a path. {@link Client.tree} returns one, and has an example. */
export class Tree {
  private readonly znodes = new Map<string, Znode>()
  private readonly names = new Map<string, Set<string>>()
  /** Paths whose znodes may have changed, and those that are being read. */
  private readonly stale = new Set<string>()
  private readonly reading = new Set<string>()
  /** A persistent iterator over `stale`. Restarting it for each read would get slower and slower. */
  private next = this.stale.values()
  private readonly loops = new Set<Loop>()
  private readonly ending = new AbortController()
  private failure: unknown
  private ready: { resolve(): void; reject(error: unknown): void } | undefined
  private unwatch = (): void => {}

  /** @param depth how many levels below the path belong to it */
  constructor(
    private readonly client: RecipeClient,
    private readonly shared: Pick<SharedSession, 'watched' | 'states' | 'holding'>,
    readonly path: string,
    private readonly depth = Infinity,
  ) {}

  /**
   * Starts the watch, and resolves when all znodes have been read. {@link Client.tree} calls it for you.
   * @throws NoAuth without `READ` on the znode at the path
   */
  async open({ signal }: Call): Promise<this> {
    const { client, path, shared } = this
    const listen: Listener = (event) => {
      if (event === null) this.missed()
      else this.changed(relative(event.path, client.chroot))
    }
    const root = absolute(path, client.chroot, 'tree')
    const stopListening = signal === undefined ? () => {} : onAbort(signal, () => this.end(signal.reason))
    this.unwatch = () => shared.watched.remove(root, listen)
    try {
      signal?.throwIfAborted()
      // VALUE-14: the watch comes first, so that no change is missed.
      await shared.holding(orAborted(shared.watched.add(root, 'recursive', listen), this.ending.signal))
      const complete = new Promise<void>((resolve, reject) => (this.ready = { resolve, reject }))
      this.changed(path)
      await shared.holding(complete)
      return this
    } catch (error) {
      this.close()
      throw error
    } finally {
      stopListening()
    }
  }

  /** How many znodes there are, with the one at the path. */
  get size(): number {
    return this.znodes.size
  }

  /** Whether it has read all changes that it knows of. Without a connection it can't know. */
  get isCurrent(): boolean {
    const isIdle = this.stale.size === 0 && this.reading.size === 0
    return isIdle && this.client.state === 'connected' && !this.ending.signal.aborted
  }

  /** The znode; undefined if there is none. The `stat` is that of its last change, so it may count old children. */
  get(path: string): Znode | undefined {
    return this.znodes.get(path)
  }

  /** The names of a znode's children, sorted. */
  children(path: string): readonly string[] {
    return [...(this.names.get(path) ?? [])].sort()
  }

  /**
   * Yields all znodes by path, then the changed ones, with null for a deleted znode. A slow loop sees only the newest value of
   * each.
   * @throws NoAuth from the loop, if the cache can no longer read its root
   */
  async *changes(call: Call = {}): AsyncGenerator<ReadonlyMap<string, Znode | null>, void> {
    checkOptions('changes', this.path, call, callOptions)
    const { signal } = call
    const loop: Loop = { changed: new Set(this.znodes.keys()), latest: new ChangeSignal() }
    this.loops.add(loop)
    this.shared.states.add(loop.latest) // so that the loop ends with the client
    try {
      for (
        let isFirst = true;
        !this.ending.signal.aborted && this.client.state !== 'closed';
        isFirst = false
      ) {
        const { changed, latest } = loop
        latest.seen()
        loop.changed = new Set()
        if (isFirst || changed.size > 0)
          yield new Map([...changed].map((path) => [path, this.znodes.get(path) ?? null]))
        await this.shared.holding(latest.next(signal))
      }
      if (this.failure !== undefined && this.client.state !== 'closed') throw this.failure
    } finally {
      this.loops.delete(loop)
      this.shared.states.delete(loop.latest)
    }
  }

  /** Ends the watch and all loops. What has been read stays. */
  close(): void {
    this.end()
  }

  /** Closes the cache at the end of a block with `using`. */
  [Symbol.dispose](): void {
    this.close()
  }

  private end(failure?: unknown): void {
    if (this.ending.signal.aborted) return
    this.failure = failure
    this.ending.abort(failure)
    this.unwatch()
    this.stale.clear()
    this.ready?.reject(this.ending.signal.reason)
    for (const { latest } of this.loops) latest.changed()
  }

  /** VALUE-16: rereads every znode after a reconnection, since notifications may have been lost. That includes those being read. */
  private missed(): void {
    for (const path of [...this.znodes.keys(), ...this.reading]) this.stale.add(path)
    this.changed(this.path)
  }

  private changed(path: string): void {
    if (this.depthOf(path) > this.depth) return
    this.stale.add(path)
    this.readMore()
  }

  /** What changes while it is being read is read again afterwards. */
  private readMore(): void {
    while (this.reading.size < maxReads) {
      const { value: path, done } = this.next.next()
      if (done) {
        this.next = this.stale.values()
        return
      }
      if (!this.reading.has(path)) this.begin(path)
    }
  }

  private begin(path: string): void {
    this.stale.delete(path)
    this.reading.add(path)
    void this.read(path).then(
      () => this.hasRead(path),
      (error: unknown) => this.end(error),
    )
  }

  private hasRead(path: string): void {
    this.reading.delete(path)
    if (this.stale.has(path)) this.begin(path)
    this.readMore()
    if (this.stale.size === 0 && this.reading.size === 0) this.ready?.resolve()
  }

  private async read(path: string): Promise<void> {
    const call = { signal: this.ending.signal }
    const last = this.znodes.get(path)
    const now = await this.ifThere(path, this.client.getData(path, call))
    if (now === undefined) return this.remove(path)
    // VALUE-15: the watch reports new children, except those from before it and those that were missed.
    const hasNewChildren = now.stat.numChildren > 0 && last?.stat.pzxid !== now.stat.pzxid
    if (hasNewChildren && this.depthOf(path) < this.depth) {
      const { children } = (await this.ifThere(path, this.client.getChildren(path, call))) ?? { children: [] }
      for (const name of children) if (!this.names.get(path)?.has(name)) this.stale.add(childOf(path, name))
    }
    this.znodes.set(path, now)
    this.link(path)
    // VALUE-12: reports the znode only if it was changed or recreated.
    if (last?.stat.mzxid !== now.stat.mzxid || last.stat.czxid !== now.stat.czxid) this.show(path)
  }

  /** Clients are not notified about znodes that they can't read, so those count as absent. */
  private async ifThere<T>(path: string, read: Promise<T>): Promise<T | undefined> {
    try {
      return await read
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error
      if (error.code === 'NoNode' || (error.code === 'NoAuth' && path !== this.path)) return undefined
      throw error
    }
  }

  private remove(path: string): void {
    if (!this.znodes.delete(path)) return
    const parent = parentOf(path) || '/'
    const siblings = this.names.get(parent)
    siblings?.delete(path.slice(path.lastIndexOf('/') + 1))
    if (siblings?.size === 0) this.names.delete(parent)
    this.show(path)
  }

  private link(path: string): void {
    if (path === this.path) return
    const parent = parentOf(path) || '/'
    let siblings = this.names.get(parent)
    if (siblings === undefined) this.names.set(parent, (siblings = new Set()))
    siblings.add(path.slice(path.lastIndexOf('/') + 1))
  }

  private show(path: string): void {
    for (const { changed, latest } of this.loops) {
      changed.add(path)
      latest.changed()
    }
  }

  private depthOf(path: string): number {
    const below = path.slice(this.path === '/' ? 0 : this.path.length)
    return below === '' || below === '/' ? 0 : below.split('/').length - 1
  }
}
