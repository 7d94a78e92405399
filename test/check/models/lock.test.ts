/** The model `lock`: every state of two clients, and detected mistakes. */
// runner: computes
import test from 'ava'
import type { LockContext } from '../../../spec/recipes/lock/lock-machine.js'
import { lockRecipe } from '../../../spec/recipes/lock/lock-recipe.js'
import { firstWorld, type RecipeWorld } from '../../../spec/recipes/recipe-world.js'
import { patch } from '../../../spec/variants/patch.js'
import { explore, firstBroken } from './explore-model.js'
import { brokenBy, modelOf } from './recipe-models.js'
import { inGate } from '../../support/skips.js'

inGate(test)(
  'LOCK-40 to LOCK-46: hold for two clients, whatever answers are lost and sessions end',
  async (t) => {
    const result = await explore(modelOf('lock'))
    t.is(result.verdict, 'holds')
    t.true(result.exhausted)
    t.is(result.distinct, 17767)
  },
)

test('LOCK-22: two clients may think that they hold the lock', async (t) => {
  const [rule, , steps] = await firstBroken(modelOf('lock', { alone: true }))
  t.deepEqual([rule, steps], ['LOCK-22', 7])
})

test('LOCK-42: a client that doesn’t wait for the answer to its deletion is found', async (t) => {
  const mistake = patch({ states: { leaving: { states: { deleting: { on: { LOST: '#lock.idle' } } } } } })
  t.is(await brokenBy('lock', 'LOCK-42', mistake), 'LOCK-42')
})

test('LOCK-41: a client also holds the lock in a state that a variant adds within `holding`', (t) => {
  const { broken } = lockRecipe.invariants.find(({ rule }) => rule === 'LOCK-41')!
  const world = (value: string) => firstWorld(1, value, { own: '/lock/a', ahead: null, isReader: false })
  for (const value of ['holding', 'holding.writing']) {
    const lost = world(value) as RecipeWorld<LockContext>
    t.not(broken(lost, lost, { kind: 'expire abandoned' }), null, value)
  }
})

inGate(test)(
  'LOCK-25, SEMAPHORE-16, MEMBERSHIP-15: all rules hold if an operator deletes znodes, unless a client ignores it',
  async (t) => {
    const recipes = [
      ['lock', 'holding', 'LOCK-47', { calls: 1 }],
      ['semaphore', 'holding', 'SEMAPHORE-30', { lag: 0 }],
      ['membership', 'listed', 'MEMBERSHIP-30', { sets: true, abandoned: 0 }],
    ] as const
    for (const [name, state, rule, bounds] of recipes) {
      const deleting = { ...bounds, deletions: true }
      t.is((await explore(modelOf(name, deleting))).verdict, 'holds', name)
      const ignoring = patch({ states: { [state]: { on: { DELETED: state } } } })
      t.is(await brokenBy(name, rule, ignoring, deleting), rule)
    }
  },
)
