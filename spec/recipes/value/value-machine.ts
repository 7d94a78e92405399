/** One client of a shared value: it changes the value, or shows the newest. */
import { assign, setup } from 'xstate'
import { type Answer, asks, type SeenZnode } from '../request.js'

export interface ValueContext {
  /** The value that the application sees; null if there is none. */
  readonly shown: SeenZnode | null
}

export type ValueEvents =
  | { readonly type: 'SET' }
  /** Deletes the znode, and creates it again. */
  | { readonly type: 'REPLACE' }
  | { readonly type: 'WATCH' }
  | Answer

const path = '/config'

/** Whether it is another value: the version alone doesn't tell, since it begins at 0 in each new znode. */
const isNew = (shown: SeenZnode | null, found: SeenZnode | null): boolean =>
  shown?.created !== found?.created || shown?.version !== found?.version

export const valueMachine = setup({
  types: { context: {} as ValueContext, events: {} as ValueEvents },
  guards: {
    isNew: ({ context, event }) => event.type === 'ZNODE' && isNew(context.shown, event.znode),
  },
  actions: {
    show: assign(({ event }) => (event.type === 'ZNODE' ? { shown: event.znode } : {})),
  },
}).createMachine({
  id: 'value',
  context: { shown: null },
  initial: 'idle',
  states: {
    idle: {
      on: {
        SET: { target: 'setting', meta: { rule: 'VALUE-10' } },
        REPLACE: { target: 'replacing', meta: { rule: 'VALUE-10' } },
        WATCH: { target: 'watching', meta: { rule: 'VALUE-11' } },
      },
    },
    setting: {
      meta: asks({ setData: path, data: 'new' }),
      on: {
        DONE: { target: 'idle', meta: { rule: 'VALUE-10' } },
        LOST: { target: 'idle', meta: { rule: 'VALUE-10' } },
        ENDED: { target: 'idle', meta: { rule: 'VALUE-10' } },
      },
    },
    replacing: {
      meta: asks([{ delete: path }, { create: path, data: 'new' }]),
      on: {
        DONE: { target: 'idle', meta: { rule: 'VALUE-10' } },
        LOST: { target: 'idle', meta: { rule: 'VALUE-10' } },
        ENDED: { target: 'idle', meta: { rule: 'VALUE-10' } },
      },
    },
    watching: {
      initial: 'reading',
      states: {
        reading: {
          meta: asks({ getData: path }),
          on: {
            ZNODE: [
              { guard: 'isNew', target: 'waiting', actions: 'show', meta: { rule: 'VALUE-12' } },
              { target: 'waiting', meta: { rule: 'VALUE-12' } },
            ],
          },
        },
        waiting: {
          meta: asks('change'),
          on: {
            CHANGED: { target: 'reading', meta: { rule: 'VALUE-11' } },
            RECONNECTED: { target: 'reading', meta: { rule: 'VALUE-13' } },
            ENDED: { target: 'reading', meta: { rule: 'VALUE-13' } },
          },
        },
      },
    },
  },
})
