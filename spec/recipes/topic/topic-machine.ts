/** The state machine of one client of the publish-subscribe recipe. Events are sequential znodes, and a reader's "place" is its offset. */
import { assign, setup } from 'xstate'
import { type Answer, asks, type Change, isUnordered, numberOf } from '../request.js'
import { findLeftover, withdrawal, withdrawalGuards } from '../withdrawal.js'
import { zero } from '../znodes.js'

export interface TopicContext {
  /** `seen` is the number of the last event read. `told` is the offset that the reader has published in its znode's name. */
  readonly seen: string
  readonly told: string
  /** Events that the reader has found and not read yet. */
  readonly unread: readonly string[]
  /** The znodes that it is about to delete, such as the events that every reader has seen. */
  readonly old: readonly string[]
  /**
   * Whether its marker znode exists. A publish writes `turn` (0, 1, 0, …) there, to detect a lost write's effect (COUNTER-11).
   */
  readonly hasMark: boolean
  readonly turn: number
}

export type TopicEvents =
  | { readonly type: 'PUBLISH' }
  | { readonly type: 'SUBSCRIBE' }
  /** Deletes events that every reader has seen. */
  | { readonly type: 'CLEAN' }
  | Answer

const folder = '/topic'
const mark = `${folder}/{me}`
/** A reader's znode has the number of the last event that it has seen. */
const placeAt = (number: string): string => `${folder}/{me}-at-${number}`
export const isEvent = (path: string): boolean => path.startsWith(`${folder}/event-`) && !isUnordered(path)

const eventsAfter = (children: readonly string[], number: string): readonly string[] =>
  children.filter((path) => isEvent(path) && numberOf(path) > number)

/** The events that every reader has seen. */
function seenByAll(children: readonly string[]): readonly string[] {
  const places = children.filter((path) => path.includes('-at-')).map(numberOf)
  return children.filter((path) => isEvent(path) && places.every((place) => place >= numberOf(path)))
}

const addition = ({ hasMark, turn }: TopicContext): readonly Change[] => [
  { create: `${folder}/event-`, sequential: true },
  hasMark ? { setData: mark, data: turn } : { create: mark, data: turn, ephemeral: true },
]

const { whenExhausted, withdrawing } = withdrawal({
  id: 'topic',
  rule: 'TOPIC-12',
  chosen: ({ old }: TopicContext) => old[0]!,
  fail: 'forgetMark',
})

export const topicMachine = setup({
  types: { context: {} as TopicContext, events: {} as TopicEvents },
  guards: {
    isMarked: ({ context, event }) => event.type === 'ZNODE' && event.znode?.data === context.turn,
    ...withdrawalGuards,
    hasNoPlace: ({ context, event }) =>
      event.type === 'CHILDREN' && !event.children.includes(placeAt(context.told)),
    hasNew: ({ context, event }) =>
      event.type === 'CHILDREN' && eventsAfter(event.children, context.seen).length > 0,
    hasMore: ({ context, event }) =>
      event.type === 'ZNODE' && event.znode !== null && context.unread.length > 1,
    hasOld: ({ event }) => event.type === 'CHILDREN' && seenByAll(event.children).length > 0,
    isThere: ({ event }) => event.type === 'ZNODE' && event.znode !== null,
  },
  actions: {
    flipMark: assign(({ context }) => ({ hasMark: true, turn: 1 - context.turn })),
    forgetMark: assign({ hasMark: false, turn: 0 }),
    beginHere: assign(({ event }) => {
      const last = event.type === 'CHILDREN' ? event.children.findLast(isEvent) : undefined
      return { seen: last === undefined ? zero : numberOf(last) }
    }),
    find: assign(({ context, event }) =>
      event.type === 'CHILDREN' ? { unread: eventsAfter(event.children, context.seen) } : {},
    ),
    chooseOld: assign(({ event }) => (event.type === 'CHILDREN' ? { old: seenByAll(event.children) } : {})),
    show: assign(({ context }) => ({ seen: numberOf(context.unread[0]!), unread: context.unread.slice(1) })),
    tell: assign(({ context }) => ({ told: context.seen })),
    chooseLeftover: assign({ old: (heard) => [findLeftover(heard)!] }),
    letGo: assign({ old: [] }),
    restart: assign({ seen: zero, told: zero, unread: [], old: [], hasMark: false, turn: 0 }),
  },
}).createMachine({
  id: 'topic',
  description: 'Events that every subscriber gets',
  context: { seen: zero, told: zero, unread: [], old: [], hasMark: false, turn: 0 },
  initial: 'idle',
  states: {
    idle: {
      on: {
        PUBLISH: {
          target: 'publishing',
          description: 'it has an event',
          meta: { rule: 'TOPIC-10', way: 'normal' },
        },
        SUBSCRIBE: {
          target: 'joining',
          description: 'it subscribes',
          meta: { rule: 'TOPIC-20', way: 'normal' },
        },
        CLEAN: { target: 'cleaning', description: 'it tidies up', meta: { rule: 'TOPIC-11' } },
        ENDED: { actions: 'forgetMark', meta: { rule: 'TOPIC-10' } },
      },
    },
    publishing: {
      description: 'writes a numbered znode',
      initial: 'writing',
      on: {
        REFUSED: whenExhausted,
        ENDED: {
          target: 'idle',
          actions: 'forgetMark',
          description: 'its session ends: the event may be stored',
          meta: { rule: 'TOPIC-10', way: 'error' },
        },
      },
      states: {
        writing: {
          meta: asks(addition),
          on: {
            DONE: [
              whenExhausted,
              {
                target: '#topic.idle',
                actions: 'flipMark',
                description: 'the event is stored',
                meta: { rule: 'TOPIC-10', way: 'normal' },
              },
            ],
            LOST: { target: 'syncing', meta: { rule: 'TOPIC-10' } },
          },
        },
        syncing: {
          meta: asks({ sync: mark }),
          on: { DONE: { target: 'checking', meta: { rule: 'TOPIC-10' } } },
        },
        checking: {
          meta: asks({ getData: mark }),
          on: {
            ZNODE: [
              whenExhausted,
              {
                guard: 'isMarked',
                target: '#topic.idle',
                actions: 'flipMark',
                description: 'the event is stored',
                meta: { rule: 'TOPIC-10', way: 'normal' },
              },
              { target: 'writing', meta: { rule: 'TOPIC-10' } },
            ],
          },
        },
      },
    },
    withdrawing,
    cleaning: {
      description: 'deletes what all have read',
      initial: 'looking',
      on: { ENDED: { target: '.looking', actions: 'restart', meta: { rule: 'TOPIC-11' } } },
      states: {
        looking: {
          meta: asks({ getChildren: folder }),
          on: {
            CHILDREN: [
              { guard: 'hasOld', target: 'deleting', actions: 'chooseOld', meta: { rule: 'TOPIC-11' } },
              { target: '#topic.idle', description: 'nothing old is left', meta: { rule: 'TOPIC-11' } },
            ],
          },
        },
        deleting: {
          meta: asks<TopicContext>(({ old }) => old.map((path) => ({ delete: path }))),
          on: {
            DONE: { target: 'looking', actions: 'letGo', meta: { rule: 'TOPIC-11' } },
            REFUSED: { target: 'looking', actions: 'letGo', meta: { rule: 'TOPIC-11' } },
            LOST: { target: 'looking', actions: 'letGo', meta: { rule: 'TOPIC-11' } },
          },
        },
      },
    },
    joining: {
      description: 'marks where it begins to read',
      initial: 'creating',
      on: { ENDED: { target: '.creating', actions: 'restart', meta: { rule: 'TOPIC-24' } } },
      states: {
        creating: {
          meta: asks([{ create: placeAt(zero), ephemeral: true }]),
          on: {
            DONE: { target: 'looking', meta: { rule: 'TOPIC-20' } },
            REFUSED: { target: 'looking', meta: { rule: 'TOPIC-20' } },
            LOST: { target: 'creating', reenter: true, meta: { rule: 'TOPIC-20' } },
          },
        },
        looking: {
          meta: asks({ getChildren: folder }),
          on: {
            CHILDREN: {
              target: '#topic.following.looking',
              actions: 'beginHere',
              description: 'its place is stored',
              meta: { rule: 'TOPIC-21', way: 'normal' },
            },
          },
        },
      },
    },
    following: {
      description: 'reads each event in order',
      initial: 'looking',
      on: {
        ENDED: {
          target: 'joining',
          actions: 'restart',
          description: 'its session ends: it joins again, and may miss events',
          meta: { rule: 'TOPIC-24', way: 'error' },
        },
      },
      states: {
        looking: {
          meta: asks({ getChildren: folder }),
          on: {
            CHILDREN: [
              {
                guard: 'hasNoPlace',
                target: '#topic.joining',
                actions: 'restart',
                description: 'its place is gone: it joins again, and may miss events',
                meta: { rule: 'TOPIC-24', way: 'error' },
              },
              { guard: 'hasNew', target: 'reading', actions: 'find', meta: { rule: 'TOPIC-22' } },
              { target: 'waiting', meta: { rule: 'TOPIC-22' } },
            ],
          },
        },
        reading: {
          meta: asks<TopicContext>(({ unread }) => ({ getData: unread[0]! })),
          on: {
            ZNODE: [
              {
                guard: 'hasMore',
                target: 'reading',
                reenter: true,
                actions: 'show',
                meta: { rule: 'TOPIC-22' },
              },
              { guard: 'isThere', target: 'telling', actions: 'show', meta: { rule: 'TOPIC-23' } },
            ],
          },
        },
        telling: {
          meta: asks<TopicContext>(({ seen, told }) => [
            { create: placeAt(seen), ephemeral: true },
            { delete: placeAt(told) },
          ]),
          on: {
            DONE: { target: 'looking', actions: 'tell', meta: { rule: 'TOPIC-23' } },
            REFUSED: { target: 'looking', actions: 'tell', meta: { rule: 'TOPIC-23' } },
            LOST: { target: 'telling', reenter: true, meta: { rule: 'TOPIC-23' } },
          },
        },
        waiting: {
          meta: asks('change'),
          on: { CHANGED: { target: 'looking', meta: { rule: 'TOPIC-22' } } },
        },
      },
    },
  },
})
