/**
 * The state machine of one client of the shared counter recipe: a compare-and-set loop. Each write also updates the client's own
 * "mark" znode, which shows after a lost reply whether the write took effect.
 */
import { assign, setup } from 'xstate'
import { type Answer, asks, type Change } from '../request.js'

export interface CounterContext {
  /** The value and version that the client has read. */
  readonly value: number
  readonly version: string
  /** Whether the client's mark exists. */
  readonly hasMark: boolean
  /** What the client writes into its mark next: 0 and 1 in turn. */
  readonly turn: number
  /** Whether it sets the number to 2 if that is 1, instead of adding 1. So either change adds 1 to the sum (COUNTER-14). */
  readonly isSetting: boolean
  /** How many changes have certainly taken effect, and how many may have. */
  readonly counted: number
  readonly unsure: number
}

export type CounterEvents = { readonly type: 'ADD' } | { readonly type: 'SET' } | Answer

const counter = '/hits'
const mark = '/hits/{me}'
/** The number that the application names when it sets another. */
export const expected = 1

/** Both take effect, or none. */
function change({ value, version, hasMark, turn, isSetting }: CounterContext): readonly Change[] {
  return [
    { setData: counter, data: isSetting ? 2 : value + 1, version },
    hasMark ? { setData: mark, data: turn } : { create: mark, data: turn, ephemeral: true },
  ]
}

export const counterMachine = setup({
  types: { context: {} as CounterContext, events: {} as CounterEvents },
  guards: {
    isOther: ({ context, event }) =>
      event.type === 'ZNODE' && context.isSetting && event.znode!.data !== expected,
    isMarked: ({ context, event }) => event.type === 'ZNODE' && event.znode?.data === context.turn,
  },
  actions: {
    remember: assign(({ event }) =>
      event.type === 'ZNODE' ? { value: event.znode!.data as number, version: event.znode!.version } : {},
    ),
    count: assign(({ context }) => ({
      hasMark: true,
      turn: 1 - context.turn,
      counted: context.counted + 1,
      value: 0,
      version: '',
      isSetting: false,
    })),
    doubt: assign(({ context }) => ({
      hasMark: false,
      turn: 0,
      unsure: context.unsure + 1,
      value: 0,
      version: '',
      isSetting: false,
    })),
    set: assign({ isSetting: true }),
    giveUp: assign({ isSetting: false }),
    forgetMark: assign({ hasMark: false, turn: 0 }),
  },
}).createMachine({
  id: 'counter',
  description: 'A client and a counter',
  context: { value: 0, version: '', hasMark: false, turn: 0, isSetting: false, counted: 0, unsure: 0 },
  initial: 'idle',
  states: {
    idle: {
      on: {
        ADD: {
          target: 'reading',
          description: 'it adds to the number',
          meta: { rule: 'COUNTER-10', way: 'normal' },
        },
        SET: {
          target: 'reading',
          actions: 'set',
          description: 'it sets the number',
          meta: { rule: 'COUNTER-14', way: 'normal' },
        },
        ENDED: { actions: 'forgetMark', meta: { rule: 'COUNTER-11' } },
      },
    },
    reading: {
      description: 'reads the number and its version',
      meta: asks({ getData: counter }),
      on: {
        ZNODE: [
          {
            guard: 'isOther',
            target: 'catchingUp',
            description: 'the number is not the expected one',
            meta: { rule: 'COUNTER-14' },
          },
          {
            target: 'writing',
            actions: 'remember',
            description: 'it knows the version',
            meta: { rule: 'COUNTER-10', way: 'normal' },
          },
        ],
        ENDED: {
          target: 'reading',
          reenter: true,
          actions: 'forgetMark',
          description: 'its session ends',
          meta: { rule: 'COUNTER-11', way: 'error' },
        },
      },
    },
    /** The number isn't the expected one, or the client's server is behind. */
    catchingUp: {
      description: 'its server may be behind',
      meta: asks({ sync: counter }),
      on: {
        DONE: {
          target: 'readingAgain',
          description: 'its server has caught up',
          meta: { rule: 'COUNTER-14' },
        },
        ENDED: { actions: 'forgetMark', meta: { rule: 'COUNTER-11' } },
      },
    },
    readingAgain: {
      meta: asks({ getData: counter }),
      on: {
        ZNODE: [
          {
            guard: 'isOther',
            target: 'idle',
            actions: 'giveUp',
            description: 'it is still another: nothing is written',
            meta: { rule: 'COUNTER-14' },
          },
          {
            target: 'writing',
            actions: 'remember',
            description: 'now it is the expected one',
            meta: { rule: 'COUNTER-14' },
          },
        ],
        ENDED: { actions: 'forgetMark', meta: { rule: 'COUNTER-11' } },
      },
    },
    writing: {
      description: 'writes, if the version is still the same',
      meta: asks(change),
      on: {
        DONE: {
          target: 'idle',
          actions: 'count',
          description: 'the new number is stored',
          meta: { rule: 'COUNTER-10', way: 'normal' },
        },
        REFUSED: {
          target: 'reading',
          description: 'another client was faster: again',
          meta: { rule: 'COUNTER-10', way: 'error' },
        },
        LOST: { target: 'syncing', description: 'no answer', meta: { rule: 'COUNTER-12', way: 'error' } },
        ENDED: {
          target: 'idle',
          actions: 'doubt',
          description: 'its session ends: nobody can know',
          meta: { rule: 'COUNTER-13', way: 'error' },
        },
      },
    },
    syncing: {
      description: 'was it written?',
      meta: asks({ sync: mark }),
      on: {
        DONE: {
          target: 'checking',
          description: 'its server has the newest data',
          meta: { rule: 'COUNTER-12', way: 'error' },
        },
        ENDED: {
          target: 'idle',
          actions: 'doubt',
          description: 'its session ends: nobody can know',
          meta: { rule: 'COUNTER-13', way: 'error' },
        },
      },
    },
    checking: {
      description: 'looks for its mark',
      meta: asks({ getData: mark }),
      on: {
        ZNODE: [
          {
            guard: 'isMarked',
            target: 'idle',
            actions: 'count',
            description: 'it was written',
            meta: { rule: 'COUNTER-12', way: 'error' },
          },
          {
            target: 'reading',
            description: 'it was not written: again',
            meta: { rule: 'COUNTER-12', way: 'error' },
          },
        ],
        ENDED: {
          target: 'idle',
          actions: 'doubt',
          description: 'its session ends: nobody can know',
          meta: { rule: 'COUNTER-13', way: 'error' },
        },
      },
    },
  },
})
