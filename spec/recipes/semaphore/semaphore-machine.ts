/** The state machine of one client of the semaphore recipe: it holds a lease once its ephemeral sequential znode is among the first. */
import { assign, setup } from 'xstate'
import { type Answer, asks, isOwn, isOwnUnordered } from '../request.js'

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
    isUnordered: ({ event }) => event.type === 'CHILDREN' && isOwnUnordered(event.children),
  },
  actions: {
    remember: assign(({ event }) =>
      event.type === 'CHILDREN' ? { own: event.children.find(isOwn) ?? null } : {},
    ),
    forget: assign({ own: null }),
  },
}).createMachine({
  id: 'semaphore',
  description: 'A client and a semaphore',
  context: { own: null },
  initial: 'idle',
  states: {
    idle: {
      on: {
        ACQUIRE: {
          target: 'acquiring',
          description: 'it wants a place',
          meta: { rule: 'SEMAPHORE-10', way: 'normal' },
        },
      },
    },
    acquiring: {
      description: 'it queues with a numbered znode',
      initial: 'creating',
      on: {
        ENDED: {
          target: '.creating',
          description: 'its session ends: it queues again',
          meta: { rule: 'SEMAPHORE-13', way: 'error' },
        },
        RELEASE: { target: 'leaving', description: 'it gives up', meta: { rule: 'SEMAPHORE-21' } },
      },
      states: {
        creating: {
          description: 'creates its znode',
          meta: asks(create),
          on: {
            DONE: {
              target: 'looking',
              description: 'its znode has a number',
              meta: { rule: 'SEMAPHORE-10', way: 'normal' },
            },
            LOST: {
              target: 'syncing',
              description: 'no answer',
              meta: { rule: 'SEMAPHORE-10', way: 'error' },
            },
            RELEASE: {
              target: '#semaphore.leaving.settling',
              description: 'it gives up',
              meta: { rule: 'SEMAPHORE-21' },
            },
          },
        },
        syncing: {
          description: 'was the znode created?',
          meta: asks({ sync: '/leases' }),
          on: {
            DONE: {
              target: 'looking',
              description: 'its server has the newest data',
              meta: { rule: 'SEMAPHORE-10', way: 'error' },
            },
          },
        },
        looking: {
          description: 'reads who else queues',
          meta: asks({ getChildren: '/leases' }),
          on: {
            CHILDREN: [
              {
                guard: 'hasNone',
                target: 'creating',
                description: 'its znode is not there',
                meta: { rule: 'SEMAPHORE-10', way: 'error' },
              },
              {
                guard: 'isUnordered',
                target: '#semaphore.leaving.deleting',
                actions: 'remember',
                description: 'the numbers are used up',
                meta: { rule: 'SEMAPHORE-17', way: 'error', isException: true },
              },
              {
                guard: 'isAmongFirst',
                target: '#semaphore.holding',
                actions: 'remember',
                description: 'it is among the first',
                meta: { rule: 'SEMAPHORE-11', way: 'normal' },
              },
              {
                target: 'waiting',
                description: 'no place is free',
                meta: { rule: 'SEMAPHORE-12', way: 'normal' },
              },
            ],
          },
        },
        waiting: {
          description: 'sleeps until the queue changes',
          meta: asks('change'),
          on: {
            CHANGED: {
              target: 'looking',
              description: 'the queue has changed',
              meta: { rule: 'SEMAPHORE-12', way: 'normal' },
            },
          },
        },
      },
    },
    holding: {
      description: 'at most as many clients as there are places',
      on: {
        RELEASE: {
          target: 'leaving.deleting',
          description: 'it gives its place back',
          meta: { rule: 'SEMAPHORE-20', way: 'normal' },
        },
        ENDED: {
          target: 'idle',
          actions: 'forget',
          description: 'its session ends',
          meta: { rule: 'SEMAPHORE-14', way: 'error' },
        },
        DELETED: {
          target: 'idle',
          actions: 'forget',
          description: 'somebody deletes its znode',
          meta: { rule: 'SEMAPHORE-16', way: 'error' },
        },
      },
    },
    leaving: {
      description: 'deletes its znode, whatever happens',
      initial: 'syncing',
      on: {
        ENDED: {
          target: 'idle',
          actions: 'forget',
          description: 'its znode is gone',
          meta: { rule: 'SEMAPHORE-21', way: 'normal' },
        },
      },
      states: {
        /** `create` is still in flight. */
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
              {
                guard: 'hasNone',
                target: '#semaphore.idle',
                description: 'its znode is gone',
                meta: { rule: 'SEMAPHORE-21', way: 'normal' },
              },
              { target: 'deleting', actions: 'remember', meta: { rule: 'SEMAPHORE-21' } },
            ],
          },
        },
        deleting: {
          meta: asks<SemaphoreContext>(({ own }) => ({ delete: own! })),
          on: {
            DONE: {
              target: '#semaphore.idle',
              actions: 'forget',
              description: 'its znode is gone',
              meta: { rule: 'SEMAPHORE-20', way: 'normal' },
            },
            REFUSED: {
              target: '#semaphore.idle',
              actions: 'forget',
              description: 'its znode is gone',
              meta: { rule: 'SEMAPHORE-20', way: 'normal' },
            },
            LOST: { target: 'deleting', reenter: true, meta: { rule: 'SEMAPHORE-20' } },
          },
        },
      },
    },
  },
})
