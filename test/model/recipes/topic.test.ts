// runner: computes, large
import test from 'ava'
import { topicRecipe } from '../../../spec/recipes/topic/topic-recipe.js'
import { Marks } from '../../../src/client/recipes/marks.js'
import type { RecipeClient } from '../../../src/client/recipes/recipe-client.js'
import { Topic } from '../../../src/client/recipes/topic.js'
import { assertTaken } from '../support/assert-taken.js'
import { besideSpec } from './beside-spec.js'

/** What a call reports when the machine returns from a state to `idle`. */
function outcomeOf(state: string, hasSessionEnded: boolean): string {
  if (state.startsWith('cleaning')) return 'cleaned'
  return state.startsWith('publishing') && !hasSessionEnded ? 'published' : 'failed'
}

test('TOPIC-30: the code asks for what the machine’s state says, and the invariants hold', async (t) => {
  const walks = { seeds: 200, steps: 80, clients: 3, calls: 8 }
  const rules = await besideSpec(t, topicRecipe, walks, (client) => {
    const recipes = client as unknown as RecipeClient
    const marks = new Marks(recipes, client.newId)
    const topic = new Topic(recipes, '/topic', client.newId, marks)
    let [ends, gaps] = [0, 0]
    let before = { value: 'idle', ends }
    const outcomes: string[] = []
    const note = (outcome: string) => () => void outcomes.push(outcome)
    return {
      call(name) {
        if (name === 'PUBLISH') topic.publish('').then(note('published'), note('failed'))
        else if (name === 'CLEAN') topic.clean().then(note('cleaned'), note('failed'))
        else
          void topic.subscribe().then(async (events) => {
            for await (const event of events) t.true(event === null ? ++gaps <= ends : event.length === 0)
          })
      },
      ended: () => void ends++,
      compare(of, { value }, about) {
        const returns = value === 'idle' && before.value !== 'idle'
        of.deepEqual(outcomes.splice(0), returns ? [outcomeOf(before.value, ends > before.ends)] : [], about)
        before = { value, ends }
      },
    }
  })
  assertTaken(t, rules, 'TOPIC-10 TOPIC-11 TOPIC-12 TOPIC-20 TOPIC-21 TOPIC-22 TOPIC-23 TOPIC-24')
})
