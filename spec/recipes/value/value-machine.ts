/** The state machine of one client of the shared value recipe: it sets a znode, or watches it and caches its newest data. */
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
  description: 'A value that clients share',
  context: { shown: null },
  initial: 'idle',
  states: {
    idle: {
      on: {
        SET: { target: 'setting', description: 'it sets the value', meta: { rule: 'VALUE-10' } },
        REPLACE: {
          target: 'replacing',
          description: 'it deletes the znode, and creates it again',
          meta: { rule: 'VALUE-10' },
        },
        WATCH: {
          target: 'watching',
          description: 'it wants to know the value',
          meta: { rule: 'VALUE-11', way: 'normal' },
        },
      },
    },
    setting: {
      meta: asks({ setData: path, data: 'new' }),
      on: {
        DONE: { target: 'idle', description: 'written', meta: { rule: 'VALUE-10' } },
        LOST: {
          target: 'idle',
          description: 'no answer: it may be written',
          meta: { rule: 'VALUE-10', way: 'error' },
        },
        ENDED: {
          target: 'idle',
          description: 'no answer: it may be written',
          meta: { rule: 'VALUE-10', way: 'error' },
        },
      },
    },
    replacing: {
      meta: asks([{ delete: path }, { create: path, data: 'new' }]),
      on: {
        DONE: { target: 'idle', description: 'written', meta: { rule: 'VALUE-10' } },
        LOST: {
          target: 'idle',
          description: 'no answer: it may be written',
          meta: { rule: 'VALUE-10', way: 'error' },
        },
        ENDED: {
          target: 'idle',
          description: 'no answer: it may be written',
          meta: { rule: 'VALUE-10', way: 'error' },
        },
      },
    },
    watching: {
      description: 'it learns the latest value, and may skip some',
      initial: 'reading',
      states: {
        reading: {
          description: 'reads, and asks for a watch',
          meta: asks({ getData: path }),
          on: {
            ZNODE: [
              {
                guard: 'isNew',
                target: 'waiting',
                actions: 'show',
                description: 'it has the value',
                meta: { rule: 'VALUE-12', way: 'normal' },
              },
              {
                target: 'waiting',
                description: 'it has the value',
                meta: { rule: 'VALUE-12', way: 'normal' },
              },
            ],
          },
        },
        waiting: {
          description: 'sleeps until it changes',
          meta: asks('change'),
          on: {
            CHANGED: {
              target: 'reading',
              description: 'it has changed',
              meta: { rule: 'VALUE-11', way: 'normal' },
            },
            RECONNECTED: {
              target: 'reading',
              description: 'a new connection or session: it may have changed',
              meta: { rule: 'VALUE-13', way: 'error' },
            },
            ENDED: {
              target: 'reading',
              description: 'a new connection or session: it may have changed',
              meta: { rule: 'VALUE-13', way: 'error' },
            },
          },
        },
      },
    },
  },
})
