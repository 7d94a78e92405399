// runner: computes, large
import test from 'ava'
import { counterRecipe } from '../../../spec/recipes/counter/counter-recipe.js'
import { Counter } from '../../../src/client/recipes/counter.js'
import { Marks } from '../../../src/client/recipes/marks.js'
import type { RecipeClient } from '../../../src/client/recipes/recipe-client.js'
import { assertTaken } from '../support/assert-taken.js'
import { besideSpec } from './beside-spec.js'

test('COUNTER-20, COUNTER-22: the code asks for what the machine’s state says, and the invariants hold', async (t) => {
  const walks = { seeds: 300, steps: 60, clients: 2, calls: 5 }
  const rules = await besideSpec(t, counterRecipe, walks, (client) => {
    const recipes = client as unknown as RecipeClient
    const marks = new Marks(recipes, client.newId)
    const counter = new Counter(recipes, '/hits', marks)
    let [counted, unsure] = [0, 0]
    return {
      call(name) {
        const change = name === 'ADD' ? counter.add() : counter.set(2, { expected: 1 })
        change.then(
          (done) => (counted += Number(done !== false)),
          () => unsure++,
        )
      },
      compare(of, { context }, about) {
        of.deepEqual([counted, unsure], [context.counted, context.unsure], about)
      },
    }
  })
  assertTaken(t, rules, 'COUNTER-10 COUNTER-11 COUNTER-12 COUNTER-13 COUNTER-14')
})
