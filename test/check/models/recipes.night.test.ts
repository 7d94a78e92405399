/** Every state of each recipe at its default bounds, and of three clients with a lost answer and an ended session. */
// runner: computes
import test from 'ava'
import { recipeNames } from '../../../spec/recipes/recipe.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { builtInRecipes } from '../../../src/check/models/recipes/built-in-recipes.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { sourceOf } from '../../../src/check/io/requested-space.js'
import { explore } from './explore-model.js'
import { modelOf } from './recipe-models.js'

const numbered = builtInRecipes.filter(({ bounds }) => 'exhaustion' in bounds).map(({ name }) => name)
const three = { clients: 3, calls: 1, ends: 1, losses: 1, abandoned: 0 }

for (const [size, names, bounds] of [
  ['its default bounds', recipeNames, {}],
  ['three clients', recipeNames, three],
  ['the end of the counter', numbered, { exhaustion: true }],
] as const)
  for (const name of names)
    test(`${name} holds at ${size}`, async (t) => {
      t.timeout(900_000)
      const result = await explore(modelOf(name, bounds))
      t.is(result.verdict, 'holds')
      t.true(result.exhausted)
    })

test('two threads find the states that one finds', async (t) => {
  const bounds = defaultsOf(builtInModels.find(({ name }) => name === 'semaphore')!)
  const request = { model: 'semaphore', bounds }
  const [one, two] = [1, 2].map((workers) => exploreSpace(sourceOf(request), { request, workers }))
  t.deepEqual((await two!).levels, (await one!).levels)
})

for (const name of ['counter', 'membership'] as const)
  test(`${name} holds when clients also set its data`, async (t) => {
    t.timeout(900_000)
    const result = await explore(modelOf(name, { calls: 1, sets: true }))
    t.is(result.verdict, 'holds')
    t.true(result.exhausted)
  })

test('each recipe of the spec has a model', (t) => {
  t.deepEqual(
    builtInRecipes.map(({ name }) => name),
    [...recipeNames],
  )
})
