// runner: computes, large
import test from 'ava'
import { membershipRecipe } from '../../../spec/recipes/membership/membership-recipe.js'
import { Member } from '../../../src/client/recipes/member.js'
import type { RecipeClient } from '../../../src/client/recipes/recipe-client.js'
import { besideSpec } from './beside-spec.js'

test('MEMBERSHIP-10 to MEMBERSHIP-35: the code asks for what the machine’s state says, and the invariants hold', async (t) => {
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
  t.deepEqual(
    rules,
    [10, 11, 12, 13, 14, 15, 20, 21].map((rule) => `MEMBERSHIP-${rule}`),
  )
})
