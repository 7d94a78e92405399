/** The semaphore recipe as input for the model checker: the application's calls to `semaphore-machine.ts`, and its properties. */
import { statement } from '../../notation/invariant.js'
import { clientsIn, isUnaware, oneZnodeEach, type Recipe, hasZnode } from '../recipe.js'
import { leases, type SemaphoreContext, semaphoreMachine } from './semaphore-machine.js'

export const semaphoreRecipe: Recipe<SemaphoreContext> = {
  name: 'semaphore',
  machine: semaphoreMachine,
  calls: { ACQUIRE: 'wants a lease', RELEASE: 'no longer wants a lease' },
  watchesOwnIn: 'holding',
  invariants: [
    statement(
      'SEMAPHORE-30',
      'no more clients whose sessions live have a lease than there are leases',
      // An "unaware" client has lost its session or znode without knowing it yet, so it doesn't count.
      (world) => clientsIn(world, 'holding').filter((client) => !isUnaware(client)).length <= leases,
    ),
    oneZnodeEach('SEMAPHORE-33', '/leases/'),
    statement('SEMAPHORE-31', 'a client that neither has nor wants a lease has no znode', (world) =>
      world.clients.every(({ value }, at) => value !== 'idle' || !hasZnode(world, at)),
    ),
  ],
  // The recipe depends on sequence numbers, but needs no further invariants for their exhaustion.
  atLastNumber: [],
  goal: {
    rule: 'SEMAPHORE-32',
    name: 'each client can get a lease while there is one',
    holds: (world) => {
      const holding = clientsIn(world, 'holding').filter((client) => !isUnaware(client))
      return (
        holding.length >= leases || world.clients.every(({ value }) => ['idle', 'holding'].includes(value))
      )
    },
  },
}
