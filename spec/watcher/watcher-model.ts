/**
 * This file models all watches of a server, with pure functions for requests and for changes of znodes. Each function returns
 * the new tables, the notifications in order, the error, and the id of the rule that decided the result. Tables are
 * immutable, and an update that changes nothing returns the same object.
 *
 * The parameter `effect` is the function that applies an event to one connection's watches on one path. It takes their
 * `modes` (the watch in each table) and the event. It returns the new modes, and in `tells` the types of the notifications to
 * send. `effectFor` returns this function for a given release, and that function also runs the machine `watchLife`. The
 * default, `effectOf`, uses only the tables of Apache 3.8, because programs and traces that don't specify a release expect
 * that.
 *
 * Apache 3.8 stores a persistent or recursive watch in two "halves", a data watch and a child watch, which a client can
 * remove separately. `splitModes`, `removeHalf` and `resetHalves` imitate that on the tables of 3.9.
 */
import {
  AddWatchMode,
  ErrorCode,
  type EventType,
  type Id,
  KeeperState,
  type OperationWith,
  Perms,
  type Request,
  type WatcherEvent,
  WatcherType,
  type WatchesToSet,
  type Zxid,
} from '../vocabulary/index.js'
import { permits } from '../acl/acl-model.js'
import type { Change, Settings, ZnodeChange } from '../tree/tree-types.js'
import {
  modesOf,
  tableIn,
  tableNames,
  watchersOf,
  withAncestors,
  withModes,
  type ConnectionId,
  type Watches,
} from './watch-tables.js'
import type { EffectOf, WatcherEvents } from './watch-events.js'
import { removeHalf, resetHalves, splitModes } from './watch-halves.js'
import { standardLife, WatchLives } from './watch-lives.js'
import { effectOf } from './watch-transitions.js'
import { watchesEffect } from './watch-tables-machine.js'

export { modeIn, noWatches } from './watch-tables.js'
export type { ConnectionId, Watches, WatchTable } from './watch-tables.js'

/** A notification, together with the connection that receives it. */
export interface Fired {
  readonly connection: ConnectionId
  readonly event: WatcherEvent
}

/** The result of applying a request or a znode's change to a server's watches. */
export interface Watched {
  readonly watches: Watches
  /** The resulting notifications, in the order in which they are sent. */
  readonly notifications: readonly Fired[]
  /** An {@link ErrorCode}. */
  readonly err: number
  /** The id of the spec's rule that determined this result. */
  readonly rule: string
  /** Whether a notification was withheld because the client lacks READ. It is missing if no {@link MayRead} was passed. */
  readonly hasWithheld?: boolean
}

/** Whether a connection may READ the znode that a notification would name (WATCHER-39, WATCHER-67). */
export type MayRead = (connection: ConnectionId, path: string) => boolean

/**
 * Looks up the zxids of a znode, which `setWatches` compares with the client's last zxid. Returns undefined if the znode
 * doesn't exist.
 */
export type ZxidsOf = (path: string) => { readonly mzxid: Zxid; readonly pzxid: Zxid } | undefined

/** A read that can set a watch. */
export type WatchingRead = Extract<Request, { watch: boolean }>

/**
 * `keepsWatchesByMode` selects the four tables of 3.9. The other two settings make such a server compatible with clients of
 * 3.8. With `findsAnyWatch`, a request succeeds wherever it would in 3.8. With `removesHalves`, it also removes what 3.8
 * would remove (see `watch-halves.ts`).
 */
export type WatchSettings = Pick<Settings, 'keepsWatchesByMode' | 'findsAnyWatch' | 'removesHalves'>

/** The watcher types that Apache 3.8 knows. */
const typesOf38: readonly number[] = [WatcherType.children, WatcherType.data, WatcherType.any]

const inFourTables = new WatchLives(standardLife, watchesEffect)
const inTwoTables = new WatchLives(standardLife, effectOf)

/** Returns the function that applies an event to a connection's watches, for Apache 3.9 or 3.8 as the settings select. */
export const effectFor = ({ keepsWatchesByMode }: WatchSettings = {}): EffectOf =>
  (keepsWatchesByMode === true ? inFourTables : inTwoTables).effect

/** Applies an event to one connection's watches on one path. */
function applyEvent(
  watches: Watches,
  connection: ConnectionId,
  path: string,
  event: WatcherEvents,
  effect: EffectOf,
): Watched {
  const { modes, tells, rules } = effect(modesOf(watches, path, connection), event)
  return {
    watches: resetHalves(
      withModes(watches, path, connection, modes),
      path,
      connection,
      persistentTableSetBy(event),
    ),
    notifications: tells.map((type) => ({ connection, event: eventOf(type, path) })),
    err: ErrorCode.Ok,
    rule: rules[0] ?? 'WATCHER-20',
  }
}

function persistentTableSetBy(event: WatcherEvents): 'persistent' | 'recursive' | undefined {
  if (event.type === 'ADD_WATCH') return event.mode === AddWatchMode.persistent ? 'persistent' : 'recursive'
  if (event.type === 'SET_PERSISTENT') return 'persistent'
  return event.type === 'SET_RECURSIVE' ? 'recursive' : undefined
}

const reads = {
  exists: 'EXISTS',
  getData: 'GET_DATA',
  getChildren: 'GET_CHILDREN',
  getChildren2: 'GET_CHILDREN',
} as const

/** Sets the watch that a read has asked for, if the read's result `err` allows that (WATCHER-20). */
export const register = (
  watches: Watches,
  connection: ConnectionId,
  { op, path, watch }: WatchingRead,
  err: number,
  effect = effectOf,
): Watched =>
  watch
    ? applyEvent(watches, connection, path, { type: reads[op], err }, effect)
    : unchanged(watches, 'WATCHER-20')

/** Handles `addWatch`, which sets its watch whether or not the znode exists (WATCHER-25, WATCHER-26). */
export const addWatch = (
  watches: Watches,
  connection: ConnectionId,
  path: string,
  mode: number,
  effect = effectOf,
): Watched =>
  isOneOf(AddWatchMode, mode)
    ? applyEvent(watches, connection, path, { type: 'ADD_WATCH', mode }, effect)
    : refused(watches, ErrorCode.MarshallingError, 'WATCHER-26')

const changes = {
  created: 'CREATED',
  dataChanged: 'DATA_CHANGED',
  deleted: 'DELETED',
  childrenChanged: 'CHILDREN_CHANGED',
} as const

/**
 * Returns the notifications that a change causes, and the tables without the one-time watches that it has fired (WATCHER-34
 * to WATCHER-37). Such a watch is removed even if its client lacks the permission to be notified (WATCHER-39).
 */
export function fire(
  watches: Watches,
  { type, path }: Change,
  effect = effectOf,
  mayRead?: MayRead,
): Watched {
  let hasWithheld = false
  let next = watches
  let rule: string | undefined
  // WATCHER-35: a connection is notified once, however many of its watches the event reaches.
  const notified = new Map<string, Fired>()
  for (const at of withAncestors(path)) {
    const event = { type: changes[type], at: at === path ? 'here' : 'below' } as const
    for (const connection of watchersOf(watches, at)) {
      // A persistent or recursive watch is `skipped`, and stays as it is, if the client has removed the half (data or child)
      // that this kind of change would fire.
      const { reached, skipped } = splitModes(next, at, connection, { type })
      const withRead = effect(reached, event)
      const { modes, tells } =
        mayRead?.(connection, path) === false ? effect(reached, { ...event, isReadable: false }) : withRead
      next = withModes(next, at, connection, { ...modes, ...skipped })
      for (const each of tells)
        notified.set(`${connection} ${each}`, { connection, event: eventOf(each, path) })
      if (withRead.tells.length > 0) rule ??= withRead.rules[0]
      hasWithheld ||= tells.length < withRead.tells.length
    }
  }
  const notifications = [...notified.values()].sort((a, b) => a.connection - b.connection)
  return {
    watches: next,
    notifications,
    err: ErrorCode.Ok,
    rule: rule ?? 'WATCHER-34',
    ...(mayRead && { hasWithheld }),
  }
}

/** Whether a client may be notified of a change: it may read the znode (WATCHER-39). */
export function mayHear({ acl }: ZnodeChange, identities: readonly Id[], settings: Settings): boolean {
  return settings.tellsUnreadable === true || permits(acl, Perms.READ, identities, settings)
}

/** `checkWatches`: whether the connection has a watch of the type on the path (WATCHER-52). */
export function checkWatches(
  watches: Watches,
  connection: ConnectionId,
  path: string,
  type: number,
  settings: WatchSettings = {},
  effect = effectFor(settings),
): Watched {
  const seesOthers = settings.keepsWatchesByMode !== true || settings.findsAnyWatch === true // WATCHER-91, WATCHER-53
  // In 3.8, another connection's watch on the path is enough for success.
  const others = seesOthers && typesOf38.includes(type) ? watchersOf(watches, path) : []
  const checks = [connection, ...others].map((each) => checkOwn(watches, each, path, type, settings, effect))
  return checks.find(({ err }) => err === ErrorCode.Ok) ?? checks[0]!
}

/**
 * Checks only the connection's own watches, by returning the error code that `removeWatches` would return. It removes
 * nothing.
 */
function checkOwn(
  watches: Watches,
  connection: ConnectionId,
  path: string,
  type: number,
  settings: WatchSettings = {},
  effect = effectFor(settings),
): Watched {
  const { err, rule } = removeWatches(watches, connection, path, type, effect, settings)
  return { watches, notifications: [], err, rule: checkingRules[rule] ?? rule }
}

/** For each rule of `removeWatches`, the matching rule of `checkWatches`. */
const checkingRules: Readonly<Record<string, string>> = {
  'WATCHER-51': 'WATCHER-52',
  'WATCHER-54': 'WATCHER-53',
}

/** `removeWatches`: removes the connection's watches of the type on the path (WATCHER-50, WATCHER-51). */
export function removeWatches(
  watches: Watches,
  connection: ConnectionId,
  path: string,
  type: number,
  effect = effectOf,
  { keepsWatchesByMode, findsAnyWatch, removesHalves }: WatchSettings = {},
): Watched {
  if (!isOneOf(keepsWatchesByMode === true ? WatcherType : typesOf38, type))
    return refused(watches, ErrorCode.MarshallingError, 'WATCHER-50')
  const after = applyEvent(watches, connection, path, { type: 'REMOVE_WATCHES', kind: type }, effect)
  const hasRemoved = after.watches !== watches
  if (hasRemoved) return after
  // No watch of that type was found. For a client of 3.8, the data half or child half of a persistent or recursive watch
  // matches too.
  const halved =
    findsAnyWatch === true && typesOf38.includes(type)
      ? removeHalf(watches, path, connection, type === WatcherType.data ? 'data' : 'child')
      : watches
  if (halved === watches) return refused(watches, ErrorCode.NoWatcher, 'WATCHER-51')
  // A persistent or recursive watch has the requested half, so the request succeeds. Without `removesHalves`, however, the
  // watch stays intact.
  return removesHalves === true
    ? { ...after, watches: halved, rule: 'WATCHER-54' }
    : unchanged(watches, 'WATCHER-53')
}

/**
 * Handles `setWatches` and `setWatches2`, which restore a reconnected client's watches, or notify it of the changes that it
 * has missed (WATCHER-60 to WATCHER-66). No other client is notified (WATCHER-65). The lists are processed in the order data,
 * exist, child, persistent, recursive.
 */
export function setWatches(
  watches: Watches,
  connection: ConnectionId,
  asked: WatchesToSet & {
    readonly persistentWatches?: readonly string[]
    readonly persistentRecursiveWatches?: readonly string[]
  },
  zxidsOf: ZxidsOf,
  effect = effectOf,
  mayRead?: MayRead,
): Watched {
  const { relativeZxid } = asked
  const lists = [
    ['SET_DATA', asked.dataWatches],
    ['SET_EXIST', asked.existWatches],
    ['SET_CHILD', asked.childWatches],
    ['SET_PERSISTENT', asked.persistentWatches ?? []],
    ['SET_RECURSIVE', asked.persistentRecursiveWatches ?? []],
  ] as const
  let next = watches
  let hasWithheld = false
  const notifications: Fired[] = []
  for (const [type, paths] of lists) {
    for (const path of paths) {
      const event = { type, relativeZxid, node: zxidsOf(path) }
      const unreadable = { ...event, isReadable: false }
      const withRead = applyEvent(next, connection, path, event, effect)
      const after =
        mayRead?.(connection, path) === false
          ? applyEvent(next, connection, path, unreadable, effect)
          : withRead
      hasWithheld ||= after.notifications.length < withRead.notifications.length
      next = after.watches
      notifications.push(...after.notifications)
    }
  }
  return {
    watches: next,
    notifications,
    err: ErrorCode.Ok,
    rule: 'WATCHER-60',
    ...(mayRead && { hasWithheld }),
  }
}

/** A connection's watches end with it (WATCHER-70). */
export function forget(watches: Watches, connection: ConnectionId, effect = effectOf): Watches {
  let next = watches
  for (const path of new Set(tableNames.flatMap((name) => [...tableIn(watches, name).keys()])))
    next = applyEvent(next, connection, path, { type: 'CONNECTION_LOST' }, effect).watches
  return next
}

/**
 * Applies any request to the watches, given the request's result `err`. A request that doesn't involve watches leaves them
 * unchanged.
 */
export function watch(
  watches: Watches,
  connection: ConnectionId,
  request: Request,
  err: number,
  zxidsOf: ZxidsOf,
  effect = effectOf,
  settings: WatchSettings = {},
  mayRead?: MayRead,
): Watched {
  switch (request.op) {
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
      return register(watches, connection, request, err, effect)
    case 'addWatch':
      return addWatch(watches, connection, request.path, request.mode, effect)
    case 'setWatches':
    case 'setWatches2':
      return setWatches(watches, connection, request, zxidsOf, effect, mayRead)
    case 'checkWatches':
      return checkWatches(watches, connection, request.path, request.type, settings)
    case 'removeWatches':
      return removeWatches(watches, connection, request.path, request.type, effect, settings)
    default:
      request satisfies { op: Exclude<Request['op'], WatchingRead['op'] | OperationWith<{ on: 'watches' }>> }
      return unchanged(watches, 'WATCHER-24')
  }
}

/** The number of a connection's watches in all tables. */
export function countOf(watches: Watches, connection: ConnectionId): number {
  let count = 0
  for (const name of tableNames) {
    for (const watchers of tableIn(watches, name).values()) if (watchers.has(connection)) count++
  }
  return count
}

const isOneOf = (codes: Readonly<Record<string, number>> | readonly number[], code: number): boolean =>
  Object.values(codes).includes(code)

const eventOf = (type: EventType, path: string): WatcherEvent => ({
  type,
  state: KeeperState.SyncConnected,
  path,
})

const unchanged = (watches: Watches, rule: string): Watched => refused(watches, ErrorCode.Ok, rule)

const refused = (watches: Watches, err: number, rule: string): Watched => ({
  watches,
  notifications: [],
  err,
  rule,
})
