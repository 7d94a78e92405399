/**
 * A reference model of a client's watches, for the test oracle: the events that each may fire, and must fire (CLIENT-45,
 * CLIENT-46).
 *
 * `reaching` lists the changes of the tree that fire each kind of watch. A conversation is the traffic of one connection.
 */
import { toServer } from '../../../../spec/client/chroot-model.js'
import { ErrorCode, type Request } from '../../../../spec/vocabulary/index.js'
import { reaching, type WatchKind } from '../../../../spec/watcher/watch-life-machine.js'
import { isForCall } from './call-meaning.js'
import { type Change, type ChangeKind, reportedBy } from './changes.js'
import {
  type Conversation,
  endsSession,
  type ClientHistory,
  isWelcomed,
  type AnsweredRequest,
} from './history.js'

/** A watch event that the client has delivered. `path` includes the chroot. */
export interface Event {
  readonly kind: ChangeKind
  readonly path: string
  /** The path as delivered, without the chroot. */
  readonly shownPath: string
  /** `at` is monotonic time, to compare with frames. `date` is wall-clock time, to compare with changes of the tree. */
  readonly at: number
  readonly date: number
}

export interface Watch {
  /** The id of the call that has set it. */
  readonly id: number
  readonly kind: WatchKind
  /** Includes the chroot. */
  readonly path: string
  /** The exchanges that can have set it. */
  readonly replies: readonly AnsweredRequest[]
  /** The changes that it covers, from its registration until its removal. */
  readonly changes: readonly Change[]
  /** Whether the client has left the connection on which it set the watch, for a newer one. */
  readonly isLeft: boolean
  /** Whether it has not ended with its session or its client, or by `removeWatches`. */
  readonly isAlive: boolean
}

export const isOneTime = (kind: WatchKind): boolean => kind !== 'persistent' && kind !== 'recursive'

/** The kind of watch that a request sets, given its reply's error code (WATCHER-21 to WATCHER-25). */
export function kindSetBy(request: Request, err: number): WatchKind | undefined {
  if (request.op === 'addWatch' && err === ErrorCode.Ok)
    return request.mode === 0 ? 'persistent' : 'recursive'
  if (!('watch' in request) || !request.watch) return undefined
  if (err === ErrorCode.Ok) return request.op.startsWith('getChildren') ? 'child' : 'data'
  return request.op === 'exists' && err === ErrorCode.NoNode ? 'exist' : undefined
}

/** WATCHER-61 to WATCHER-63: after a reconnection the tree is compared, so a znode that was created again looks changed. */
function seenAs(watch: WatchKind, change: ChangeKind): ChangeKind | undefined {
  if (reaching[watch].includes(change)) return change
  if (change !== 'created') return undefined
  return watch === 'data' ? 'dataChanged' : 'childrenChanged'
}

export class Watches {
  readonly all: readonly Watch[]
  readonly events: readonly Event[]
  private readonly eventsByPath: ReadonlyMap<string, readonly Event[]>
  /** The last connection whose handshake was accepted. */
  private readonly last: Conversation | undefined

  constructor(private readonly history: ClientHistory) {
    const { told, chroot } = history.recording
    this.events = told.flatMap((each) => {
      const kind = each.type === 'event' ? reportedBy.get(each.event) : undefined
      if (each.type !== 'event' || kind === undefined) return []
      return [{ kind, path: toServer(chroot, each.path), shownPath: each.path, at: each.at, date: each.date }]
    })
    this.eventsByPath = Map.groupBy(this.events, ({ path }) => path)
    this.last = history.conversations.findLast(isWelcomed)
    this.all = this.findWatches()
  }

  /** Whether a one-time watch can cause an event. */
  allows({ kind, changes, replies }: Watch, event: Event): boolean {
    return replies.some(({ request, reply, conversation }) => {
      if (reply.at > event.at) return false
      const later = changes.filter(({ zxid, date }) => zxid > reply.zxid && date <= event.date)
      const hasReconnected = this.history.conversations.some(
        ({ at }) => at > conversation.at && at < event.at,
      )
      // The server's own watch reports the first change. A client that compares values can report any.
      if (!hasReconnected && 'watch' in request && request.watch)
        return later.find((change) => reaching[kind].includes(change.kind))?.kind === event.kind
      return later.some((change) => seenAs(kind, change.kind) === event.kind)
    })
  }

  /** One event can serve several watches: libraries notify a watcher once, however often it was set. */
  hasFired(watch: Watch): boolean {
    return isOneTime(watch.kind) && this.eventsAt(watch.path).some((event) => this.allows(watch, event))
  }

  /** The changes that a watch must report. */
  due({ kind, replies, changes, isLeft }: Watch): readonly Change[] {
    let since = replies.at(-1)!.reply.zxid
    if (!isOneTime(kind) && isLeft) {
      // WATCHER-64: the changes before the watch was set again are lost.
      const first = this.last!.exchanges.find(({ request, reply }) => reply && isForCall(request))
      if (first === undefined) return []
      since = first.reply!.zxid
    }
    const later = changes.filter((change) => change.zxid > since)
    // WATCHER-62: a znode that came and went leaves no trace.
    if (
      kind === 'exist' &&
      later.findLast((change) => /^(created|deleted)$/.test(change.kind))?.kind === 'deleted'
    )
      return []
    const reached = later.filter((change) => reaching[kind].includes(change.kind))
    return isOneTime(kind) ? reached.slice(0, 1) : reached
  }

  /** The first change that a watch must report, and hasn't. */
  unreported(watch: Watch): Change | undefined {
    if (!watch.isAlive || this.hasFired(watch)) return undefined
    const due = this.due(watch)
    if (isOneTime(watch.kind)) return due[0]
    // A persistent watch needs an event for each change. Equal changes look alike, so compare their numbers from each one on.
    const count = (all: readonly (Change | Event)[], like: Change): number =>
      all.filter(({ kind, path, date }) => kind === like.kind && path === like.path && date >= like.date)
        .length
    return due.find((change) => count(this.eventsAt(change.path), change) < count(due, change))
  }

  eventsAt(path: string): readonly Event[] {
    return this.eventsByPath.get(path) ?? []
  }

  private findWatches(): readonly Watch[] {
    const { calls, conversations, closedAt, recording } = this.history
    const set = calls.flatMap(({ id, needed, replies }) => {
      const kind = replies[0] && kindSetBy(needed, replies[0].reply.err)
      return kind && 'path' in needed ? [{ id, kind, path: needed.path, replies }] : []
    })
    if (set.length === 0) return []
    const all = recording.readChanges()
    const byPath = Map.groupBy(all, ({ path }) => path)
    const removals = calls.filter(({ call, replies }) => call.op === 'removeWatches' && replies.length > 0)
    // CLIENT-85: when the client ended the session by its own timeout, which no handshake shows; 0 if it never did.
    const givenUpAt = this.history.isTimedOutByFault ? this.history.timedOutAt : 0
    return set.map((watch) => {
      const { id, kind, path, replies } = watch
      const removal = removals.find(
        (each) => each.id > id && 'path' in each.needed && each.needed.path === path,
      )
      const until = removal?.replies.at(-1)!.reply.zxid
      const isBelow = (change: Change): boolean =>
        `${change.path}/`.startsWith(path === '/' ? path : `${path}/`)
      const changes = (kind === 'recursive' ? all.filter(isBelow) : (byPath.get(path) ?? [])).filter(
        ({ zxid }) => zxid > replies[0]!.reply.zxid && zxid <= (until ?? zxid),
      )
      const hasExpired =
        replies[0]!.reply.at < givenUpAt ||
        conversations.some((each) => each.at > replies[0]!.conversation.at && endsSession(each))
      const isAnswered = calls.find((each) => each.id === id)!.told !== undefined
      const isAlive = isAnswered && closedAt === Infinity && !hasExpired && removal === undefined
      return { ...watch, changes, isLeft: replies.at(-1)!.conversation !== this.last, isAlive }
    })
  }
}
