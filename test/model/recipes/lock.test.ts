// runner: computes
import test from 'ava'
import type { LockContext } from '../../../spec/recipes/lock/lock-machine.js'
import { lockRecipe } from '../../../spec/recipes/lock/lock-recipe.js'
import { numberOf } from '../../../spec/recipes/request.js'
import { acquireLock, type Lock, tryLock } from '../../../src/client/recipes/lock.js'
import type { RecipeClient } from '../../../src/client/recipes/recipe-client.js'
import type { AskingClient } from '../../client/recipes/asking-client.js'
import { assertTaken } from '../support/assert-taken.js'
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

test('LOCK-40, LOCK-41, LOCK-42, LOCK-43, LOCK-45, LOCK-46, LOCK-47: the code asks for what the machine’s state says, and the invariants hold', async (t) => {
  const rules = await besideSpec(t, lockRecipe, { seeds: 150, steps: 60, clients: 3 }, lockProgram)
  assertTaken(
    t,
    rules,
    'LOCK-10 LOCK-11 LOCK-12 LOCK-13 LOCK-14 LOCK-16 LOCK-21 LOCK-25 LOCK-30 LOCK-31 LOCK-32',
  )
})
