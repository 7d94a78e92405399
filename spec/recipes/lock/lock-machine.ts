/** The state machine of one client of the lock recipe: it creates an ephemeral sequential znode, and waits for its predecessor's deletion. */
import { assign, setup } from 'xstate'
import { type Answer, asks, isOwn, isOwnUnordered, type Change, numberOf } from '../request.js'

export interface LockContext {
  /** The client's own znode, once it has been seen. */
  readonly own: string | null
  /** The znode that the client waits for. */
  readonly ahead: string | null
  /** Whether it shares the lock with others that only read. */
  readonly isReader: boolean
  /** Whether it only takes a free lock (LOCK-32). */
  readonly isTrying: boolean
}

export type LockEvents =
  | { readonly type: 'ACQUIRE' }
  | { readonly type: 'SHARE' }
  /** Takes the lock if it is free, and doesn't wait for it. */
  | { readonly type: 'TRY' }
  /** The holder releases the lock, or a client stops waiting. */
  | { readonly type: 'RELEASE' }
  | Answer

const create = ({ isReader }: LockContext): Change => ({
  create: `/lock/{me}-${isReader ? 'read' : 'lock'}-`,
  ephemeral: true,
  sequential: true,
})
const isReadersOwn = (path: string): boolean => path.includes('-read-')

/** The client's znode among the children, and the last one before it that excludes it: for a reader, that of a writer. */
export function placeIn(children: readonly string[]): Pick<LockContext, 'own' | 'ahead'> {
  const own = children.find(isOwn)
  if (own === undefined) return { own: null, ahead: null }
  const before = children.filter((path) => numberOf(path) < numberOf(own))
  const ahead = before.findLast((path) => !isReadersOwn(own) || !isReadersOwn(path))
  return { own, ahead: ahead ?? null }
}

export const lockMachine = setup({
  types: { context: {} as LockContext, events: {} as LockEvents },
  guards: {
    hasNone: ({ event }) => event.type === 'CHILDREN' && !event.children.some(isOwn),
    isFirst: ({ event }) => event.type === 'CHILDREN' && placeIn(event.children).ahead === null,
    isUnordered: ({ event }) => event.type === 'CHILDREN' && isOwnUnordered(event.children),
    isTaken: ({ event }) => event.type === 'CHILDREN' && event.children.length > 0,
    isTrying: ({ context }) => context.isTrying,
    isThere: ({ event }) => event.type === 'ZNODE' && event.znode !== null,
  },
  actions: {
    remember: assign(({ event }) => (event.type === 'CHILDREN' ? placeIn(event.children) : {})),
    tryOnce: assign({ isTrying: true }),
    endTry: assign({ isTrying: false }),
    forget: assign({ own: null, ahead: null }),
    asReader: assign({ isReader: true }),
    asWriter: assign({ isReader: false }),
  },
}).createMachine({
  id: 'lock',
  description: 'A client and a lock',
  context: { own: null, ahead: null, isReader: false, isTrying: false },
  initial: 'idle',
  states: {
    idle: {
      on: {
        ACQUIRE: {
          target: 'acquiring',
          actions: 'asWriter',
          description: 'it wants the lock',
          meta: { rule: 'LOCK-10', way: 'normal' },
        },
        SHARE: {
          target: 'acquiring',
          actions: 'asReader',
          description: 'it wants the lock',
          meta: { rule: 'LOCK-15', way: 'normal' },
        },
        TRY: {
          target: 'trying',
          actions: 'asWriter',
          description: 'it wants the lock only if it is free',
          meta: { rule: 'LOCK-32' },
        },
      },
    },
    /** It has no znode yet, and creates none while another client has one. */
    trying: {
      description: 'only if the lock is free',
      initial: 'syncing',
      on: { RELEASE: { target: 'idle', description: 'it gives up', meta: { rule: 'LOCK-32' } } },
      states: {
        syncing: {
          meta: asks({ sync: '/lock' }),
          on: { DONE: { target: 'looking', meta: { rule: 'LOCK-32' } } },
        },
        looking: {
          meta: asks({ getChildren: '/lock' }),
          on: {
            CHILDREN: [
              {
                guard: 'isTaken',
                target: '#lock.idle',
                description: 'another client has it',
                meta: { rule: 'LOCK-32' },
              },
              {
                target: '#lock.acquiring',
                actions: 'tryOnce',
                description: 'it is free',
                meta: { rule: 'LOCK-32' },
              },
            ],
          },
        },
      },
    },
    acquiring: {
      description: 'it queues with a numbered znode',
      initial: 'creating',
      exit: 'endTry',
      on: {
        ENDED: {
          target: '.creating',
          actions: 'forget',
          description: 'its session ends: it queues again',
          meta: { rule: 'LOCK-14', way: 'error' },
        },
        RELEASE: { target: 'leaving', description: 'it gives up', meta: { rule: 'LOCK-31' } },
      },
      states: {
        creating: {
          description: 'creates its znode',
          meta: asks(create),
          on: {
            DONE: {
              target: 'looking',
              description: 'its znode has a number',
              meta: { rule: 'LOCK-10', way: 'normal' },
            },
            LOST: { target: 'syncing', description: 'no answer', meta: { rule: 'LOCK-11', way: 'error' } },
            RELEASE: {
              target: '#lock.leaving.settling',
              description: 'it gives up',
              meta: { rule: 'LOCK-31' },
            },
          },
        },
        syncing: {
          description: 'was the znode created?',
          meta: asks({ sync: '/lock' }),
          on: {
            DONE: {
              target: 'looking',
              description: 'its server has the newest data',
              meta: { rule: 'LOCK-11', way: 'error' },
            },
          },
        },
        looking: {
          description: 'reads who else queues',
          meta: asks({ getChildren: '/lock' }),
          on: {
            CHILDREN: [
              {
                guard: 'hasNone',
                target: 'creating',
                description: 'its znode is not there',
                meta: { rule: 'LOCK-11', way: 'error' },
              },
              {
                guard: 'isUnordered',
                target: '#lock.leaving.deleting',
                actions: 'remember',
                description: 'the numbers are used up',
                meta: { rule: 'LOCK-16', way: 'error', isException: true },
              },
              {
                guard: 'isFirst',
                target: '#lock.holding',
                actions: 'remember',
                description: 'no earlier znode blocks it',
                meta: { rule: 'LOCK-12', way: 'normal' },
              },
              {
                guard: 'isTrying',
                target: '#lock.leaving.deleting',
                actions: 'remember',
                description: 'it only tried, and another client was faster',
                meta: { rule: 'LOCK-32' },
              },
              {
                target: 'watching',
                actions: 'remember',
                description: 'an earlier znode blocks it',
                meta: { rule: 'LOCK-13', way: 'normal' },
              },
            ],
          },
        },
        watching: {
          description: 'watches the nearest znode that blocks it',
          meta: asks<LockContext>(({ ahead }) => ({ getData: ahead! })),
          on: {
            ZNODE: [
              {
                guard: 'isThere',
                target: 'waiting',
                description: 'that znode is still there',
                meta: { rule: 'LOCK-13', way: 'normal' },
              },
              { target: 'looking', description: 'that znode is gone', meta: { rule: 'LOCK-13' } },
            ],
          },
        },
        waiting: {
          description: 'sleeps until that one is gone',
          meta: asks('change'),
          on: {
            CHANGED: {
              target: 'watching',
              description: 'that znode has changed or is gone',
              meta: { rule: 'LOCK-13', way: 'normal' },
            },
          },
        },
      },
    },
    holding: {
      description: 'one writer, or several readers',
      on: {
        RELEASE: {
          target: 'leaving.deleting',
          description: 'it releases the lock',
          meta: { rule: 'LOCK-30', way: 'normal' },
        },
        ENDED: {
          target: 'idle',
          actions: 'forget',
          description: 'its session ends',
          meta: { rule: 'LOCK-21', way: 'error' },
        },
        DELETED: {
          target: 'idle',
          actions: 'forget',
          description: 'somebody deletes its znode',
          meta: { rule: 'LOCK-25', way: 'error' },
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
          meta: { rule: 'LOCK-31', way: 'normal' },
        },
      },
      states: {
        /** `create` is still in flight. */
        settling: {
          meta: asks(create),
          on: {
            DONE: { target: 'syncing', meta: { rule: 'LOCK-31' } },
            LOST: { target: 'syncing', meta: { rule: 'LOCK-31' } },
          },
        },
        syncing: {
          meta: asks({ sync: '/lock' }),
          on: { DONE: { target: 'looking', meta: { rule: 'LOCK-31' } } },
        },
        looking: {
          meta: asks({ getChildren: '/lock' }),
          on: {
            CHILDREN: [
              {
                guard: 'hasNone',
                target: '#lock.idle',
                actions: 'forget',
                description: 'its znode is gone',
                meta: { rule: 'LOCK-31', way: 'normal' },
              },
              { target: 'deleting', actions: 'remember', meta: { rule: 'LOCK-31' } },
            ],
          },
        },
        deleting: {
          meta: asks<LockContext>(({ own }) => ({ delete: own! })),
          on: {
            DONE: {
              target: '#lock.idle',
              actions: 'forget',
              description: 'its znode is gone',
              meta: { rule: 'LOCK-30', way: 'normal' },
            },
            REFUSED: {
              target: '#lock.idle',
              actions: 'forget',
              description: 'its znode is gone',
              meta: { rule: 'LOCK-30', way: 'normal' },
            },
            LOST: { target: 'deleting', reenter: true, meta: { rule: 'LOCK-30' } },
          },
        },
      },
    },
  },
})
