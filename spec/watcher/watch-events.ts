/**
 * This file contains the events, guards and actions that `watch-tables-machine.ts` and its counterpart for Apache 3.8 share.
 * Both machines describe one connection's watches on one path, with a parallel state for each watch table. `effectIn`
 * evaluates their transitions without xstate. To "tell" is to send a notification.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path.
 */
import { AddWatchMode, ErrorCode, EventType, WatcherType, type Zxid } from '../vocabulary/index.js'
import { type Mode, type Modes, noModes, type TableName } from './watch-tables.js'

export type WatcherEvents =
  /** A read that asked for a watch has completed. Its result `err` is an {@link ErrorCode}. */
  | { readonly type: 'EXISTS' | 'GET_DATA' | 'GET_CHILDREN'; readonly err: number }
  | { readonly type: 'ADD_WATCH'; readonly mode: number }
  /** A znode has changed, at the watched path itself or below it. `isReadable` is false if the client may not READ that znode. */
  | { readonly type: Changed; readonly at: 'here' | 'below'; readonly isReadable?: boolean }
  | { readonly type: 'REMOVE_WATCHES'; readonly kind: number }
  /**
   * An entry of `setWatches`, by which a reconnected client restores a watch. `relativeZxid` is the last zxid that the
   * client has seen, and `node` holds the zxids of the watched znode, or is undefined if it doesn't exist.
   */
  | {
      readonly type: 'SET_DATA' | 'SET_EXIST' | 'SET_CHILD'
      readonly relativeZxid: Zxid
      readonly node: { readonly mzxid: Zxid; readonly pzxid: Zxid } | undefined
      readonly isReadable?: boolean
    }
  | { readonly type: 'SET_PERSISTENT' | 'SET_RECURSIVE' | 'CONNECTION_LOST' }

export type Changed = 'CREATED' | 'DATA_CHANGED' | 'DELETED' | 'CHILDREN_CHANGED'

/**
 * Makes a guard for the events that have a field named `Field`. The cast is safe because the watch tables' transitions use
 * the guard only for those events.
 */
const when =
  <Field extends string>(
    holds: (event: Extract<WatcherEvents, Readonly<Record<Field, unknown>>>) => boolean,
  ) =>
  ({ event }: { readonly event: WatcherEvents }): boolean =>
    holds(event as Parameters<typeof holds>[0])

/** Makes a guard that holds if a `removeWatches` request specifies the given watcher type, or the type `any`. */
const names = (type: number) => when<'kind'>(({ kind }) => kind === type || kind === WatcherType.any)

export const guards = {
  succeeds: when<'err'>(({ err }) => err === ErrorCode.Ok),
  succeedsOrNoNode: when<'err'>(({ err }) => err === ErrorCode.Ok || err === ErrorCode.NoNode),
  isPersistent: when<'mode'>(({ mode }) => mode === AddWatchMode.persistent),
  isRecursive: when<'mode'>(({ mode }) => mode === AddWatchMode.persistentRecursive),
  isHere: when<'at'>(({ at }) => at === 'here'),
  namesData: names(WatcherType.data),
  namesChild: names(WatcherType.children),
  namesPersistent: names(WatcherType.persistent),
  namesRecursive: names(WatcherType.persistentRecursive),
  isGone: when<'node'>(({ node }) => node === undefined),
  isThere: when<'node'>(({ node }) => node !== undefined),
  dataChangedSince: when<'node'>(({ node, relativeZxid }) => node !== undefined && node.mzxid > relativeZxid),
  childrenChangedSince: when<'node'>(
    ({ node, relativeZxid }) => node !== undefined && node.pzxid > relativeZxid,
  ),
}

/** Maps the name of each action to the type of notification that it sends. */
export const notifications = {
  tellCreated: EventType.NodeCreated,
  tellDataChanged: EventType.NodeDataChanged,
  tellDeleted: EventType.NodeDeleted,
  tellChildrenChanged: EventType.NodeChildrenChanged,
}

/** Maps each kind of change to the type of notification that reports it. */
export const eventTypes = {
  created: EventType.NodeCreated,
  deleted: EventType.NodeDeleted,
  dataChanged: EventType.NodeDataChanged,
  childrenChanged: EventType.NodeChildrenChanged,
}

export interface Transition {
  readonly guard?: keyof typeof guards
  readonly target?: string
  readonly actions?: keyof typeof notifications
  readonly description?: string
  readonly meta: { readonly rule: string; readonly way?: 'normal' }
}
export type On = Readonly<Partial<Record<WatcherEvents['type'], Transition | readonly Transition[]>>>
/**
 * The transitions of one watch table. The table's state is the mode of its watch, or `none` if it holds no watch. The
 * transitions in `on` apply in every state.
 */
export interface Table {
  readonly on: On
  readonly states: Readonly<
    Partial<Record<Mode | 'none', { readonly description?: string; readonly on?: On }>>
  >
}

/** Returns the name of the notification that an action sends, such as `NodeCreated` for `tellCreated`. */
export const eventName = (action: keyof typeof notifications): string => action.replace('tell', 'Node')

/** The effect of an event on a connection's watches on a path. */
export interface Effect {
  /** The watch's mode in each table after the event. */
  readonly modes: Modes
  /** The notifications to send. Each is sent once, even if several tables fire (WATCHER-35). */
  readonly tells: readonly EventType[]
  /** The ids of the rules that determined this effect. The list is empty if no table has a transition for the event. */
  readonly rules: readonly string[]
}

export type EffectOf = (modes: Modes, event: WatcherEvents) => Effect

/** Builds a function that applies one event to the given tables. Each table takes its first transition whose guard holds. */
export const effectIn =
  (tables: Readonly<Partial<Record<TableName, Table>>>): EffectOf =>
  (modes, event) => {
    if (event.type === 'CONNECTION_LOST') return { modes: noModes, tells: [], rules: ['WATCHER-70'] }
    const after = { ...modes }
    const tells = new Set<EventType>()
    const decided: Transition[] = []
    const declined: Transition[] = []
    for (const [name, { on, states }] of Object.entries(tables) as [TableName, Table][]) {
      // As in xstate, the current state's transitions take precedence over those of the table. If a transition's `target`
      // begins with a dot, it refers to a state inside the table.
      const options = [states[modes[name] ?? 'none']?.on?.[event.type] ?? on[event.type] ?? []].flat()
      const taken = options.find(({ guard }) => guard === undefined || guards[guard]({ event }))
      if (taken?.target !== undefined) after[name] = taken.target.replace('.', '') as Mode | 'none'
      if (taken?.actions !== undefined) tells.add(notifications[taken.actions])
      // If no guard holds, the last transition's rule explains why nothing happens.
      if (taken === undefined) declined.push(...options.slice(-1))
      else decided.push(taken)
    }
    return { modes: after, tells: [...tells], rules: [...decided, ...declined].map(({ meta }) => meta.rule) }
  }

/** The `tell…` actions do nothing themselves. `effectIn` looks up their names in `notifications` to find out what to send. */
const tell = (): void => {}

export const actions = {
  tellCreated: tell,
  tellDataChanged: tell,
  tellDeleted: tell,
  tellChildrenChanged: tell,
}

/** The diagrams' label for a `setWatches` that fires at once instead of setting the watch (WATCHER-61 to WATCHER-63). */
export const missedChange = 'setWatches reports a missed change at once'

/** WATCHER-70: watches belong to the connection, not to the session. */
export const connectionLost = {
  CONNECTION_LOST: {
    target: 'ended',
    description: 'the connection ends; the client sets them again on its next one',
    meta: { rule: 'WATCHER-70', way: 'error' },
  },
} as const
