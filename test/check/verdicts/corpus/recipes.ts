/** Changes of recipes, whose clients compete, lose answers, and leave sessions behind. */
import type { CounterContext, counterMachine } from '../../../../spec/recipes/counter/counter-machine.js'
import type { valueMachine } from '../../../../spec/recipes/value/value-machine.js'
import { asks } from '../../../../spec/recipes/request.js'
import { patch, provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'

export const recipes: readonly Case[] = [
  {
    change: 'a client of a lock tries again when an answer is lost, without a look',
    why: 'its first znode may exist, and then it waits for itself',
    model: 'lock',
    bounds: { clients: 1 },
    machines: {
      lock: patch({
        states: {
          acquiring: { states: { creating: { on: { LOST: { target: 'creating', reenter: true } } } } },
        },
      }),
    },
    verdict: 'violated',
  },
  {
    change: 'a client looks at the whole lock again after each change',
    why: 'what it sees then is newer, and it costs only requests',
    model: 'lock',
    bounds: { clients: 2 },
    machines: {
      lock: patch({
        states: { acquiring: { states: { waiting: { on: { CHANGED: { target: 'looking' } } } } } },
      }),
    },
    verdict: 'holds',
    isLong: true,
  },
  {
    change: 'a client has the lock as soon as the one before it is gone, of two',
    why: 'nobody is before the one before it',
    model: 'lock',
    bounds: { clients: 2 },
    machines: {
      lock: patch({
        states: {
          acquiring: { states: { watching: { on: { ZNODE: { '#2': { target: '#lock.holding' } } } } } },
        },
      }),
    },
    verdict: 'holds',
    isLong: true,
  },
  {
    change: 'a client has the lock as soon as the one before it is gone, of three',
    why: 'the one before it may have stopped waiting, while the first one still holds the lock',
    model: 'lock',
    bounds: { clients: 3, calls: 1 },
    machines: {
      lock: patch({
        states: {
          acquiring: { states: { watching: { on: { ZNODE: { '#2': { target: '#lock.holding' } } } } } },
        },
      }),
    },
    verdict: 'violated',
    isLong: true,
  },
  {
    change: 'a client of a lock reads without a sync after a lost answer',
    why: 'the server that it has now may be behind, so the client creates a second znode',
    model: 'lock',
    bounds: { clients: 1 },
    machines: {
      lock: patch({
        states: { acquiring: { states: { creating: { on: { LOST: { target: 'looking' } } } } } },
      }),
    },
    verdict: 'violated',
  },
  {
    change: 'a counter is written without its version',
    why: 'two clients that have read the same value add one together',
    model: 'counter',
    bounds: { clients: 2, calls: 1 },
    machines: {
      counter: patch<typeof counterMachine>({
        states: {
          writing: {
            meta: asks<CounterContext>(({ value, turn }) => [
              { setData: '/hits', data: value + 1 },
              { create: '/hits/{me}', data: turn, ephemeral: true },
            ]),
          },
        },
      }),
    },
    verdict: 'violated',
  },
  {
    change: 'a client adds again if it does not know whether it has',
    why: 'it has a mark, which would have told',
    model: 'counter',
    bounds: { clients: 1, losses: 1 },
    machines: {
      counter: patch({ states: { writing: { on: { LOST: { target: 'reading' } } } } }),
    },
    verdict: 'violated',
  },
  {
    change: 'a client shows a value again that is the same',
    why: 'the application sees no older one',
    model: 'value',
    bounds: { clients: 2 },
    machines: { value: provide({ guards: { isNew: () => true } }) },
    verdict: 'not exercised',
  },
  {
    change: 'a client shows the value once, and waits for nothing',
    why: 'it never shows the newest',
    model: 'value',
    bounds: { clients: 2, calls: 1 },
    machines: {
      value: patch({ states: { watching: { states: { waiting: { on: { CHANGED: null } } } } } }),
    },
    verdict: 'violated',
  },
  {
    change: 'a client of a lock asks for the newest state after each change',
    why: 'it waits a little longer, and sees no less',
    model: 'lock',
    bounds: { clients: 2 },
    machines: {
      lock: patch({
        states: { acquiring: { states: { waiting: { on: { CHANGED: { target: 'syncing' } } } } } },
      }),
    },
    verdict: 'holds',
    isLong: true,
  },
  {
    change: 'a client of a lock asks for the newest state after it has lined up',
    why: 'its server shows its own znode in any case',
    model: 'lock',
    bounds: { clients: 2 },
    machines: {
      lock: patch({
        states: { acquiring: { states: { creating: { on: { DONE: { target: 'syncing' } } } } } },
      }),
    },
    verdict: 'holds',
    isLong: true,
  },
  {
    change: 'a client that is refused an item looks whether it has it all the same',
    why: 'it finds that it has not, and looks for another one as before',
    model: 'queue',
    bounds: { clients: 2 },
    machines: {
      queue: patch({
        states: {
          taking: { states: { claiming: { on: { REFUSED: { target: 'syncing', actions: null } } } } },
        },
      }),
    },
    verdict: 'holds',
    isLong: true,
  },
  {
    change: 'a client writes a value over the old one, and never replaces its znode',
    why: 'others see the same',
    model: 'value',
    bounds: { clients: 2 },
    machines: {
      value: patch<typeof valueMachine>({
        states: { replacing: { meta: asks({ setData: '/config', data: 'new' }) } },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a member that is not sure whether it has left deletes its name again, without a look',
    why: 'by now it can be the name of another one',
    model: 'membership',
    bounds: { clients: 2 },
    machines: {
      membership: patch({
        states: {
          leaving: { states: { deleting: { on: { LOST: { target: 'deleting', reenter: true } } } } },
        },
      }),
    },
    verdict: 'violated',
  },
]
