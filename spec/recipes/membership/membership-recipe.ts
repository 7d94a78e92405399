/** The group membership recipe as input for the model checker. Its clients compete for one name, as a process and its restart do. */
import { statement } from '../../notation/invariant.js'
import { clientsIn, isIn, isUnaware, type Recipe, znodesIn } from '../recipe.js'
import type { RecipeWorld } from '../recipe-world.js'
import { type MemberContext, membershipMachine } from './membership-machine.js'

/** The client whose present session owns the znode; null if there is none. */
function ownerIn({ znodes: [now = []] }: RecipeWorld): number | null {
  const [znode] = now
  return znode === undefined || znode.isFormer ? null : znode.client
}

/**
 * `listed` is the state of a member. `isUnaware` excuses a client that has lost its session or znode, and doesn't know it yet.
 */
export const membershipRecipe: Recipe<MemberContext> = {
  name: 'membership',
  machine: membershipMachine,
  calls: { JOIN: 'wants to be a member', LEAVE: 'wants to leave', SET: 'changes its data' },
  watchesOwnIn: 'listed',
  invariants: [
    statement('MEMBERSHIP-30', 'a member whose session lives has a znode of that session', (world) =>
      world.clients.every(
        (client, at) => !isIn(client.value, 'listed') || isUnaware(client) || ownerIn(world) === at,
      ),
    ),
    statement('MEMBERSHIP-31', 'a client that has left has no znode of its session', (world) =>
      world.clients.every(({ value }, at) => value !== 'out' || ownerIn(world) !== at),
    ),
    statement('MEMBERSHIP-32', 'a client deletes no znode of another session', (after, before, step) => {
      const owner = ownerIn(before)
      const isDeleted = znodesIn(before).length > 0 && znodesIn(after).length === 0
      return step.kind !== 'change' || !isDeleted || owner === step.client
    }),
    statement('MEMBERSHIP-34', 'a client changes no znode of another session', (after, before, step) => {
      const [[was], [is]] = [znodesIn(before), znodesIn(after)]
      const isChanged = was?.created === is?.created && was?.version !== is?.version
      return step.kind !== 'change' || !isChanged || ownerIn(before) === step.client
    }),
    statement('MEMBERSHIP-35', 'a member whose session lives shows its newest data', (world) =>
      clientsIn(world, 'listed').every(
        (client) => isUnaware(client) || znodesIn(world)[0]?.data === client.context.data,
      ),
    ),
  ],
  goal: {
    rule: 'MEMBERSHIP-33',
    name: 'some client can become a member',
    holds: (world) => clientsIn(world, 'listed').some((client) => !isUnaware(client)),
    calls: ['JOIN'],
  },
}
