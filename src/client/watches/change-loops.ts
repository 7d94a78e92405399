/** The async iterators ("loops") behind the client's `watch`, `watchData`, `watchChildren` and `states`. */
import { EventType, type EventTypeName, type Stat } from '../../../spec/vocabulary/index.js'
import { checkOptions, watchOptions, callOptions } from '../check-options.js'
import type { Call, ClientState, WatchEvent, Znode } from '../client-types.js'
import { onAbort, orAborted } from '../or-aborted.js'
import { absolute, relative } from '../requests-of-api.js'
import { orNull, resultOf } from '../result-of.js'
import { type SharedSession, stateOf } from '../shared-session.js'
import { Waits } from '../waits.js'
import { ChangeSignal } from './latest.js'
import { type LoopHost, type Reader, type Children, WatchLoop } from './watch-loop.js'
import type { WatchSignal, WatchedPaths, PendingWatch } from './watched-paths.js'

export class ChangeLoops implements LoopHost {
  readonly waits: Waits

  /** @param chroot the znode below which all paths are */
  constructor(
    private readonly shared: SharedSession,
    readonly chroot: string,
    readonly reader: Reader,
  ) {
    this.waits = new Waits(shared.holding)
  }

  /** The state now, then each newer one. */
  async *states(call: Call): AsyncGenerator<ClientState, void> {
    checkOptions('states', undefined, call, callOptions)
    const { signal } = call
    const changeSignal = new ChangeSignal()
    this.shared.states.add(changeSignal)
    try {
      for (
        let last: ClientState | undefined;
        last !== 'closed';
        await this.shared.holding(changeSignal.next(signal))
      ) {
        changeSignal.seen()
        const state = stateOf(this.shared)
        if (state === last) continue
        last = state
        yield last
        if (last === 'closed') return
      }
    } finally {
      this.shared.states.delete(changeSignal)
    }
  }

  /** Every change of a znode, or of all below it too. */
  events(path: string, options: WatchOptions): AsyncGenerator<WatchEvent, void> {
    return new EventLoop(this, path, options)
  }

  /** A znode's data now, and the newest after each change. */
  data(path: string, call: Call): AsyncGenerator<Znode | null, void> {
    return new ValueLoop(this, path, call, dataSource)
  }

  /** The names of its children. */
  children(path: string, call: Call): AsyncGenerator<readonly string[] | null, void> {
    return new ValueLoop(this, path, call, childrenSource)
  }

  /** LOCK-25: watches an ephemeral znode until its session ends. No loop does that, since loops keep the process alive. */
  onDeleted(path: string, action: () => void): () => void {
    const { connection, watched, ending } = this.shared
    const request = { op: 'exists', path: absolute(path, this.chroot, 'watch'), watch: false } as const
    let isWatching = true
    const stop = (): void => {
      isWatching = false
      stopListening()
      watched.remove(request.path, heard)
    }
    const deleted = (): void => {
      if (!isWatching) return
      stop()
      action()
    }
    const look = async (): Promise<void> => {
      const found = await orNull(resultOf(connection, { operation: 'watch', path, request }))
      // Another session may have created a znode with the same name since.
      if (found === null || ('stat' in found && found.stat.ephemeralOwner !== connection.session.id))
        deleted()
    }
    const heard = (event: WatchSignal): void => {
      if (event === null) look().catch(() => {})
      else if (event.type === EventType.NodeDeleted) deleted()
    }
    const stopListening = onAbort(ending.signal, stop)
    // Without the right to read, or after the client is closed, the lease alone ends what the client holds.
    Promise.all([watched.add(request.path, 'persistent', heard), look()]).catch(() => {})
    return stop
  }

  get watched(): WatchedPaths {
    return this.shared.watched
  }

  get isClosed(): boolean {
    return this.shared.connection.isClosed
  }
}

type WatchOptions = Call & { readonly recursive?: boolean }

/** The newest events that a slow loop is given; of more it is told that it has missed some. */
const maxEvents = 1000

const eventNames: ReadonlyMap<number, EventTypeName> = new Map(
  Object.entries(EventType).map(([name, type]) => [type, name as EventTypeName]),
)

/** Yields every change of a znode, or of all below it too. */
class EventLoop extends WatchLoop<WatchEvent> {
  /** The events that the application has yet to see; undefined for none. */
  private events: WatchEvent[] | undefined = undefined

  heard(event: WatchSignal): void {
    if (event !== null || !this.client.isClosed) this.add(event)
    if (this.stage !== 'waiting') return
    this.wake()
    // What arrives together is counted together.
    void Promise.resolve().then(() => {
      if (this.canContinue()) this.resume()
    })
  }

  protected resume(): void {
    if (this.stage === 'new') {
      if (this.canBegin(watchOptions)) void this.begin()
      return
    }
    const event = this.events?.shift()
    if (this.events?.length === 0) this.events = undefined
    if (event !== undefined) {
      this.stage = 'suspended'
      this.answer({ value: event, done: false })
    } else if (this.canContinue()) this.wait('waiting')
  }

  private async begin(): Promise<void> {
    const { recursive = false, signal } = this.options as WatchOptions
    this.stage = 'busy'
    try {
      await orAborted(
        this.client.watched.add(this.absolute, recursive ? 'recursive' : 'persistent', this),
        signal,
      )
    } catch (error) {
      return this.requestFailed(error)
    }
    if (this.canContinue()) this.resume()
  }

  protected unwatch(): void {
    this.client.watched.remove(this.absolute, this)
  }

  private add(event: WatchSignal): void {
    const type = event === null ? undefined : eventNames.get(event.type)
    if (type === undefined || this.events?.length === maxEvents) this.events = [{ type: 'missed' }]
    else (this.events ??= []).push({ type, path: relative(event!.path, this.client.chroot) })
  }
}

// CLIENT-42, VALUE-11 to VALUE-13: reads a znode after each change and each reconnection, and yields what is new.
// Each read sets a one-time watch (CLIENT-40), because a persistent one would report changes of both the data and the children.

/** What a loop reads of a znode, and shows. */
interface Source<Value, Shown> {
  read(reader: Reader, path: string, call: Call, watch: boolean): Promise<Value>
  /** The event that leaves the value as it is. It comes if another loop watches the same path. */
  readonly ignored: number
  /** The zxid of the last change. */
  changedAt(stat: Stat): bigint
  shown(value: Value): Shown
}

const dataSource: Source<Znode, Znode> = {
  read: (reader, ...asked) => reader.getData(...asked),
  ignored: EventType.NodeChildrenChanged,
  changedAt: ({ mzxid }) => mzxid,
  shown: (znode) => znode,
}

const childrenSource: Source<Children, readonly string[]> = {
  read: (reader, ...asked) => reader.getChildren(...asked),
  ignored: EventType.NodeDataChanged,
  changedAt: ({ pzxid }) => pzxid,
  shown: ({ children }) => children,
}

class ValueLoop<Value extends { readonly stat: Stat }, Shown>
  extends WatchLoop<Shown | null>
  implements PendingWatch
{
  private hasChanged = false
  /** The zxids of the newest value's creation and last change, in one number; null if there was no znode. */
  private newest: bigint | null | undefined = undefined

  constructor(
    client: LoopHost,
    path: string,
    call: Call,
    private readonly source: Source<Value, Shown>,
  ) {
    super(client, path, call)
  }

  heard(event: WatchSignal): void {
    if (event?.type === this.source.ignored) return
    this.hasChanged = true
    if (this.stage === 'waiting' && this.canContinue()) this.takeTurn()
  }

  begin(): boolean {
    if (this.stage !== 'queued') return false
    void this.read()
    return true
  }

  protected resume(): void {
    if (this.stage === 'new') {
      if (!this.canBegin(callOptions)) return
      this.client.watched.addReader(this.absolute, this)
      this.takeTurn()
    } else if (!this.hasChanged) this.wait('waiting')
    else if (this.canContinue()) this.takeTurn()
  }

  protected unwatch(): void {
    this.client.watched.removeReader(this.absolute, this)
  }

  private takeTurn(): void {
    this.wake()
    if (this.client.watched.turns.take(this)) void this.read()
    else this.wait('queued')
  }

  private async read(): Promise<void> {
    this.wake()
    try {
      await Promise.resolve() // Changes that arrive together are one.
      const value = await this.readAndWatch()
      const newest = value === null ? null : (value.stat.czxid << 64n) | this.source.changedAt(value.stat)
      this.stage = 'suspended'
      // VALUE-12
      if (newest === this.newest) return this.resume()
      this.newest = newest
      this.answer({ value: value === null ? null : this.source.shown(value), done: false })
    } catch (error) {
      this.requestFailed(error)
    } finally {
      this.client.watched.turns.pass()
    }
  }

  /** A read of a missing znode sets no watch, so `exists` then sets one for its creation. */
  private async readAndWatch(): Promise<Value | null> {
    const { client, path, options, source } = this
    const needsWatch = () => client.watched.needsOneTime(this.absolute)
    for (;;) {
      this.hasChanged = false
      const value = await orNull(source.read(client.reader, path, options, needsWatch()))
      if (value !== null || !needsWatch()) return value
      if ((await client.reader.exists(path, options, true)) === null) return null
    }
  }
}
