/** One client of a lock. */
import { assign, setup } from 'xstate'
import { type Answer, asks, isOwn, type Change, numberOf } from '../request.js'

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
  context: { own: null, ahead: null, isReader: false, isTrying: false },
  initial: 'idle',
  states: {
    idle: {
      on: {
        ACQUIRE: { target: 'acquiring', actions: 'asWriter', meta: { rule: 'LOCK-10' } },
        SHARE: { target: 'acquiring', actions: 'asReader', meta: { rule: 'LOCK-15' } },
        TRY: { target: 'trying', actions: 'asWriter', meta: { rule: 'LOCK-32' } },
      },
    },
    /** It has no znode yet, and creates none while another client has one. */
    trying: {
      initial: 'syncing',
      on: { RELEASE: { target: 'idle', meta: { rule: 'LOCK-32' } } },
      states: {
        syncing: {
          meta: asks({ sync: '/lock' }),
          on: { DONE: { target: 'looking', meta: { rule: 'LOCK-32' } } },
        },
        looking: {
          meta: asks({ getChildren: '/lock' }),
          on: {
            CHILDREN: [
              { guard: 'isTaken', target: '#lock.idle', meta: { rule: 'LOCK-32' } },
              { target: '#lock.acquiring', actions: 'tryOnce', meta: { rule: 'LOCK-32' } },
            ],
          },
        },
      },
    },
    acquiring: {
      initial: 'creating',
      exit: 'endTry',
      on: {
        ENDED: { target: '.creating', actions: 'forget', meta: { rule: 'LOCK-14' } },
        RELEASE: { target: 'leaving', meta: { rule: 'LOCK-31' } },
      },
      states: {
        creating: {
          meta: asks(create),
          on: {
            DONE: { target: 'looking', meta: { rule: 'LOCK-10' } },
            LOST: { target: 'syncing', meta: { rule: 'LOCK-11' } },
            RELEASE: { target: '#lock.leaving.settling', meta: { rule: 'LOCK-31' } },
          },
        },
        syncing: {
          meta: asks({ sync: '/lock' }),
          on: { DONE: { target: 'looking', meta: { rule: 'LOCK-11' } } },
        },
        looking: {
          meta: asks({ getChildren: '/lock' }),
          on: {
            CHILDREN: [
              { guard: 'hasNone', target: 'creating', meta: { rule: 'LOCK-11' } },
              { guard: 'isFirst', target: '#lock.holding', actions: 'remember', meta: { rule: 'LOCK-12' } },
              {
                guard: 'isTrying',
                target: '#lock.leaving.deleting',
                actions: 'remember',
                meta: { rule: 'LOCK-32' },
              },
              { target: 'watching', actions: 'remember', meta: { rule: 'LOCK-13' } },
            ],
          },
        },
        watching: {
          meta: asks<LockContext>(({ ahead }) => ({ getData: ahead! })),
          on: {
            ZNODE: [
              { guard: 'isThere', target: 'waiting', meta: { rule: 'LOCK-13' } },
              { target: 'looking', meta: { rule: 'LOCK-13' } },
            ],
          },
        },
        waiting: { meta: asks('change'), on: { CHANGED: { target: 'watching', meta: { rule: 'LOCK-13' } } } },
      },
    },
    holding: {
      on: {
        RELEASE: { target: 'leaving.deleting', meta: { rule: 'LOCK-30' } },
        ENDED: { target: 'idle', actions: 'forget', meta: { rule: 'LOCK-21' } },
        DELETED: { target: 'idle', actions: 'forget', meta: { rule: 'LOCK-25' } },
      },
    },
    leaving: {
      initial: 'syncing',
      on: { ENDED: { target: 'idle', actions: 'forget', meta: { rule: 'LOCK-31' } } },
      states: {
        /** `create` is still under way. */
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
              { guard: 'hasNone', target: '#lock.idle', actions: 'forget', meta: { rule: 'LOCK-31' } },
              { target: 'deleting', actions: 'remember', meta: { rule: 'LOCK-31' } },
            ],
          },
        },
        deleting: {
          meta: asks<LockContext>(({ own }) => ({ delete: own! })),
          on: {
            DONE: { target: '#lock.idle', actions: 'forget', meta: { rule: 'LOCK-30' } },
            REFUSED: { target: '#lock.idle', actions: 'forget', meta: { rule: 'LOCK-30' } },
            LOST: { target: 'deleting', reenter: true, meta: { rule: 'LOCK-30' } },
          },
        },
      },
    },
  },
})
