/**
 * One connection's watches on one path, as transitions of its mode in each table (WATCHER-10). The machine and the model both
 * come from here. The order is that of the prose: setting, firing, removing, reconnection, end.
 */
import { AddWatchMode, ErrorCode, EventType, WatcherType, type Zxid } from '../vocabulary/index.js'
import { type Mode, type Modes, noModes } from './watch-tables.js'

export type WatcherEvents =
  /** A read with its watch flag set has a result: an {@link ErrorCode}. */
  | { readonly type: 'EXISTS' | 'GET_DATA' | 'GET_CHILDREN'; readonly err: number }
  | { readonly type: 'ADD_WATCH'; readonly mode: number }
  /** A change, at the path itself or below it. */
  | { readonly type: Changed; readonly at: 'here' | 'below' }
  | { readonly type: 'REMOVE_WATCHES'; readonly kind: number }
  /** An entry of `setWatches`, with the current znode at the path. */
  | {
      readonly type: 'SET_DATA' | 'SET_EXIST' | 'SET_CHILD'
      readonly relativeZxid: Zxid
      readonly node: { readonly mzxid: Zxid; readonly pzxid: Zxid } | undefined
    }
  | { readonly type: 'SET_PERSISTENT' | 'SET_RECURSIVE' | 'CONNECTION_LOST' }

type Changed = 'CREATED' | 'DATA_CHANGED' | 'DELETED' | 'CHILDREN_CHANGED'

/** A guard for the events that have a field. */
const when =
  <Field extends string>(
    holds: (event: Extract<WatcherEvents, Readonly<Record<Field, unknown>>>) => boolean,
  ) =>
  ({ event }: { readonly event: WatcherEvents }): boolean =>
    holds(event as Parameters<typeof holds>[0])

export const guards = {
  succeeds: when<'err'>(({ err }) => err === ErrorCode.Ok),
  succeedsOrNoNode: when<'err'>(({ err }) => err === ErrorCode.Ok || err === ErrorCode.NoNode),
  isPersistent: when<'mode'>(({ mode }) => mode === AddWatchMode.persistent),
  isRecursive: when<'mode'>(({ mode }) => mode === AddWatchMode.persistentRecursive),
  isHere: when<'at'>(({ at }) => at === 'here'),
  namesData: when<'kind'>(({ kind }) => kind === WatcherType.data || kind === WatcherType.any),
  namesChild: when<'kind'>(({ kind }) => kind === WatcherType.children || kind === WatcherType.any),
  isGone: when<'node'>(({ node }) => node === undefined),
  isThere: when<'node'>(({ node }) => node !== undefined),
  dataChangedSince: when<'node'>(({ node, relativeZxid }) => node !== undefined && node.mzxid > relativeZxid),
  childrenChangedSince: when<'node'>(
    ({ node, relativeZxid }) => node !== undefined && node.pzxid > relativeZxid,
  ),
}

/** The notifications, by the actions that send them. */
export const notifications = {
  tellCreated: EventType.NodeCreated,
  tellDataChanged: EventType.NodeDataChanged,
  tellDeleted: EventType.NodeDeleted,
  tellChildrenChanged: EventType.NodeChildrenChanged,
}

interface Transition {
  readonly guard?: keyof typeof guards
  readonly target?: string
  readonly actions?: keyof typeof notifications
  readonly description?: string
  readonly meta: { readonly rule: string; readonly way?: 'normal' }
}
type On = Readonly<Partial<Record<WatcherEvents['type'], Transition | readonly Transition[]>>>
interface Table {
  readonly on: On
  readonly states: Readonly<Record<Mode | 'none', { readonly description?: string; readonly on?: On }>>
}

/** The event that an action sends: `NodeCreated` for `tellCreated`. */
const eventName = (action: keyof typeof notifications): string => action.replace('tell', 'Node')

/** The modes of a table, which differ in how its changes fire a watch: each change with its notification and rule. */
function modesWith(
  changes: Readonly<Partial<Record<Changed, readonly [keyof typeof notifications, string]>>>,
) {
  const on = (fires: (actions: keyof typeof notifications, rule: string) => Transition | []): On =>
    Object.fromEntries(Object.entries(changes).map(([type, change]) => [type, fires(...change)]))
  return {
    none: {},
    // WATCHER-36
    standard: {
      description: 'fires once',
      on: on((actions, rule) => ({
        guard: 'isHere',
        target: 'none',
        actions,
        description: eventName(actions),
        meta: { rule, way: 'normal' },
      })),
    },
    persistent: {
      description: 'fires each time',
      on: on((actions, rule) => ({
        guard: 'isHere',
        actions,
        description: eventName(actions),
        meta: { rule },
      })),
    },
    // Its client is notified of the child itself, not of its parent's changed children.
    persistentRecursive: {
      description: 'fires each time, here and below',
      on: on((actions) =>
        actions === 'tellChildrenChanged'
          ? []
          : { actions, description: eventName(actions), meta: { rule: 'WATCHER-34' } },
      ),
    },
  }
}

/** Persistent watches are set in both tables. */
const setPersistent = {
  ADD_WATCH: [
    { guard: 'isPersistent', target: '.persistent', description: 'addWatch', meta: { rule: 'WATCHER-25' } },
    {
      guard: 'isRecursive',
      target: '.persistentRecursive',
      description: 'recursive addWatch',
      meta: { rule: 'WATCHER-25' },
    },
  ],
  SET_PERSISTENT: {
    target: '.persistent',
    description: 'a reconnected client sets it again',
    meta: { rule: 'WATCHER-64' },
  },
  SET_RECURSIVE: {
    target: '.persistentRecursive',
    description: 'a reconnected client sets it again',
    meta: { rule: 'WATCHER-64' },
  },
} as const

/** Both tables, in xstate's notation. */
export const tables = {
  data: {
    description: 'the znode and its data; a new mode replaces the old one',
    initial: 'none',
    on: {
      EXISTS: {
        guard: 'succeedsOrNoNode',
        target: '.standard',
        description: 'exists, even with NoNode',
        meta: { rule: 'WATCHER-21', way: 'normal' },
      },
      GET_DATA: {
        guard: 'succeeds',
        target: '.standard',
        description: 'getData',
        meta: { rule: 'WATCHER-22', way: 'normal' },
      },
      ...setPersistent,
      REMOVE_WATCHES: {
        guard: 'namesData',
        target: '.none',
        description: 'removeWatches',
        meta: { rule: 'WATCHER-51' },
      },
      SET_DATA: [
        { guard: 'isGone', actions: 'tellDeleted', meta: { rule: 'WATCHER-61' } },
        { guard: 'dataChangedSince', actions: 'tellDataChanged', meta: { rule: 'WATCHER-61' } },
        {
          target: '.standard',
          description: 'setWatches, if nothing was missed',
          meta: { rule: 'WATCHER-61', way: 'normal' },
        },
      ],
      SET_EXIST: [
        { guard: 'isThere', actions: 'tellCreated', meta: { rule: 'WATCHER-62' } },
        {
          target: '.standard',
          description: 'setWatches, if nothing was missed',
          meta: { rule: 'WATCHER-62', way: 'normal' },
        },
      ],
    },
    states: modesWith({
      CREATED: ['tellCreated', 'WATCHER-30'],
      DATA_CHANGED: ['tellDataChanged', 'WATCHER-31'],
      DELETED: ['tellDeleted', 'WATCHER-32'],
    }),
  },
  child: {
    description: 'its list of children; an event in both tables is sent once',
    initial: 'none',
    on: {
      GET_CHILDREN: {
        guard: 'succeeds',
        target: '.standard',
        description: 'getChildren',
        meta: { rule: 'WATCHER-23', way: 'normal' },
      },
      ...setPersistent,
      REMOVE_WATCHES: {
        guard: 'namesChild',
        target: '.none',
        description: 'removeWatches',
        meta: { rule: 'WATCHER-51' },
      },
      SET_CHILD: [
        { guard: 'isGone', actions: 'tellDeleted', meta: { rule: 'WATCHER-63' } },
        { guard: 'childrenChangedSince', actions: 'tellChildrenChanged', meta: { rule: 'WATCHER-63' } },
        {
          target: '.standard',
          description: 'setWatches, if nothing was missed',
          meta: { rule: 'WATCHER-63', way: 'normal' },
        },
      ],
    },
    states: modesWith({
      DELETED: ['tellDeleted', 'WATCHER-32'],
      CHILDREN_CHANGED: ['tellChildrenChanged', 'WATCHER-33'],
    }),
  },
} as const

/** The effect of an event on a connection's watches on a path. */
export interface Effect {
  readonly modes: Modes
  /** Both tables together notify once of an event (WATCHER-35). */
  readonly tells: readonly EventType[]
  /** The rules that decided; none if the event means nothing here. */
  readonly rules: readonly string[]
}

export type EffectOf = (modes: Modes, event: WatcherEvents) => Effect

/** The effect of an event, by the transitions above: in each table, of the first whose guard holds. */
export const effectOf: EffectOf = (modes, event) => {
  if (event.type === 'CONNECTION_LOST') return { modes: noModes, tells: [], rules: ['WATCHER-70'] }
  const after = { ...modes }
  const tells = new Set<EventType>()
  const rules: string[] = []
  for (const table of ['data', 'child'] as const) {
    const { on, states }: Table = tables[table]
    const options = [states[modes[table]].on?.[event.type] ?? on[event.type] ?? []].flat()
    const taken = options.find(({ guard }) => guard === undefined || guards[guard]({ event }))
    if (taken?.target !== undefined) after[table] = taken.target.replace('.', '') as Mode | 'none'
    if (taken?.actions !== undefined) tells.add(notifications[taken.actions])
    // If no guard holds, the last transition has the rule for that.
    const decided = taken ?? options.at(-1)
    if (decided !== undefined) rules.push(decided.meta.rule)
  }
  return { modes: after, tells: [...tells], rules }
}
