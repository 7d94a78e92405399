/**
 * This file contains the transitions of `watch-tables-38-machine.ts`, which describes one connection's watches on one path in
 * Apache 3.8. That release has a data table and a child table. Each table stores a single mode for a connection and path, so
 * a new watch replaces the old one (WATCHER-12). `SET_…` events are the entries of `setWatches`, and `tell…` actions are
 * notifications. `watch-tables-machine.ts` describes 3.9.
 *
 * The guards are in `watch-events.ts`. `isHere` holds if the change is at the watched path itself. `namesData` and
 * `namesChild` hold if `removeWatches` asks for that type of watch. When a transition's `target` begins with a dot, as in
 * `.standard`, xstate looks for that state inside the table that defines the transition.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path.
 */
import type { notifications } from './watch-events.js'
import { type Changed, effectIn, eventName, type On, type Transition, missedChange } from './watch-events.js'

export { notifications } from './watch-events.js'

/**
 * Builds a table's states, one for each watch mode. `changes` maps each change that fires the table's watches to the
 * notification that it causes and the rule that requires it.
 */
function buildModeStates(
  changes: Readonly<
    Partial<Record<Changed, readonly [notification: keyof typeof notifications, rule: string]>>
  >,
) {
  // Builds a state's event handlers: one transition for each change. `[]` is xstate's notation for no transition.
  const forEachChange = (
    makeTransition: (actions: keyof typeof notifications, rule: string) => Transition | [],
  ): On =>
    Object.fromEntries(Object.entries(changes).map(([type, change]) => [type, makeTransition(...change)]))
  return {
    none: {},
    // WATCHER-36: firing removes a standard watch.
    standard: {
      description: 'fires once',
      on: forEachChange((actions, rule) => ({
        guard: 'isHere',
        target: 'none',
        actions,
        description: eventName(actions),
        meta: { rule, way: 'normal' },
      })),
    },
    persistent: {
      description: 'fires each time',
      on: forEachChange((actions, rule) => ({
        guard: 'isHere',
        actions,
        description: eventName(actions),
        meta: { rule },
      })),
    },
    // A recursive watch sends no NodeChildrenChanged, because its client is already notified about the child itself.
    persistentRecursive: {
      description: 'fires each time, here and below',
      on: forEachChange((actions) =>
        actions === 'tellChildrenChanged'
          ? []
          : { actions, description: eventName(actions), meta: { rule: 'WATCHER-34' } },
      ),
    },
  }
}

/**
 * The transitions that set a persistent or recursive watch. The data table and the child table share them, because 3.8
 * stores such a watch in both.
 */
const setPersistent = {
  ADD_WATCH: [
    {
      guard: 'isPersistent',
      target: '.persistent',
      description: 'addWatch',
      meta: { rule: 'WATCHER-25', clause: 'a' },
    },
    {
      guard: 'isRecursive',
      target: '.persistentRecursive',
      description: 'recursive addWatch',
      meta: { rule: 'WATCHER-25', clause: 'a' },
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

/** The data table and the child table of Apache 3.8, each defined as an xstate state. */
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
        { guard: 'isGone', actions: 'tellDeleted', description: missedChange, meta: { rule: 'WATCHER-61' } },
        {
          guard: 'dataChangedSince',
          actions: 'tellDataChanged',
          description: missedChange,
          meta: { rule: 'WATCHER-61' },
        },
        {
          target: '.standard',
          description: 'setWatches, if nothing was missed',
          meta: { rule: 'WATCHER-61', way: 'normal' },
        },
      ],
      SET_EXIST: [
        { guard: 'isThere', actions: 'tellCreated', description: missedChange, meta: { rule: 'WATCHER-62' } },
        {
          target: '.standard',
          description: 'setWatches, if nothing was missed',
          meta: { rule: 'WATCHER-62', way: 'normal' },
        },
      ],
    },
    states: buildModeStates({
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
        { guard: 'isGone', actions: 'tellDeleted', description: missedChange, meta: { rule: 'WATCHER-63' } },
        {
          guard: 'childrenChangedSince',
          actions: 'tellChildrenChanged',
          description: missedChange,
          meta: { rule: 'WATCHER-63' },
        },
        {
          target: '.standard',
          description: 'setWatches, if nothing was missed',
          meta: { rule: 'WATCHER-63', way: 'normal' },
        },
      ],
    },
    states: buildModeStates({
      DELETED: ['tellDeleted', 'WATCHER-32'],
      CHILDREN_CHANGED: ['tellChildrenChanged', 'WATCHER-33'],
    }),
  },
} as const

/** Applies one event to a connection's watches on a path, with the two tables of Apache 3.8. */
export const effectOf = effectIn(tables)
