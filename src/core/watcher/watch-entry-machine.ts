/**
 * This machine describes one entry of a watch table, which is one connection's watch on one path.
 *
 * A server has four tables, so one connection can have four entries for a path. Entries of the data and child tables use the
 * state `standard`, and entries of the other two tables use `persistent` and `recursive`. `WatchTable` routes the events. It
 * never sends CHILDREN_CHANGED to the data table, and sends CHANGED to the child table only for a deletion.
 */
import { fromInput, setupMethods } from '../machine/methods-of.js'

/** The actions that `watchEntryMachine` calls. Each applies to the watch whose event is being handled. */
export interface WatchContext {
  /** `enter` adds the watch to its table, and `leave` removes it. */
  enter(): void
  leave(): void
  /** Notifies the watch's connection. */
  hit(): void
}

export type WatchEvent =
  | { type: 'SET_STANDARD' }
  | { type: 'SET_PERSISTENT' }
  | { type: 'SET_RECURSIVE' }
  /** The watched znode was created or deleted, or its data changed. */
  | { type: 'CHANGED' }
  /** The znode's set of children has changed. */
  | { type: 'CHILDREN_CHANGED' }
  /** A descendant of the watched znode was created or deleted, or its data changed. */
  | { type: 'CHANGED_BELOW' }
  /** The client removes the watch, or its connection has closed. */
  | { type: 'REMOVE' }

// The machine's input is a `WatchContext`. Each action calls that object's method of the same name.
export const watchEntryMachine = setupMethods<WatchContext, WatchEvent>().createMachine({
  id: 'watch',
  initial: 'absent',
  context: fromInput,
  states: {
    absent: {
      on: {
        SET_STANDARD: { target: 'standard', meta: { rule: 'WATCHER-20' } },
        SET_PERSISTENT: { target: 'persistent', meta: { rule: 'WATCHER-25' } },
        SET_RECURSIVE: { target: 'recursive', meta: { rule: 'WATCHER-25' } },
      },
    },
    standard: {
      entry: 'enter',
      exit: 'leave',
      on: {
        CHANGED: { target: 'absent', actions: 'hit', meta: { rule: 'WATCHER-36' } },
        CHILDREN_CHANGED: { target: 'absent', actions: 'hit', meta: { rule: 'WATCHER-36' } },
        REMOVE: { target: 'absent', meta: { rule: ['WATCHER-51', 'WATCHER-70'] } },
      },
    },
    persistent: {
      entry: 'enter',
      exit: 'leave',
      on: {
        CHANGED: { actions: 'hit', meta: { rule: 'WATCHER-34' } },
        CHILDREN_CHANGED: { actions: 'hit', meta: { rule: 'WATCHER-33' } },
        REMOVE: { target: 'absent', meta: { rule: ['WATCHER-51', 'WATCHER-70'] } },
      },
    },
    // A recursive watch ignores CHILDREN_CHANGED, because CHANGED_BELOW already reports that child (WATCHER-34).
    recursive: {
      entry: 'enter',
      exit: 'leave',
      on: {
        CHANGED: { actions: 'hit', meta: { rule: 'WATCHER-34' } },
        CHANGED_BELOW: { actions: 'hit', meta: { rule: 'WATCHER-34' } },
        REMOVE: { target: 'absent', meta: { rule: ['WATCHER-51', 'WATCHER-70'] } },
      },
    },
  },
})
