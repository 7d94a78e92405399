/** A member of a group. */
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
  context: { data: 'first' },
  initial: 'out',
  states: {
    out: { entry: 'begin', on: { JOIN: { target: 'joining', meta: { rule: 'MEMBERSHIP-10' } } } },
    joining: {
      initial: 'creating',
      on: {
        ENDED: { target: '.creating', meta: { rule: 'MEMBERSHIP-13' } },
        LEAVE: { target: 'leaving', meta: { rule: 'MEMBERSHIP-21' } },
      },
      states: {
        creating: {
          meta: asks(create),
          on: {
            DONE: { target: '#membership.listed', meta: { rule: 'MEMBERSHIP-10' } },
            REFUSED: { target: 'looking', meta: { rule: 'MEMBERSHIP-11' } },
            LOST: { target: 'looking', meta: { rule: 'MEMBERSHIP-11' } },
            LEAVE: { target: '#membership.leaving.settling', meta: { rule: 'MEMBERSHIP-21' } },
          },
        },
        looking: {
          meta: asks({ getData: path }),
          on: {
            ZNODE: [
              { guard: 'isOwn', target: '#membership.listed', meta: { rule: 'MEMBERSHIP-11' } },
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
      on: {
        ENDED: { target: 'joining', meta: { rule: 'MEMBERSHIP-13' } },
        DELETED: { target: 'joining', meta: { rule: 'MEMBERSHIP-15' } },
        LEAVE: { target: 'leaving', meta: { rule: 'MEMBERSHIP-20' } },
        SET: { guard: 'hasFirst', target: 'changing', actions: 'takeNew', meta: { rule: 'MEMBERSHIP-14' } },
      },
    },
    changing: {
      initial: 'looking',
      on: {
        ENDED: { target: 'joining', meta: { rule: 'MEMBERSHIP-14' } },
        DELETED: { target: 'joining', meta: { rule: 'MEMBERSHIP-15' } },
        LEAVE: { target: 'leaving', meta: { rule: 'MEMBERSHIP-20' } },
      },
      states: {
        looking: {
          meta: asks({ getData: path }),
          on: { ZNODE: { guard: 'isOwn', target: 'writing', meta: { rule: 'MEMBERSHIP-14' } } },
        },
        writing: {
          meta: asks(change),
          on: {
            DONE: { target: '#membership.listed', meta: { rule: 'MEMBERSHIP-14' } },
            LOST: { target: 'looking', meta: { rule: 'MEMBERSHIP-14' } },
            LEAVE: { target: '#membership.leaving.changing', meta: { rule: 'MEMBERSHIP-20' } },
          },
        },
      },
    },
    leaving: {
      initial: 'syncing',
      on: { ENDED: { target: 'out', meta: { rule: 'MEMBERSHIP-20' } } },
      states: {
        /** `create` is still under way. */
        settling: {
          meta: asks(create),
          on: {
            DONE: { target: 'syncing', meta: { rule: 'MEMBERSHIP-21' } },
            REFUSED: { target: 'syncing', meta: { rule: 'MEMBERSHIP-21' } },
            LOST: { target: 'syncing', meta: { rule: 'MEMBERSHIP-21' } },
          },
        },
        /** `setData` is still under way. */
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
              { target: '#membership.out', meta: { rule: 'MEMBERSHIP-20' } },
            ],
          },
        },
        deleting: {
          meta: asks({ delete: path }),
          on: {
            DONE: { target: '#membership.out', meta: { rule: 'MEMBERSHIP-20' } },
            LOST: { target: 'syncing', meta: { rule: 'MEMBERSHIP-20' } },
          },
        },
      },
    },
  },
})
