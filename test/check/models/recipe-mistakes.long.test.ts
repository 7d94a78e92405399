/** The models of recipes detect mistakes: each rule that holds is broken by one. Those of members have a file of their own. */
// runner: computes
import test from 'ava'
import { named } from '../../../spec/notation/named.js'
import type { ValueContext, ValueEvents } from '../../../spec/recipes/value/value-machine.js'
import { type LockContext, type LockEvents, placeIn } from '../../../spec/recipes/lock/lock-machine.js'
import type { RecipeName } from '../../../spec/recipes/recipe.js'
import type { TopicContext, TopicEvents } from '../../../spec/recipes/topic/topic-machine.js'
import { patch } from '../../../spec/variants/patch.js'
import { provide } from '../../../spec/variants/provide.js'
import { variant as curator318 } from '../../../spec/variants/curator-318.js'
import type { Change } from '../../../spec/variants/variant.js'
import { brokenBy } from './recipe-models.js'

const { when } = named<ValueContext, ValueEvents>()
const { when: whenTopic } = named<TopicContext, TopicEvents>()

type Bounds = Readonly<Record<string, number | boolean>>
const few: Bounds = { calls: 1, ends: 1, losses: 1 }

const mistakes: readonly (readonly [
  recipe: RecipeName,
  rule: string,
  what: string,
  change: Change,
  bounds: Bounds,
])[] = [
  [
    'lock',
    'LOCK-40',
    'a client that takes the lock without a look',
    patch({ states: { acquiring: { states: { waiting: { on: { CHANGED: '#lock.holding' } } } } } }),
    { ...few, clients: 3, lag: 0 },
  ],
  [
    'lock',
    'LOCK-43',
    'clients that all watch the first znode',
    provide({
      actions: {
        remember: named<LockContext, LockEvents>().does<'CHILDREN'>((_, { children }) => ({
          ...placeIn(children),
          ahead: children[0]!,
        })),
      },
    }),
    { ...few, clients: 3, lag: 0 },
  ],
  [
    'lock',
    'LOCK-44',
    'a client that misses its turn',
    patch({ states: { acquiring: { states: { waiting: { on: { CHANGED: 'waiting' } } } } } }),
    few,
  ],
  [
    'lock',
    'LOCK-45',
    'a client that creates a znode again after a lost answer',
    patch({ states: { acquiring: { states: { creating: { on: { LOST: 'creating' } } } } } }),
    few,
  ],
  [
    'lock',
    'LOCK-46',
    'a client that waits although it only takes a free lock',
    patch({
      states: { acquiring: { states: { looking: { on: { CHILDREN: { '#4': { target: 'watching' } } } } } } },
    }),
    few,
  ],
  [
    'semaphore',
    'SEMAPHORE-30',
    'a client that takes any change for a free lease',
    patch({
      states: {
        acquiring: {
          states: {
            looking: { on: { CHILDREN: { '#4': { target: '#semaphore.holding', actions: 'remember' } } } },
          },
        },
      },
    }),
    { ...few, clients: 3 },
  ],
  [
    'semaphore',
    'SEMAPHORE-31',
    'a client that doesn’t wait for the answer to its deletion',
    patch({ states: { leaving: { states: { deleting: { on: { LOST: '#semaphore.idle' } } } } } }),
    { ...few, clients: 1 },
  ],
  [
    'semaphore',
    'SEMAPHORE-32',
    'a client that misses its turn',
    patch({ states: { acquiring: { states: { waiting: { on: { CHANGED: 'waiting' } } } } } }),
    { ...few, clients: 3 },
  ],
  [
    'counter',
    'COUNTER-20',
    'a client that adds again after a lost answer',
    patch({ states: { writing: { on: { LOST: 'reading' } } } }),
    { ...few, clients: 1 },
  ],
  [
    'counter',
    'COUNTER-21',
    'a client that never looks whether it has counted',
    patch({ states: { syncing: { on: { DONE: 'syncing' } } } }),
    { ...few, clients: 1 },
  ],
  [
    'counter',
    'COUNTER-22',
    'a client that sets the number whatever it is',
    provide({ guards: { isOther: () => false } }),
    { ...few, clients: 1, sets: true },
  ],
  [
    'barrier',
    'BARRIER-30',
    'a client that opens the gate for others that may be gone',
    curator318.machines['barrier']!,
    few,
  ],
  [
    'barrier',
    'BARRIER-31',
    'a client that waits for nobody at the end',
    patch({ states: { leaving: { states: { looking: { on: { CHILDREN: '#barrier.out' } } } } } }),
    few,
  ],
  [
    'barrier',
    'BARRIER-32',
    'a client that doesn’t see the open gate',
    patch({ states: { entering: { states: { waiting: { on: { CHANGED: 'waiting' } } } } } }),
    few,
  ],
  [
    'queue',
    'QUEUE-30',
    'a client that ignores the claims of others',
    patch({
      states: {
        taking: { states: { claiming: { on: { REFUSED: { target: '#queue.handling', actions: [] } } } } },
      },
    }),
    { ...few, calls: 2 },
  ],
  [
    'queue',
    'QUEUE-31',
    'a client that puts an item in again after a lost answer',
    patch({ states: { putting: { states: { writing: { on: { LOST: 'writing' } } } } } }),
    { calls: 2, ends: 1, losses: 1, clients: 1 },
  ],
  [
    'queue',
    'QUEUE-32',
    'a client that doesn’t hear of new items',
    patch({ states: { taking: { states: { waiting: { on: { CHANGED: 'waiting' } } } } } }),
    few,
  ],
  [
    'topic',
    'TOPIC-30',
    'a client that deletes events without a look at the readers',
    provide({
      guards: {
        hasOld: whenTopic<'CHILDREN'>((_, { children }) => children.some((path) => path.includes('/event-'))),
      },
      actions: {
        chooseOld: named<TopicContext, TopicEvents>().does<'CHILDREN'>((_, { children }) => ({
          old: children.filter((path) => path.includes('/event-')),
        })),
      },
    }),
    { calls: 2, ends: 1, losses: 1 },
  ],
  [
    'topic',
    'TOPIC-31',
    'a reader that doesn’t hear of new events',
    patch({ states: { following: { states: { waiting: { on: { CHANGED: 'waiting' } } } } } }),
    few,
  ],
  [
    'value',
    'VALUE-21',
    'a client that compares only versions',
    provide({
      guards: { isNew: when<'ZNODE'>(({ shown }, { znode }) => shown?.version !== znode?.version) },
    }),
    { calls: 2 },
  ],
  [
    'value',
    'VALUE-22',
    'a client that doesn’t read again',
    patch({ states: { watching: { states: { waiting: { on: { CHANGED: 'waiting' } } } } } }),
    { calls: 1 },
  ],
]
for (const [recipe, rule, what, change, bounds] of mistakes)
  test(`${rule}: ${what} is found`, async (t) => {
    t.is(await brokenBy(recipe, rule, change, bounds), rule)
  })
