/** The simulation's oracle for one client's watches: replays the commits that it has seen on the spec, and compares the notifications. */
import {
  ErrorCode,
  EventType,
  type Reply,
  type Request,
  type WatcherEvent,
  type Zxid,
} from '../../../../spec/vocabulary/index.js'
import { fire, noWatches, watch, type Watches } from '../../../../spec/watcher/watcher-model.js'
import { tableIn, type TableName, tableNames } from '../../../../spec/watcher/watch-tables.js'
import { watchesEffect } from '../../../../spec/watcher/watch-tables-machine.js'
import { nameOf } from '../../../compare/traces/format-event.js'
import { formatHex } from '../../../core/tree/zxid.js'
import type { SpecOrder } from './spec-order.js'
import { Violation } from './violation.js'

export type SetWatches = Extract<Request, { readonly op: 'setWatches2' }>

/** The spec's watch tables are keyed by connection. These have only one. */
const client = 1
const watchRequests = new Set<Request['op']>(['addWatch', 'removeWatches'])

interface ExpectedNotification {
  readonly event: WatcherEvent
  readonly zxid: Zxid
  /** The end of a session deletes its ephemerals in any order, so that commit's events may arrive in any order. */
  readonly isUnordered: boolean
}

export class ClientWatches {
  private watches: Watches = noWatches
  /** The paths whose data watch was set on a missing znode. On reconnect, they are sent as exist watches. */
  private readonly absent = new Set<string>()
  /** The index of the first commit that isn't applied to `watches` yet. */
  private next: number
  /** The events that the client must get, oldest first. */
  private due: ExpectedNotification[] = []
  /** The events since the client reconnected, until its watches are set again; undefined afterwards. */
  private missed: WatcherEvent[] | undefined

  constructor(
    private readonly order: SpecOrder,
    private readonly name: string,
    since: Zxid,
  ) {
    this.next = order.commits.after(since)
  }

  /** The request that a reconnected client sends; undefined without watches. */
  reconnected(lastSeen: Zxid): SetWatches | undefined {
    const paths = (table: TableName) => [...tableIn(this.watches, table).keys()]
    const dataPaths = paths('data')
    const request: SetWatches = {
      op: 'setWatches2',
      relativeZxid: lastSeen,
      dataWatches: dataPaths.filter((path) => !this.absent.has(path)),
      existWatches: dataPaths.filter((path) => this.absent.has(path)),
      childWatches: paths('child'),
      persistentWatches: paths('persistent'),
      persistentRecursiveWatches: paths('recursive'),
    }
    const hasWatches = tableNames.some((table) => paths(table).length > 0)
    this.due = []
    this.watches = noWatches
    this.next = this.order.commits.after(lastSeen)
    this.missed = hasWatches ? [] : undefined
    return hasWatches ? request : undefined
  }

  /** Handles the reply to setWatches. The events before it must be exactly those that the client missed (WATCHER-60 to 66). */
  setAgain(request: SetWatches, zxid: Zxid): void {
    if (this.missed === undefined) return this.setMore(request, zxid)
    const told = this.missed
    this.missed = undefined
    const state = this.order.at(zxid)
    // Too long ago to check: the checks continue with the next connection.
    if (state === undefined) return
    const { watches, notifications } = watch(
      noWatches,
      client,
      request,
      0,
      (path) => state.tree.get(path),
      watchesEffect,
    )
    this.watches = watches
    this.next = this.order.commits.after(zxid)
    const due = notifications.map(({ event }) => textOf(event)).join(', ')
    const found = told.map(textOf).join(', ')
    if (found !== due)
      throw new Violation(
        'WATCHER-60',
        `${this.name} sets its watches again at ${formatHex(zxid)} and gets the events [${found}], not [${due}]`,
      )
  }

  /** Handles a further setWatches, with persistent or recursive watches. These report no missed events (WATCHER-64). */
  private setMore(request: SetWatches, zxid: Zxid): void {
    this.reach(zxid)
    this.watches = watch(this.watches, client, request, 0, () => undefined, watchesEffect).watches
  }

  /** The client gets an event. */
  notified(event: WatcherEvent): void {
    if (this.missed !== undefined) return void this.missed.push(event)
    while (this.due.length === 0 && this.step());
    const isThisOne = (notification: ExpectedNotification) =>
      notification.isUnordered &&
      notification.zxid === this.due[0]!.zxid &&
      textOf(notification.event) === textOf(event)
    const [first] = this.due.splice(Math.max(0, this.due.findIndex(isThisOne)), 1)
    if (first === undefined)
      throw new Violation('SERVICE-47', `${this.name} gets the event ${textOf(event)} without a watch for it`)
    if (textOf(first.event) !== textOf(event))
      throw new Violation(
        'SERVICE-42',
        `${this.name} gets the event ${textOf(event)}, but ${textOf(first.event)} at ${formatHex(first.zxid)} is due`,
      )
  }

  /** The client sees a zxid, so it must have got all earlier events. */
  reach(zxid: Zxid): void {
    if (this.missed !== undefined) return
    for (let at = this.order.commits.at(this.next); at !== undefined && at.zxid <= zxid;) {
      this.step()
      at = this.order.commits.at(this.next)
    }
    const [first] = this.due
    if (first !== undefined)
      throw new Violation(
        'SERVICE-40',
        `${this.name} sees ${formatHex(zxid)} before the event ${textOf(first.event)} at ${formatHex(first.zxid)}`,
      )
  }

  /** The reply to a request that may set or remove a watch. */
  answered(request: Request, { err }: Reply): void {
    const isWatchRequest = watchRequests.has(request.op)
    if (!isWatchRequest && !('watch' in request && request.watch)) return
    const after = watch(
      this.watches,
      client,
      request,
      err,
      () => undefined,
      watchesEffect,
      this.order.state.settings,
    )
    if (isWatchRequest && after.err !== err)
      throw new Violation(after.rule, `${this.name}: ${request.op} returns ${err}, not ${after.err}`)
    this.watches = after.watches
    if (request.op !== 'exists' && request.op !== 'getData') return
    if (err === ErrorCode.NoNode && request.op === 'exists') this.absent.add(request.path)
    if (err === ErrorCode.Ok) this.absent.delete(request.path)
  }

  /** Applies the next commit to the watches. @returns false if there is none */
  private step(): boolean {
    const commit = this.order.commits.at(this.next)
    if (commit === undefined) return false
    this.next++
    for (const change of commit.changes) {
      const { watches, notifications } = fire(this.watches, change, watchesEffect)
      this.watches = watches
      for (const { event } of notifications)
        this.due.push({ event, zxid: commit.zxid, isUnordered: commit.endsSession })
    }
    return true
  }
}

function textOf({ type, path }: WatcherEvent): string {
  return `${nameOf(EventType, type)} ${path}`
}
