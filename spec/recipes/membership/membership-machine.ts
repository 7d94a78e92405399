/** The state machine of one client of the group membership recipe: it registers under a name by creating an ephemeral znode. */
import { assign, setup } from 'xstate'
import { type Answer, asks, type Change } from '../request.js'

export interface MemberContext {
  /** What others shall read in the client's znode. */
  readonly data: 'first' | 'new'
}

export type MemberEvents =
  | { readonly type: 'JOIN' }
  | { readonly type: 'LEAVE' }
  /** Changes the data of a member. */
  | { readonly type: 'SET' }
  | Answer

const path = '/group/mail-1'
const create = ({ data }: MemberContext): Change => ({ create: path, data, ephemeral: true })
const change = ({ data }: MemberContext): Change => ({ setData: path, data })

export const membershipMachine = setup({
  types: { context: {} as MemberContext, events: {} as MemberEvents },
  guards: {
    isOwn: ({ event }) => event.type === 'ZNODE' && event.znode?.owner === 'me',
    isFree: ({ event }) => event.type === 'ZNODE' && event.znode === null,
    hasFirst: ({ context }) => context.data === 'first',
  },
  actions: {
    takeNew: assign({ data: 'new' }),
    begin: assign({ data: 'first' }),
  },
}).createMachine({
  id: 'membership',
  description: 'A member of a group',
  context: { data: 'first' },
  initial: 'out',
  states: {
    out: {
      entry: 'begin',
      on: {
        JOIN: { target: 'joining', description: 'it joins', meta: { rule: 'MEMBERSHIP-10', way: 'normal' } },
      },
    },
    joining: {
      description: 'creates a znode with its name',
      initial: 'creating',
      on: {
        ENDED: { target: '.creating', meta: { rule: 'MEMBERSHIP-13' } },
        LEAVE: { target: 'leaving', description: 'it gives up', meta: { rule: 'MEMBERSHIP-21' } },
      },
      states: {
        creating: {
          meta: asks(create),
          on: {
            DONE: {
              target: '#membership.listed',
              description: 'its znode is there',
              meta: { rule: 'MEMBERSHIP-10', way: 'normal' },
            },
            REFUSED: { target: 'looking', meta: { rule: 'MEMBERSHIP-11' } },
            LOST: { target: 'looking', meta: { rule: 'MEMBERSHIP-11' } },
            LEAVE: {
              target: '#membership.leaving.settling',
              description: 'it gives up',
              meta: { rule: 'MEMBERSHIP-21' },
            },
          },
        },
        looking: {
          meta: asks({ getData: path }),
          on: {
            ZNODE: [
              {
                guard: 'isOwn',
                target: '#membership.listed',
                description: 'its znode is there',
                meta: { rule: 'MEMBERSHIP-11', way: 'normal' },
              },
              { guard: 'isFree', target: 'creating', meta: { rule: 'MEMBERSHIP-12' } },
              { target: 'waiting', meta: { rule: 'MEMBERSHIP-12' } },
            ],
          },
        },
        waiting: {
          meta: asks('change'),
          on: { CHANGED: { target: 'looking', meta: { rule: 'MEMBERSHIP-12' } } },
        },
      },
    },
    listed: {
      description: 'others see it',
      on: {
        ENDED: {
          target: 'joining',
          description: 'its session ends',
          meta: { rule: 'MEMBERSHIP-13', way: 'error' },
        },
        DELETED: {
          target: 'joining',
          description: 'somebody deletes its znode',
          meta: { rule: 'MEMBERSHIP-15', way: 'error' },
        },
        LEAVE: {
          target: 'leaving',
          description: 'it leaves',
          meta: { rule: 'MEMBERSHIP-20', way: 'normal' },
        },
        SET: {
          guard: 'hasFirst',
          target: 'changing',
          actions: 'takeNew',
          description: 'it has new data',
          meta: { rule: 'MEMBERSHIP-14' },
        },
      },
    },
    changing: {
      description: 'writes new data to its znode',
      initial: 'looking',
      on: {
        ENDED: {
          target: 'joining',
          description: 'its session ends',
          meta: { rule: 'MEMBERSHIP-14', way: 'error' },
        },
        DELETED: {
          target: 'joining',
          description: 'somebody deletes its znode',
          meta: { rule: 'MEMBERSHIP-15', way: 'error' },
        },
        LEAVE: { target: 'leaving', description: 'it leaves', meta: { rule: 'MEMBERSHIP-20' } },
      },
      states: {
        looking: {
          meta: asks({ getData: path }),
          on: { ZNODE: { guard: 'isOwn', target: 'writing', meta: { rule: 'MEMBERSHIP-14' } } },
        },
        writing: {
          meta: asks(change),
          on: {
            DONE: {
              target: '#membership.listed',
              description: 'the data are written',
              meta: { rule: 'MEMBERSHIP-14' },
            },
            LOST: { target: 'looking', meta: { rule: 'MEMBERSHIP-14' } },
            LEAVE: {
              target: '#membership.leaving.changing',
              description: 'it leaves',
              meta: { rule: 'MEMBERSHIP-20' },
            },
          },
        },
      },
    },
    leaving: {
      description: 'deletes its znode, whatever happens',
      initial: 'syncing',
      on: {
        ENDED: {
          target: 'out',
          description: 'its znode is gone',
          meta: { rule: 'MEMBERSHIP-20', way: 'normal' },
        },
      },
      states: {
        /** `create` is still in flight. */
        settling: {
          meta: asks(create),
          on: {
            DONE: { target: 'syncing', meta: { rule: 'MEMBERSHIP-21' } },
            REFUSED: { target: 'syncing', meta: { rule: 'MEMBERSHIP-21' } },
            LOST: { target: 'syncing', meta: { rule: 'MEMBERSHIP-21' } },
          },
        },
        /** `setData` is still in flight. */
        changing: {
          meta: asks(change),
          on: {
            DONE: { target: 'syncing', meta: { rule: 'MEMBERSHIP-20' } },
            LOST: { target: 'syncing', meta: { rule: 'MEMBERSHIP-20' } },
          },
        },
        syncing: {
          meta: asks({ sync: path }),
          on: { DONE: { target: 'looking', meta: { rule: 'MEMBERSHIP-20' } } },
        },
        looking: {
          meta: asks({ getData: path }),
          on: {
            ZNODE: [
              { guard: 'isOwn', target: 'deleting', meta: { rule: 'MEMBERSHIP-20' } },
              {
                target: '#membership.out',
                description: 'its znode is gone',
                meta: { rule: 'MEMBERSHIP-20', way: 'normal' },
              },
            ],
          },
        },
        deleting: {
          meta: asks({ delete: path }),
          on: {
            DONE: {
              target: '#membership.out',
              description: 'its znode is gone',
              meta: { rule: 'MEMBERSHIP-20', way: 'normal' },
            },
            LOST: { target: 'syncing', meta: { rule: 'MEMBERSHIP-20' } },
          },
        },
      },
    },
  },
})
