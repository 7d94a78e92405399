// runner: computes
import test from 'ava'
import type { LockContext } from '../../../spec/recipes/lock/lock-machine.js'
import { lockRecipe } from '../../../spec/recipes/lock/lock-recipe.js'
import { numberOf } from '../../../spec/recipes/request.js'
import { acquireLock, type Lock, tryLock } from '../../../src/client/recipes/lock.js'
import type { RecipeClient } from '../../../src/client/recipes/recipe-client.js'
import type { AskingClient } from '../../client/recipes/asking-client.js'
import { besideSpec, type Program } from './beside-spec.js'

function lockProgram(client: AskingClient): Program<LockContext> {
  let lock: Lock | undefined
  let giveUp = new AbortController()
  return {
    call(name) {
      if (name !== 'RELEASE') {
        giveUp = new AbortController()
        lock = undefined
        const contender = { kind: 'lock', data: '', newId: client.newId } as const
        const take = name === 'TRY' ? tryLock : acquireLock
        take(client as unknown as RecipeClient, '/lock', contender, giveUp).then(
          (held) => (lock = held ?? undefined),
          () => {},
        )
      } else if (lock === undefined) giveUp.abort()
      else void lock.release()
      if (name === 'RELEASE') lock = undefined
    },
    ended(t) {
      t.not(lock?.isHeld, true)
      lock = undefined
    },
    compare(t, { value, context }, about) {
      t.is(
        lock?.isHeld ? lock.token : undefined,
        value === 'holding' ? BigInt(numberOf(context.own!)) : undefined,
        about,
      )
    },
  }
}

test('LOCK-10 to LOCK-47: the code asks for what the machine’s state says, and the invariants hold', async (t) => {
  const rules = await besideSpec(t, lockRecipe, { seeds: 150, steps: 60, clients: 3 }, lockProgram)
  t.deepEqual(
    rules,
    [10, 11, 12, 13, 14, 16, 21, 25, 30, 31, 32].map((rule) => `LOCK-${rule}`),
  )
})
