/** The watches of a client: one at the server for each path, however many parts of the application watch it (CLIENT-40). */
import {
  AddWatchMode,
  EventType,
  WatcherType,
  type Notification,
  type Request,
} from '../../../spec/vocabulary/index.js'
import { parentOf } from '../../core/tree/paths.js'
import { Fifo } from '../../base/collections/fifo.js'
import type { WatchedLists } from './set-watches.js'

/** A change; `null` after a reconnection, when some may have been missed (CLIENT-42), and when the client is closed. */
export type WatchSignal = Notification['event'] | null

/** A callback, or an object. The latter saves a closure for each of up to 100,000 iterators. */
export type Listener = ((event: WatchSignal) => void) | { heard(event: WatchSignal): void }

export type WatchMode = 'persistent' | 'recursive'

/** Sends a request for the watches themselves. */
type WatchRequestSender = (path: string, request: Request) => Promise<unknown>

class WatchedPath {
  readonly listeners = new Map<Listener, WatchMode>()
  /** Whether the server has yet to answer the first request for the path. */
  isNew = false
  /** Whether the request that makes the watch recursive has failed. The server may have either mode then. */
  needsUpgrade = false

  /**
   * @param mode at the server: recursive once any listener has needed it
   * @param added settles when the server has answered
   */
  constructor(
    public mode: WatchMode,
    public added: Promise<unknown>,
  ) {}
}

export class WatchedPaths {
  /** To save memory, a confirmed path with a single persistent listener stores that listener instead of a `WatchedPath`. */
  private readonly table = new Map<string, WatchedPath | Listener>()
  /** The listeners that read their path again after each change, and so need only one-time watches. */
  private readonly readers = new Map<string, readonly Listener[]>()
  /** Limits how many loops read at once after changes. */
  readonly turns = new Turns()

  constructor(private readonly send: WatchRequestSender) {}

  /** CLIENT-41, CLIENT-49: the paths to register again after a reconnection. */
  paths(): WatchedLists {
    const lists = { persistent: [] as string[], recursive: [] as string[] }
    // The request for a new path is sent again by itself, and can fail alone if it is too long (CLIENT-28).
    for (const [path, watched] of this.table)
      if (!(watched instanceof WatchedPath && watched.isNew)) lists[modeOf(watched)].push(path)
    return lists
  }

  /** Resolves when the server watches the path. @returns ends it */
  async add(path: string, mode: WatchMode, listener: Listener): Promise<() => void> {
    let watchedPath = this.at(path)
    if (watchedPath === undefined) {
      watchedPath = new WatchedPath(mode, this.ask(path, mode))
      watchedPath.isNew = true
      this.table.set(path, watchedPath)
    } else if (mode === 'recursive' && (watchedPath.mode !== mode || watchedPath.needsUpgrade))
      this.upgrade(path, watchedPath)
    watchedPath.listeners.set(listener, mode)
    try {
      await watchedPath.added
      watchedPath.isNew = false
    } catch (error) {
      // Other listeners may rely on another request, which has succeeded.
      watchedPath.listeners.delete(listener)
      if (watchedPath.listeners.size === 0 && this.table.get(path) === watchedPath) this.forget(path)
      throw error
    }
    const isAlone = watchedPath.listeners.size === 1 && watchedPath.listeners.get(listener) === 'persistent'
    if (isAlone && watchedPath.mode === 'persistent' && this.table.get(path) === watchedPath)
      this.table.set(path, listener)
    return () => this.remove(path, listener)
  }

  /** Tells a listener of the path's changes, until `removeReader`. Each of its reads must set a watch if {@link needsOneTime} says so. */
  addReader(path: string, listener: Listener): void {
    this.readers.set(path, [...(this.readers.get(path) ?? []), listener])
  }

  /** Beside a lasting watch, a one-time watch is needless, and on a server of 3.8 it would replace that (CLIENT-40). */
  needsOneTime(path: string): boolean {
    return this.readers.has(path) && !this.table.has(path)
  }

  /** CLIENT-46: dispatches a notification. If the parent's watch became recursive, its NodeChildrenChanged is synthesized. */
  notify(event: Notification['event']): void {
    const { path, type } = event
    this.tell(path, 'persistent', event)
    // WATCHER-34: recursive watches don't hear of lists of children.
    if (type === EventType.NodeChildrenChanged) return
    for (const above of ancestorsOf(path)) this.tell(above, 'recursive', event)
    const parent = parentOf(path) || '/'
    const isListChanged = type === EventType.NodeCreated || type === EventType.NodeDeleted
    if (!isListChanged || path === '/') return
    const above = this.table.get(parent)
    if (above !== undefined && modeOf(above) === 'recursive')
      this.tell(parent, 'persistent', { ...event, type: EventType.NodeChildrenChanged, path: parent })
  }

  /** Something may have been missed. */
  missed(): void {
    for (const watched of this.table.values())
      if (watched instanceof WatchedPath)
        for (const listener of [...watched.listeners.keys()]) hear(listener, null)
      else hear(watched, null)
    for (const path of this.readers.keys()) this.tellReaders(path, null)
  }

  private tell(path: string, mode: WatchMode, event: Notification['event']): void {
    if (mode === 'persistent') this.tellReaders(path, event)
    const watched = this.table.get(path)
    if (watched instanceof WatchedPath) {
      for (const [listener, wanted] of [...watched.listeners]) if (wanted === mode) hear(listener, event)
    } else if (watched !== undefined && mode === 'persistent') hear(watched, event)
  }

  private tellReaders(path: string, event: WatchSignal): void {
    for (const listener of this.readers.get(path) ?? []) hear(listener, event)
  }

  /** The path has no lasting watch any more, so its readers must set their own. */
  private forget(path: string): void {
    this.table.delete(path)
    this.tellReaders(path, null)
  }

  /** The `WatchedPath` of a path. A bare listener in the table is expanded into one. */
  private at(path: string): WatchedPath | undefined {
    const watched = this.table.get(path)
    if (watched === undefined || watched instanceof WatchedPath) return watched
    const whole = new WatchedPath('persistent', Promise.resolve())
    whole.listeners.set(watched, 'persistent')
    this.table.set(path, whole)
    return whole
  }

  private upgrade(path: string, watchedPath: WatchedPath): void {
    const { added } = watchedPath
    watchedPath.mode = 'recursive'
    watchedPath.needsUpgrade = false
    watchedPath.added = this.ask(path, 'recursive').then(
      // A 3.9 server keeps the persistent watch beside the recursive one. Older servers replace it, and refuse this removal.
      () => this.table.get(path) === watchedPath && this.drop(path, WatcherType.persistent),
      (error: unknown) => {
        watchedPath.added = added
        watchedPath.needsUpgrade = true
        throw error
      },
    )
  }

  private ask(path: string, mode: WatchMode): Promise<unknown> {
    const flag = mode === 'persistent' ? AddWatchMode.persistent : AddWatchMode.persistentRecursive
    return this.send(path, { op: 'addWatch', path, mode: flag })
  }

  /** Ends what `add` began. */
  remove(path: string, listener: Listener): void {
    const watched = this.table.get(path)
    if (watched instanceof WatchedPath) {
      if (!watched.listeners.delete(listener) || watched.listeners.size > 0) return
    } else if (watched !== listener) return
    this.drop(path, WatcherType.any)
    this.forget(path)
  }

  /** Ends what `addReader` began. */
  removeReader(path: string, listener: Listener): void {
    const readers = this.readers.get(path)
    if (!readers?.includes(listener)) return
    const others = readers.filter((each) => each !== listener)
    if (others.length > 0) return void this.readers.set(path, others)
    this.readers.delete(path)
    if (!this.table.has(path)) this.drop(path, WatcherType.any)
  }

  /** If the server has no such watch any more, there is nothing left to remove. */
  private drop(path: string, type: number): void {
    this.send(path, { op: 'removeWatches', path, type }).catch(() => {})
  }
}

const modeOf = (watched: WatchedPath | Listener): WatchMode =>
  watched instanceof WatchedPath ? watched.mode : 'persistent'

function hear(listener: Listener, event: WatchSignal): void {
  if (typeof listener === 'function') listener(event)
  else listener.heard(event)
}

/** The path itself, and every path above it. */
function* ancestorsOf(path: string): Generator<string> {
  for (let end = path.length; end > 0; end = path.lastIndexOf('/', end - 1)) yield path.slice(0, end)
  if (path !== '/') yield '/'
}

/** More don't make it faster. */
const maxConcurrentReads = 200

export interface PendingWatch {
  /** Its turn has come. @returns whether it still wants it */
  begin(): boolean
}

/** A semaphore for the reads of iterators. All of them read after a reconnection, and each read takes some kB. */
class Turns {
  private free = maxConcurrentReads
  private readonly waiting = new Fifo<PendingWatch>()

  /** @returns whether it is its turn now; otherwise `begin` is called later */
  take(one: PendingWatch): boolean {
    if (this.free === 0) {
      this.waiting.push(one)
      return false
    }
    this.free--
    return true
  }

  /** A turn has ended. */
  pass(): void {
    while (this.waiting.length > 0) if (this.waiting.shift()!.begin()) return
    this.free++
  }
}
