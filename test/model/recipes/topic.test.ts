// runner: computes, large
import test from 'ava'
import { topicRecipe } from '../../../spec/recipes/topic/topic-recipe.js'
import { Marks } from '../../../src/client/recipes/marks.js'
import type { RecipeClient } from '../../../src/client/recipes/recipe-client.js'
import { Topic } from '../../../src/client/recipes/topic.js'
import { besideSpec } from './beside-spec.js'

test('TOPIC-10 to TOPIC-30: the code asks for what the machine’s state says, and the invariants hold', async (t) => {
  const walks = { seeds: 200, steps: 80, clients: 3, calls: 8 }
  const rules = await besideSpec(t, topicRecipe, walks, (client) => {
    const recipes = client as unknown as RecipeClient
    const marks = new Marks(recipes, client.newId)
    const topic = new Topic(recipes, '/topic', client.newId, marks)
    let [ends, gaps] = [0, 0]
    return {
      call(name) {
        if (name === 'PUBLISH') topic.publish('').catch(() => {})
        else if (name === 'CLEAN') topic.clean().catch(() => {})
        else
          void topic.subscribe().then(async (events) => {
            for await (const event of events) t.true(event === null ? ++gaps <= ends : event.length === 0)
          })
      },
      ended: () => void ends++,
      compare() {},
    }
  })
  t.deepEqual(
    rules,
    [10, 11, 12, 20, 21, 22, 23, 24].map((rule) => `TOPIC-${rule}`),
  )
})
