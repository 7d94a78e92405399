// runner: computes, large
import test from 'ava'
import { membershipRecipe } from '../../../spec/recipes/membership/membership-recipe.js'
import { Member } from '../../../src/client/recipes/member.js'
import type { RecipeClient } from '../../../src/client/recipes/recipe-client.js'
import { assertTaken } from '../support/assert-taken.js'
import { besideSpec } from './beside-spec.js'

test('MEMBERSHIP-30, MEMBERSHIP-31, MEMBERSHIP-32, MEMBERSHIP-34, MEMBERSHIP-35: the code asks for what the machine’s state says, and the invariants hold', async (t) => {
  const rules = await besideSpec(t, membershipRecipe, { seeds: 300, steps: 40, clients: 2 }, (client) => {
    let member: Member | undefined
    const left = new Set<Member>()
    const failures: unknown[] = []
    const noteFailure = (of: Member) => (error: unknown) => left.has(of) || failures.push(error)
    return {
      call(name) {
        if (name === 'JOIN') {
          member = new Member(client as unknown as RecipeClient, '/group/mail-1', 'first')
          member.enter().catch(noteFailure(member))
        } else if (name === 'SET') member!.setData('new').catch(noteFailure(member!))
        else {
          left.add(member!)
          void member!.leave()
        }
      },
      compare: (of, _, about) => void of.deepEqual(failures, [], about),
    }
  })
  assertTaken(
    t,
    rules,
    'MEMBERSHIP-10 MEMBERSHIP-11 MEMBERSHIP-12 MEMBERSHIP-13 MEMBERSHIP-14 MEMBERSHIP-15 MEMBERSHIP-20 MEMBERSHIP-21',
  )
})
