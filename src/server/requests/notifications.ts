/**
 * Sends watch notifications. A change with few watchers is sent at once. Otherwise it joins one queue, which is processed in
 * time slices (WIRE-85).
 *
 * A client must get a notification before any reply that shows the change (SERVICE-40). So before each request and reply,
 * `catchUp` sends a connection its part of the queue. "Lasting" watches are the persistent and recursive ones.
 *
 * A queued change has already consumed its one-shot watches, but lasting ones are looked up when it is sent. A connection's
 * `notifiedUpTo` is the sequence number of the first change that it may still lack. An urgent notification leaves with the
 * next flush, and any other in a later time slice.
 */
import { type Acl, type Notification, type WatcherEvent, type Zxid } from '../../../spec/vocabulary/index.js'
import { Fifo } from '../../base/collections/fifo.js'
import { assert } from '../../core/assert.js'
import type { ChangeListener } from '../../core/tree/data-tree.js'
import { eventOf } from '../../core/watcher/watch-requests.js'
import type { WatchTable } from '../../core/watcher/watchers-by-path.js'
import { JuteWriter, writeNotification } from '../../core/wire/index.js'
import type { ConnectionNumber } from '../effects.js'
import { entryOverhead } from '../limits.js'
import type { WriteMeter } from '../metrics/write-meter.js'
import type { Client } from '../pipeline/session-order.js'
import type { ServerContext } from '../server-context.js'

/** A notification, encoded once for all of its watchers. */
interface EncodedNotification {
  readonly notification: Notification
  readonly frame: Buffer
  /** The znode's ACL, where a watcher needs the permission to read it. */
  readonly acl: readonly Acl[] | undefined
}

interface Change {
  readonly encoded: EncodedNotification
  /** The watchers whose one-shot watches it has used up. */
  readonly oneShot: Set<ConnectionNumber> | undefined
  readonly bytes: number
}

const watchersPerClockCheck = 32

export class Notifications {
  /** The memory of the waiting changes. */
  bytes = 0
  private readonly changes = new Fifo<Change>()
  /** The number of changes that have left the queue, which is also the sequence number of the oldest one in it. */
  private dequeuedCount = 0
  /** The watchers of the oldest change that are still to be notified. */
  private watchers: Iterator<ConnectionNumber, undefined> | undefined
  /** The notifications since the last flush that count against `limits.eventsAtOnce`. */
  private sentAtOnce = 0
  private readonly writer = new JuteWriter()
  private readonly watches: WatchTable

  constructor(
    private readonly context: ServerContext,
    private readonly connections: ReadonlyMap<ConnectionNumber, Client>,
    private readonly meter: WriteMeter,
  ) {
    this.watches = context.parts.state.watches
  }

  /** Whether changes wait for clients to read. */
  get isBlocked(): boolean {
    return this.changes.length > 0 && !this.hasCapacity
  }

  get needsTimeSlice(): boolean {
    return this.changes.length > 0 && this.hasCapacity
  }

  /** SERVICE-42, WATCHER-40, WATCHER-41: the watches on a change fire before the next change. */
  readonly changed: ChangeListener = (type, path, acl) => {
    const { limits, state } = this.context.parts
    const oneShot = this.watches.fireOneShot(type, path)
    const count = (oneShot?.size ?? 0) + this.watches.countLasting(type, path)
    if (count === 0) return
    const encoded = this.encode(eventOf(type, path), state.lastZxid, acl) // WATCHER-37
    const change = { encoded, oneShot, bytes: entryOverhead + 2 * encoded.frame.length }
    // The first watcher is free: notifying it costs less than the change did.
    this.sentAtOnce += count - 1
    if (this.changes.length > 0 || this.sentAtOnce > limits.eventsAtOnce || !this.hasCapacity)
      return this.postpone(change)
    for (const id of this.watchersOf(change))
      this.send(this.connections.get(id), encoded, /* isUrgent */ true)
  }

  /**
   * SERVICE-43: notifies a client of a change that it has missed, if it may read the znode (WATCHER-67). Such a
   * notification has the zxid -1.
   */
  readonly missed = (id: ConnectionNumber, event: WatcherEvent): void => {
    const acl = this.context.parts.state.tree.get(event.path)?.acl
    this.send(this.connections.get(id), this.encode(event, -1n, acl), /* isUrgent */ true)
  }

  /** Resets the budget for immediate notifications, after the server has flushed its output. */
  flushed(): void {
    this.sentAtOnce = 0
  }

  /** Works off waiting changes for a time slice. */
  fanOut(hasTime: () => boolean): void {
    do for (let step = 0; step < watchersPerClockCheck && this.needsTimeSlice; step++) this.notifyNext()
    while (this.needsTimeSlice && hasTime())
  }

  /** Whether {@link catchUp} may be much work. */
  isFarBehind({ id, output }: Client): boolean {
    const { length } = this.changes
    return (
      length > watchersPerClockCheck &&
      this.dequeuedCount + length - output.notifiedUpTo > watchersPerClockCheck &&
      this.watches.hasLasting(id)
    )
  }

  /**
   * SERVICE-40, SERVICE-41: notifies one connection of all waiting changes.
   * @param mayStop stops once output waits for the client, because a change is stored once here, but per client in the output
   */
  catchUp(connection: Client, mayStop = false): void {
    const { changes, dequeuedCount, watches } = this
    if (changes.length === 0 || !this.connections.has(connection.id)) return
    const { id } = connection
    const hasLasting = watches.hasLasting(id)
    for (let at = Math.max(0, connection.output.notifiedUpTo - dequeuedCount); at < changes.length; at++) {
      if (mayStop && connection.output.queue !== undefined) return
      const { encoded, oneShot } = changes.at(at)!
      const { type, path } = encoded.notification.event
      connection.output.passChange(dequeuedCount + at)
      if (oneShot?.has(id) === true || (hasLasting && watches.countLasting(type, path, id) > 0))
        this.send(connection, encoded, /* isUrgent */ true)
    }
  }

  private get hasCapacity(): boolean {
    return this.context.output.bytes < this.context.parts.limits.notifications
  }

  /** Queues a change. WIRE-84: if the queue is full, changes of earlier transactions are sent at once to make space. */
  private postpone(change: Change): void {
    // One transaction may overfill the queue. A later change then frees only its own size, which bounds its work.
    const max = Math.max(this.bytes, this.context.parts.limits.changes)
    const { zxid } = change.encoded.notification
    this.changes.push(change)
    this.bytes += change.bytes
    while (this.bytes > max && this.changes.peek()!.encoded.notification.zxid !== zxid) this.notifyNext()
  }

  private notifyNext(): void {
    const change = this.changes.peek()!
    const id = (this.watchers ??= this.watchersOf(change).values()).next().value
    if (id === undefined) {
      this.changes.shift()
      this.bytes -= change.bytes
      assert(
        this.changes.length === 0 ? this.bytes === 0 : this.bytes > 0,
        'WIRE-84',
        'notifications hold memory exactly while changes wait',
      )
      this.watchers = undefined
      this.dequeuedCount++
      return
    }
    const connection = this.connections.get(id)
    // Skips a connection that `catchUp` has taken past this change. That also makes the late lookup of lasting watches
    // safe: adding a watch takes a request, before which the connection catches up, so a new watch never sees an older
    // change.
    if (connection === undefined || !connection.output.passChange(this.dequeuedCount)) return
    this.send(connection, change.encoded, /* isUrgent */ false)
  }

  private watchersOf({ encoded, oneShot }: Change): ReadonlySet<ConnectionNumber> {
    const { type, path } = encoded.notification.event
    const watchers = this.watches.fireLasting(type, path, oneShot) ?? new Set()
    this.meter.fired(type, watchers.size)
    return watchers
  }

  private encode(event: WatcherEvent, zxid: Zxid, acl: EncodedNotification['acl']): EncodedNotification {
    const notification = { zxid, event }
    writeNotification(this.writer, notification) // SERVICE-46
    return { notification, frame: this.writer.takeShared(), acl }
  }

  /** WATCHER-39: clients that may not read the znode are not notified. */
  private send(
    connection: Client | undefined,
    { notification, frame, acl }: EncodedNotification,
    isUrgent: boolean,
  ): void {
    if (connection === undefined || connection.isOver) return
    const { context } = this
    const { access } = context.parts.state
    if (acl !== undefined && !access.permits({ op: 'read', znode: acl }, connection.identities)) return
    context.output.of(connection).raw(frame)
    context.output.wrote(connection, frame.length, isUrgent)
    connection.output.queue?.countNotification(frame.length)
    context.metrics.watchBytes.value += frame.length
    context.trace?.notification(connection, notification)
    context.sent(connection)
  }
}
