/** The state machine of one client of the work queue recipe: it enqueues items as sequential znodes, or claims and finishes them. */
import { assign, setup } from 'xstate'
import { type Answer, asks, type Change, isUnordered, numberOf } from '../request.js'
import { findLeftover, withdrawal, withdrawalGuards } from '../withdrawal.js'

export interface QueueContext {
  /** The item that the client handles, or tries to get. */
  readonly item: string | null
  /** Whether its marker znode exists. Each put writes `turn` (0, 1, 0, …) there, to detect a lost write's effect (COUNTER-11). */
  readonly hasMark: boolean
  readonly turn: number
  /** How many items it has certainly put in, and how many perhaps; how many it has finished, and how many perhaps. */
  readonly put: number
  readonly perhapsPut: number
  readonly finished: number
  readonly perhapsFinished: number
}

export type QueueEvents =
  | { readonly type: 'PUT' }
  | { readonly type: 'TAKE' }
  /** The item is done. */
  | { readonly type: 'FINISH' }
  /** Somebody else shall handle the item, or the client stops waiting for one. */
  | { readonly type: 'RELEASE' }
  | Answer

const folder = '/queue'
const mark = `${folder}/{me}`
export const isItem = (path: string): boolean => path.startsWith(`${folder}/item-`) && !isUnordered(path)
const claimOf = (item: string): string => `${folder}/claim-${numberOf(item)}`

/** The oldest item that nobody handles. */
export const firstFree = (children: readonly string[]): string | null =>
  children.find((path) => isItem(path) && !children.includes(claimOf(path))) ?? null

const addition = ({ hasMark, turn }: QueueContext): readonly Change[] => [
  { create: `${folder}/item-`, sequential: true },
  hasMark ? { setData: mark, data: turn } : { create: mark, data: turn, ephemeral: true },
]
const claim = ({ item }: QueueContext): readonly Change[] => [
  { check: item! },
  { create: claimOf(item!), ephemeral: true },
]
const syncClaim = ({ item }: QueueContext) => ({ sync: claimOf(item!) })
const ownClaim = ({ item }: QueueContext) => ({ getData: claimOf(item!) })

const { whenExhausted, withdrawing } = withdrawal({
  id: 'queue',
  rule: 'QUEUE-12',
  chosen: ({ item }: QueueContext) => item!,
  fail: 'doubtPut',
})

export const queueMachine = setup({
  types: { context: {} as QueueContext, events: {} as QueueEvents },
  guards: {
    isMarked: ({ context, event }) => event.type === 'ZNODE' && event.znode?.data === context.turn,
    ...withdrawalGuards,
    hasFree: ({ event }) => event.type === 'CHILDREN' && firstFree(event.children) !== null,
    isOwn: ({ event }) => event.type === 'ZNODE' && event.znode?.owner === 'me',
  },
  actions: {
    countPut: assign(({ context }) => ({ hasMark: true, turn: 1 - context.turn, put: context.put + 1 })),
    doubtPut: assign(({ context }) => ({ hasMark: false, turn: 0, perhapsPut: context.perhapsPut + 1 })),
    forgetMark: assign({ hasMark: false, turn: 0 }),
    choose: assign(({ event }) => (event.type === 'CHILDREN' ? { item: firstFree(event.children) } : {})),
    countFinished: assign(({ context }) => ({ item: null, finished: context.finished + 1 })),
    doubtFinished: assign(({ context }) => ({
      item: null,
      hasMark: false,
      turn: 0,
      perhapsFinished: context.perhapsFinished + 1,
    })),
    chooseLeftover: assign({ item: findLeftover }),
    letGo: assign({ item: null }),
  },
}).createMachine({
  id: 'queue',
  description: 'A client and a queue',
  context: {
    item: null,
    hasMark: false,
    turn: 0,
    put: 0,
    perhapsPut: 0,
    finished: 0,
    perhapsFinished: 0,
  },
  initial: 'idle',
  states: {
    idle: {
      on: {
        PUT: {
          target: 'putting',
          description: 'it has an item for others',
          meta: { rule: 'QUEUE-10', way: 'normal' },
        },
        TAKE: {
          target: 'taking',
          description: 'it wants an item',
          meta: { rule: 'QUEUE-20', way: 'normal' },
        },
        ENDED: { actions: 'forgetMark', meta: { rule: 'QUEUE-11' } },
      },
    },
    putting: {
      description: 'writes a numbered znode',
      initial: 'writing',
      on: {
        REFUSED: whenExhausted,
        ENDED: {
          target: 'idle',
          actions: 'doubtPut',
          description: 'its session ends: the item may be in the queue',
          meta: { rule: 'QUEUE-11', way: 'error' },
        },
      },
      states: {
        writing: {
          meta: asks(addition),
          on: {
            DONE: [
              whenExhausted,
              {
                target: '#queue.idle',
                actions: 'countPut',
                description: 'the item is in the queue',
                meta: { rule: 'QUEUE-10', way: 'normal' },
              },
            ],
            LOST: { target: 'syncing', meta: { rule: 'QUEUE-11' } },
          },
        },
        syncing: {
          meta: asks({ sync: mark }),
          on: { DONE: { target: 'checking', meta: { rule: 'QUEUE-11' } } },
        },
        checking: {
          meta: asks({ getData: mark }),
          on: {
            ZNODE: [
              whenExhausted,
              {
                guard: 'isMarked',
                target: '#queue.idle',
                actions: 'countPut',
                description: 'the item is in the queue',
                meta: { rule: 'QUEUE-11', way: 'normal' },
              },
              { target: 'writing', meta: { rule: 'QUEUE-11' } },
            ],
          },
        },
      },
    },
    withdrawing,
    taking: {
      description: 'claims the first free item, or waits for one',
      initial: 'looking',
      on: {
        ENDED: { target: '.looking', actions: ['letGo', 'forgetMark'], meta: { rule: 'QUEUE-24' } },
        RELEASE: { target: 'idle', actions: 'letGo', description: 'it gives up', meta: { rule: 'QUEUE-23' } },
      },
      states: {
        looking: {
          meta: asks({ getChildren: folder }),
          on: {
            CHILDREN: [
              { guard: 'hasFree', target: 'claiming', actions: 'choose', meta: { rule: 'QUEUE-20' } },
              { target: 'waiting', meta: { rule: 'QUEUE-20' } },
            ],
          },
        },
        waiting: {
          meta: asks('change'),
          on: { CHANGED: { target: 'looking', meta: { rule: 'QUEUE-20' } } },
        },
        claiming: {
          meta: asks(claim),
          on: {
            DONE: { target: 'reading', meta: { rule: 'QUEUE-21' } },
            REFUSED: { target: 'looking', actions: 'letGo', meta: { rule: 'QUEUE-21' } },
            LOST: { target: 'syncing', meta: { rule: 'QUEUE-21' } },
            RELEASE: {
              target: '#queue.returning.settling',
              description: 'it gives up, and may have a claim',
              meta: { rule: 'QUEUE-23' },
            },
          },
        },
        syncing: {
          meta: asks(syncClaim),
          on: {
            DONE: { target: 'checking', meta: { rule: 'QUEUE-21' } },
            RELEASE: {
              target: '#queue.returning',
              description: 'it gives up, and may have a claim',
              meta: { rule: 'QUEUE-23' },
            },
          },
        },
        checking: {
          meta: asks(ownClaim),
          on: {
            ZNODE: [
              { guard: 'isOwn', target: 'reading', meta: { rule: 'QUEUE-21' } },
              { target: 'looking', actions: 'letGo', meta: { rule: 'QUEUE-21' } },
            ],
            RELEASE: {
              target: '#queue.returning',
              description: 'it gives up, and may have a claim',
              meta: { rule: 'QUEUE-23' },
            },
          },
        },
        reading: {
          meta: asks<QueueContext>(({ item }) => ({ getData: item! })),
          on: {
            ZNODE: {
              target: '#queue.handling',
              description: 'it has one',
              meta: { rule: 'QUEUE-21', way: 'normal' },
            },
            RELEASE: {
              target: '#queue.returning',
              description: 'it gives up, and may have a claim',
              meta: { rule: 'QUEUE-23' },
            },
          },
        },
      },
    },
    handling: {
      description: 'it has the only claim on this item',
      on: {
        FINISH: {
          target: 'finishing',
          description: 'the work is done',
          meta: { rule: 'QUEUE-22', way: 'normal' },
        },
        RELEASE: {
          target: 'returning.deleting',
          description: "it can't do the work",
          meta: { rule: 'QUEUE-23' },
        },
        ENDED: {
          target: 'idle',
          actions: ['letGo', 'forgetMark'],
          description: 'its session ends: others get the item',
          meta: { rule: 'QUEUE-24', way: 'error' },
        },
      },
    },
    finishing: {
      description: 'deletes the item',
      meta: asks<QueueContext>(({ item }) => [{ delete: item! }, { delete: claimOf(item!) }]),
      on: {
        DONE: {
          target: 'idle',
          actions: 'countFinished',
          description: 'the item is gone',
          meta: { rule: 'QUEUE-22', way: 'normal' },
        },
        REFUSED: {
          target: 'idle',
          actions: 'countFinished',
          description: 'the item is gone',
          meta: { rule: 'QUEUE-22', way: 'normal' },
        },
        LOST: {
          target: 'finishing',
          reenter: true,
          description: 'no answer: it deletes again',
          meta: { rule: 'QUEUE-22', way: 'error' },
        },
        ENDED: {
          target: 'idle',
          actions: 'doubtFinished',
          description: 'its session ends: others may get the item',
          meta: { rule: 'QUEUE-24', way: 'error' },
        },
      },
    },
    returning: {
      description: 'gives its claim back',
      initial: 'syncing',
      on: {
        ENDED: {
          target: 'idle',
          actions: ['letGo', 'forgetMark'],
          description: 'others can take the item',
          meta: { rule: 'QUEUE-24' },
        },
      },
      states: {
        /** The claim is still in flight. */
        settling: {
          meta: asks(claim),
          on: {
            DONE: { target: 'syncing', meta: { rule: 'QUEUE-23' } },
            REFUSED: { target: 'syncing', meta: { rule: 'QUEUE-23' } },
            LOST: { target: 'syncing', meta: { rule: 'QUEUE-23' } },
          },
        },
        syncing: {
          meta: asks(syncClaim),
          on: { DONE: { target: 'checking', meta: { rule: 'QUEUE-23' } } },
        },
        checking: {
          meta: asks(ownClaim),
          on: {
            ZNODE: [
              { guard: 'isOwn', target: 'deleting', meta: { rule: 'QUEUE-23' } },
              {
                target: '#queue.idle',
                actions: 'letGo',
                description: 'others can take the item',
                meta: { rule: 'QUEUE-23' },
              },
            ],
          },
        },
        deleting: {
          meta: asks<QueueContext>(({ item }) => ({ delete: claimOf(item!) })),
          on: {
            DONE: {
              target: '#queue.idle',
              actions: 'letGo',
              description: 'others can take the item',
              meta: { rule: 'QUEUE-23' },
            },
            LOST: { target: 'syncing', meta: { rule: 'QUEUE-23' } },
          },
        },
      },
    },
  },
})
