// runner: computes, large
import test from 'ava'
import { type BarrierContext, size } from '../../../spec/recipes/barrier/barrier-machine.js'
import { barrierRecipe } from '../../../spec/recipes/barrier/barrier-recipe.js'
import { enterBarrier } from '../../../src/client/recipes/barrier.js'
import type { Held } from '../../../src/client/recipes/held.js'
import type { RecipeClient } from '../../../src/client/recipes/recipe-client.js'
import type { AskingClient } from '../../client/recipes/asking-client.js'
import { assertTaken } from '../support/assert-taken.js'
import { besideSpec, type Program } from './beside-spec.js'

function barrierProgram(client: AskingClient): Program<BarrierContext> {
  let place: Held | undefined
  return {
    call(name) {
      if (name === 'ENTER')
        void enterBarrier(client as unknown as RecipeClient, '/barrier', size, client.newId).then(
          (held) => (place = held),
          () => {},
        )
      else {
        void place!.release()
        place = undefined
      }
    },
    ended(t) {
      t.not(place?.isHeld, true)
      place = undefined
    },
    compare(t, { value }, about) {
      t.is(place !== undefined, value === 'in', about)
    },
  }
}

test('BARRIER-30, BARRIER-31, BARRIER-33, BARRIER-34: the code asks for what the machine’s state says, and the invariants hold', async (t) => {
  const walks = { seeds: 150, steps: 80, clients: 3, calls: 5 }
  const rules = await besideSpec(t, barrierRecipe, walks, barrierProgram)
  assertTaken(
    t,
    rules,
    'BARRIER-10 BARRIER-11 BARRIER-12 BARRIER-14 BARRIER-15 BARRIER-20 BARRIER-21 BARRIER-22',
  )
})
