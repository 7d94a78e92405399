/**
 * This machine describes one connection's watches on one path, in the data and child tables of Apache 3.8 (WATCHER-90). Each
 * table is a parallel state, defined in `watch-transitions.ts`. `watch-tables-machine.ts` describes the four tables of 3.9.
 */
import { setup } from 'xstate'
import { actions, connectionLost, guards, type WatcherEvents } from './watch-events.js'
import { tables } from './watch-transitions.js'

export type { WatcherEvents } from './watch-events.js'

export const watchTables38Machine = setup({
  types: { events: {} as WatcherEvents },
  guards,
  actions,
}).createMachine({
  id: 'watcher',
  description: "Apache 3.8's two tables: one connection's watches on one path",
  initial: 'watching',
  states: {
    watching: { type: 'parallel', on: connectionLost, states: tables },
    ended: { type: 'final' },
  },
})
