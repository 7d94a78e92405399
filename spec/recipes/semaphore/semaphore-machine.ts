/** One client of a semaphore. */
import { assign, setup } from 'xstate'
import { type Answer, asks, isOwn } from '../request.js'

export interface SemaphoreContext {
  /** The client's own znode, once it has been seen. */
  readonly own: string | null
}

export type SemaphoreEvents =
  | { readonly type: 'ACQUIRE' }
  /** The holder gives its lease back, or a client stops waiting. */
  | { readonly type: 'RELEASE' }
  | Answer

/** How many clients can have a lease at the same time. */
export const leases = 2

const create = { create: '/leases/{me}-lease-', ephemeral: true, sequential: true } as const

export const semaphoreMachine = setup({
  types: { context: {} as SemaphoreContext, events: {} as SemaphoreEvents },
  guards: {
    hasNone: ({ event }) => event.type === 'CHILDREN' && !event.children.some(isOwn),
    isAmongFirst: ({ event }) => event.type === 'CHILDREN' && event.children.findIndex(isOwn) < leases,
  },
  actions: {
    remember: assign(({ event }) =>
      event.type === 'CHILDREN' ? { own: event.children.find(isOwn) ?? null } : {},
    ),
    forget: assign({ own: null }),
  },
}).createMachine({
  id: 'semaphore',
  context: { own: null },
  initial: 'idle',
  states: {
    idle: { on: { ACQUIRE: { target: 'acquiring', meta: { rule: 'SEMAPHORE-10' } } } },
    acquiring: {
      initial: 'creating',
      on: {
        ENDED: { target: '.creating', meta: { rule: 'SEMAPHORE-13' } },
        RELEASE: { target: 'leaving', meta: { rule: 'SEMAPHORE-21' } },
      },
      states: {
        creating: {
          meta: asks(create),
          on: {
            DONE: { target: 'looking', meta: { rule: 'SEMAPHORE-10' } },
            LOST: { target: 'syncing', meta: { rule: 'SEMAPHORE-10' } },
            RELEASE: { target: '#semaphore.leaving.settling', meta: { rule: 'SEMAPHORE-21' } },
          },
        },
        syncing: {
          meta: asks({ sync: '/leases' }),
          on: { DONE: { target: 'looking', meta: { rule: 'SEMAPHORE-10' } } },
        },
        looking: {
          meta: asks({ getChildren: '/leases' }),
          on: {
            CHILDREN: [
              { guard: 'hasNone', target: 'creating', meta: { rule: 'SEMAPHORE-10' } },
              {
                guard: 'isAmongFirst',
                target: '#semaphore.holding',
                actions: 'remember',
                meta: { rule: 'SEMAPHORE-11' },
              },
              { target: 'waiting', meta: { rule: 'SEMAPHORE-12' } },
            ],
          },
        },
        waiting: {
          meta: asks('change'),
          on: { CHANGED: { target: 'looking', meta: { rule: 'SEMAPHORE-12' } } },
        },
      },
    },
    holding: {
      on: {
        RELEASE: { target: 'leaving.deleting', meta: { rule: 'SEMAPHORE-20' } },
        ENDED: { target: 'idle', actions: 'forget', meta: { rule: 'SEMAPHORE-14' } },
        DELETED: { target: 'idle', actions: 'forget', meta: { rule: 'SEMAPHORE-16' } },
      },
    },
    leaving: {
      initial: 'syncing',
      on: { ENDED: { target: 'idle', actions: 'forget', meta: { rule: 'SEMAPHORE-21' } } },
      states: {
        /** `create` is still under way. */
        settling: {
          meta: asks(create),
          on: {
            DONE: { target: 'syncing', meta: { rule: 'SEMAPHORE-21' } },
            LOST: { target: 'syncing', meta: { rule: 'SEMAPHORE-21' } },
          },
        },
        syncing: {
          meta: asks({ sync: '/leases' }),
          on: { DONE: { target: 'looking', meta: { rule: 'SEMAPHORE-21' } } },
        },
        looking: {
          meta: asks({ getChildren: '/leases' }),
          on: {
            CHILDREN: [
              { guard: 'hasNone', target: '#semaphore.idle', meta: { rule: 'SEMAPHORE-21' } },
              { target: 'deleting', actions: 'remember', meta: { rule: 'SEMAPHORE-21' } },
            ],
          },
        },
        deleting: {
          meta: asks<SemaphoreContext>(({ own }) => ({ delete: own! })),
          on: {
            DONE: { target: '#semaphore.idle', actions: 'forget', meta: { rule: 'SEMAPHORE-20' } },
            REFUSED: { target: '#semaphore.idle', actions: 'forget', meta: { rule: 'SEMAPHORE-20' } },
            LOST: { target: 'deleting', reenter: true, meta: { rule: 'SEMAPHORE-20' } },
          },
        },
      },
    },
  },
})
