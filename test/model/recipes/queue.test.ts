// runner: computes, large
import test from 'ava'
import type { QueueContext } from '../../../spec/recipes/queue/queue-machine.js'
import { queueRecipe } from '../../../spec/recipes/queue/queue-recipe.js'
import { type Item, Queue } from '../../../src/client/recipes/queue.js'
import { SharedFolders } from '../../../src/client/recipes/shared-folders.js'
import type { RecipeClient } from '../../../src/client/recipes/recipe-client.js'
import type { AskingClient } from '../../client/recipes/asking-client.js'
import { assertTaken } from '../support/assert-taken.js'
import { besideSpec, type Program } from './beside-spec.js'

function queueProgram(client: AskingClient): Program<QueueContext> {
  const recipes = client as unknown as RecipeClient
  const folders = new SharedFolders(recipes, client.newId)
  const queue = new Queue(recipes, '/queue', folders)
  const counts = { put: 0, perhapsPut: 0, finished: 0, perhapsFinished: 0 }
  const count = (name: keyof typeof counts) => () => void counts[name]++
  let item: Item | undefined
  let giveUp = new AbortController()
  return {
    call(name) {
      if (name === 'PUT') queue.put('').then(count('put'), count('perhapsPut'))
      else if (name === 'TAKE') {
        giveUp = new AbortController()
        queue.take(giveUp).then(
          (taken) => (item = taken),
          () => {},
        )
      } else {
        if (name === 'FINISH') item!.finish().then(count('finished'), count('perhapsFinished'))
        else if (item === undefined) giveUp.abort()
        else void item.release()
        item = undefined
      }
    },
    ended(t) {
      t.not(item?.isHeld, true)
      item = undefined
    },
    compare(t, { value, context }, about) {
      t.is(item !== undefined, value === 'handling', about)
      const { put, perhapsPut, finished, perhapsFinished } = context
      t.deepEqual(counts, { put, perhapsPut, finished, perhapsFinished }, about)
    },
  }
}

test('QUEUE-30, QUEUE-31: the code asks for what the machine’s state says, and the invariants hold', async (t) => {
  const walks = { seeds: 200, steps: 80, clients: 3, calls: 8 }
  const rules = await besideSpec(t, queueRecipe, walks, queueProgram)
  assertTaken(t, rules, 'QUEUE-10 QUEUE-11 QUEUE-12 QUEUE-20 QUEUE-21 QUEUE-22 QUEUE-23 QUEUE-24')
})
