/**
 * One connection's watches on one path, in the server's four watch tables (Apache 3.9). Each table is a parallel state that
 * holds at most one watch, so a watch never replaces a watch of another table (WATCHER-12). `SET_…` events are the entries of
 * `setWatches` after a reconnection, and `tell…` actions are notifications. The events and guards are in `watch-events.ts`.
 *
 * Every table receives every event. The guard `isHere` holds if the change is at the watched path itself, and a `names…`
 * guard holds if `removeWatches` asks for that type of watch. When a transition's `target` begins with a dot, as in
 * `.standard`, xstate looks for that state inside the table that defines the transition.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path.
 */
import { setup } from 'xstate'
import {
  actions,
  connectionLost,
  effectIn,
  eventName,
  guards,
  type notifications,
  type WatcherEvents,
  missedChange,
} from './watch-events.js'

export type { WatcherEvents } from './watch-events.js'

type NotificationName = keyof typeof notifications

/** Builds a transition that fires the watch and then removes it (WATCHER-36). */
const firesOnce = <Action extends NotificationName>(notify: Action, rule: string) =>
  ({
    guard: 'isHere',
    target: 'none',
    actions: notify,
    description: eventName(notify),
    meta: { rule, way: 'normal' },
  }) as const

const firesHere = <Action extends NotificationName>(notify: Action, rule: string) =>
  ({ guard: 'isHere', actions: notify, description: eventName(notify), meta: { rule } }) as const

const firesHereAndBelow = <Action extends NotificationName>(notify: Action) =>
  ({ actions: notify, description: eventName(notify), meta: { rule: 'WATCHER-34' } }) as const

const setsAgain = (rule: string) =>
  ({
    target: '.standard',
    description: 'setWatches, if nothing was missed',
    meta: { rule, way: 'normal' },
  }) as const

const removes = <Guard extends keyof typeof guards>(guard: Guard, type: string) =>
  ({
    guard,
    target: '.none',
    description: `removeWatches, type ${type} or any`,
    meta: { rule: 'WATCHER-51' },
  }) as const

/** The definition of the states of each watch table (WATCHER-10). */
const watchTables = {
  data: {
    description: 'the znode and its data',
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
      REMOVE_WATCHES: removes('namesData', 'data'),
      SET_DATA: [
        { guard: 'isGone', actions: 'tellDeleted', description: missedChange, meta: { rule: 'WATCHER-61' } },
        {
          guard: 'dataChangedSince',
          actions: 'tellDataChanged',
          description: missedChange,
          meta: { rule: 'WATCHER-61' },
        },
        setsAgain('WATCHER-61'),
      ],
      SET_EXIST: [
        { guard: 'isThere', actions: 'tellCreated', description: missedChange, meta: { rule: 'WATCHER-62' } },
        setsAgain('WATCHER-62'),
      ],
    },
    states: {
      none: {},
      standard: {
        description: 'fires once',
        on: {
          CREATED: firesOnce('tellCreated', 'WATCHER-30'),
          DATA_CHANGED: firesOnce('tellDataChanged', 'WATCHER-31'),
          DELETED: firesOnce('tellDeleted', 'WATCHER-32'),
        },
      },
    },
  },
  child: {
    description: 'its list of children',
    initial: 'none',
    on: {
      GET_CHILDREN: {
        guard: 'succeeds',
        target: '.standard',
        description: 'getChildren',
        meta: { rule: 'WATCHER-23', way: 'normal' },
      },
      REMOVE_WATCHES: removes('namesChild', 'children'),
      SET_CHILD: [
        { guard: 'isGone', actions: 'tellDeleted', description: missedChange, meta: { rule: 'WATCHER-63' } },
        {
          guard: 'childrenChangedSince',
          actions: 'tellChildrenChanged',
          description: missedChange,
          meta: { rule: 'WATCHER-63' },
        },
        setsAgain('WATCHER-63'),
      ],
    },
    states: {
      none: {},
      standard: {
        description: 'fires once',
        on: {
          DELETED: firesOnce('tellDeleted', 'WATCHER-32'),
          CHILDREN_CHANGED: firesOnce('tellChildrenChanged', 'WATCHER-33'),
        },
      },
    },
  },
  persistent: {
    description: 'the znode, its data and its list of children',
    initial: 'none',
    on: {
      ADD_WATCH: {
        guard: 'isPersistent',
        target: '.persistent',
        description: 'addWatch',
        meta: { rule: 'WATCHER-25', clause: 'a' },
      },
      REMOVE_WATCHES: removes('namesPersistent', 'persistent'),
      SET_PERSISTENT: {
        target: '.persistent',
        description: 'a reconnected client sets it again',
        meta: { rule: 'WATCHER-64' },
      },
    },
    states: {
      none: {},
      persistent: {
        description: 'fires each time',
        on: {
          CREATED: firesHere('tellCreated', 'WATCHER-30'),
          DATA_CHANGED: firesHere('tellDataChanged', 'WATCHER-31'),
          DELETED: firesHere('tellDeleted', 'WATCHER-32'),
          CHILDREN_CHANGED: firesHere('tellChildrenChanged', 'WATCHER-33'),
        },
      },
    },
  },
  recursive: {
    description: 'the znode and all below it',
    initial: 'none',
    on: {
      ADD_WATCH: {
        guard: 'isRecursive',
        target: '.persistentRecursive',
        description: 'recursive addWatch',
        meta: { rule: 'WATCHER-25', clause: 'a' },
      },
      REMOVE_WATCHES: removes('namesRecursive', 'recursive'),
      SET_RECURSIVE: {
        target: '.persistentRecursive',
        description: 'a reconnected client sets it again',
        meta: { rule: 'WATCHER-64' },
      },
    },
    states: {
      none: {},
      // A recursive watch ignores CHILDREN_CHANGED, because its client is already notified about the child itself.
      persistentRecursive: {
        description: 'fires each time, here and below',
        on: {
          CREATED: firesHereAndBelow('tellCreated'),
          DATA_CHANGED: firesHereAndBelow('tellDataChanged'),
          DELETED: firesHereAndBelow('tellDeleted'),
        },
      },
    },
  },
} as const

export const watchTablesMachine = setup({
  types: { events: {} as WatcherEvents },
  guards,
  actions,
}).createMachine({
  id: 'watches',
  description: "The server's four tables: one connection's watches on one path",
  initial: 'watching',
  states: {
    watching: {
      type: 'parallel',
      description:
        'no watch replaces another; an event that fires several is sent once, if the client may READ the znode',
      on: connectionLost,
      states: watchTables,
    },
    ended: { type: 'final' },
  },
})

/**
 * Applies one event to a connection's watches on a path, as `watchTablesMachine` does, but as a plain function without
 * xstate.
 */
export const watchesEffect = effectIn(watchTables)
