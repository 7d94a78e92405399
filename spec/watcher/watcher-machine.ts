/**
 * The transitions of `watch-transitions.ts` as a machine: one connection's watches on one path. The actions are its
 * notifications; if both tables notify of the same event, it is one notification (WATCHER-35).
 */
import { setup } from 'xstate'
import { guards, tables, type WatcherEvents } from './watch-transitions.js'

export type { WatcherEvents } from './watch-transitions.js'

const tell = (): void => {}

export const watcherMachine = setup({
  types: { events: {} as WatcherEvents },
  guards,
  actions: {
    tellCreated: tell,
    tellDataChanged: tell,
    tellDeleted: tell,
    tellChildrenChanged: tell,
  },
}).createMachine({
  id: 'watcher',
  description: "The server's two tables: one connection's watches on one path",
  initial: 'watching',
  states: {
    watching: {
      type: 'parallel',
      on: {
        CONNECTION_LOST: {
          target: 'ended',
          description: 'the connection ends; the client sets them again on its next one',
          meta: { rule: 'WATCHER-70', way: 'error' },
        },
      },
      states: tables,
    },
    ended: { type: 'final' },
  },
})
