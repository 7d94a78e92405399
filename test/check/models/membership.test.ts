/** The model `membership`: every state, and detected mistakes. */
// runner: computes, large
import test from 'ava'
import { patch } from '../../../spec/variants/patch.js'
import type { Change } from '../../../spec/variants/variant.js'
import { explore } from './explore-model.js'
import { brokenBy, modelOf } from './recipe-models.js'

test('MEMBERSHIP-30 to MEMBERSHIP-35: hold, whatever answers are lost and sessions end', async (t) => {
  const result = await explore(modelOf('membership'))
  t.is(result.verdict, 'holds')
  t.true(result.exhausted)
  t.is(result.distinct, 4146)
})

const alone = { clients: 1, calls: 1, ends: 1, losses: 1, sets: true }

/** Mistakes, each with the rule that it breaks. */
const mistakes: readonly (readonly [rule: string, what: string, change: Change, bounds?: typeof alone])[] = [
  [
    'MEMBERSHIP-30',
    'a member that does nothing when its session ends',
    patch({ states: { listed: { on: { ENDED: null } } } }),
  ],
  [
    'MEMBERSHIP-31',
    'a client that leaves its znode behind',
    patch({
      states: {
        leaving: { states: { looking: { on: { ZNODE: { '#1': { target: '#membership.out' } } } } } },
      },
    }),
  ],
  [
    'MEMBERSHIP-32',
    'a client that deletes whatever znode has its name',
    patch({ states: { leaving: { states: { looking: { on: { ZNODE: 'deleting' } } } } } }),
  ],
  [
    'MEMBERSHIP-33',
    'a client that waits for ever',
    patch({ states: { joining: { states: { waiting: { on: { CHANGED: 'waiting' } } } } } }),
  ],
  [
    'MEMBERSHIP-34',
    'a member that writes into the znode of its last session',
    patch({ states: { changing: { on: { ENDED: '.writing' } } } }),
    alone,
  ],
  [
    'MEMBERSHIP-35',
    'a member that takes a lost write for done',
    patch({ states: { changing: { states: { writing: { on: { LOST: '#membership.listed' } } } } } }),
    alone,
  ],
]
for (const [rule, what, change, bounds] of mistakes)
  test(`${rule}: ${what} is found`, async (t) => {
    t.is(await brokenBy('membership', rule, change, bounds), rule)
  })
