// runner: computes
import test from 'ava'
import { type SemaphoreContext, leases } from '../../../spec/recipes/semaphore/semaphore-machine.js'
import { semaphoreRecipe } from '../../../spec/recipes/semaphore/semaphore-recipe.js'
import type { Held } from '../../../src/client/recipes/held.js'
import { waitForLease } from '../../../src/client/recipes/semaphore.js'
import type { RecipeClient } from '../../../src/client/recipes/recipe-client.js'
import type { AskingClient } from '../../client/recipes/asking-client.js'
import { assertTaken } from '../support/assert-taken.js'
import { besideSpec, type Program } from './beside-spec.js'

function leaseProgram(client: AskingClient): Program<SemaphoreContext> {
  let held: Held | undefined
  let giveUp = new AbortController()
  return {
    call(name) {
      if (name === 'ACQUIRE') {
        giveUp = new AbortController()
        held = undefined
        const recipeClient = client as unknown as RecipeClient
        waitForLease(recipeClient, '/leases', leases, client.newId, giveUp).then(
          (lease) => (held = lease),
          () => {},
        )
      } else if (held === undefined) giveUp.abort()
      else void held.release()
      if (name === 'RELEASE') held = undefined
    },
    ended(t) {
      t.not(held?.isHeld, true)
      held = undefined
    },
    compare(t, { value }, about) {
      t.is(held?.isHeld === true, value === 'holding', about)
    },
  }
}

test('SEMAPHORE-30, SEMAPHORE-31, SEMAPHORE-33: the code asks for what the machine’s state says, and the invariants hold', async (t) => {
  const rules = await besideSpec(t, semaphoreRecipe, { seeds: 150, steps: 60, clients: 3 }, leaseProgram)
  assertTaken(
    t,
    rules,
    'SEMAPHORE-10 SEMAPHORE-11 SEMAPHORE-12 SEMAPHORE-13 SEMAPHORE-14 SEMAPHORE-16 SEMAPHORE-17 SEMAPHORE-20 SEMAPHORE-21',
  )
})
