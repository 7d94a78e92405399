/** The exclusive and the read-write lock as input for the model checker: the application's calls to `lock-machine.ts`, and its properties. */
import { statement } from '../../notation/invariant.js'
import {
  clientsIn,
  isIn,
  isUnaware,
  oneZnodeEach,
  type Recipe,
  type RecipeInvariant,
  hasZnode,
  znodesIn,
} from '../recipe.js'
import type { RecipeWorld } from '../recipe-world.js'
import { numberOf } from '../request.js'
import { childrenOf, zero } from '../znodes.js'
import { type LockContext, lockMachine, placeIn } from './lock-machine.js'

type World = RecipeWorld<LockContext>

/** The fencing token of the last write that was made under the lock. */
const wroteIn = ({ znodes: [now = []] }: World) => now.find(({ path }) => path === '/report')!.data as string

const calls = { ACQUIRE: 'wants the lock', RELEASE: 'no longer wants the lock' }

/**
 * `ahead` is the znode that a client waits for. `isUnaware`: the client has lost its session or znode, and doesn't know it yet.
 */
export const lockRecipe: Recipe<LockContext> = {
  name: 'lock',
  machine: lockMachine,
  calls: { ...calls, TRY: 'wants the lock if it is free' },
  znodes: { '/report': zero },
  watchesOwnIn: 'holding',
  // LOCK-23: a holder writes its fencing token to `/report`, in a multi that fails if its lock znode (`own`) is gone.
  writes: {
    in: 'holding',
    words: 'writes through the lock',
    changes: ({ own, isReader }) =>
      isReader ? null : [{ check: own! }, { setData: '/report', data: numberOf(own!) }],
  },
  invariants: [
    {
      rule: 'LOCK-40',
      name: 'no write takes effect after one of a later holder',
      broken(after, before) {
        const [last, next] = [wroteIn(before), wroteIn(after)]
        return next < last ? `a write with token ${next} took effect after one with token ${last}` : null
      },
    },
    statement(
      'LOCK-47',
      'a client that has heard of the deletion of its znode is no holder',
      ({ clients }, _, step) => step.kind !== 'notice' || !isIn(clients[step.client]!.value, 'holding'),
    ),
    statement(
      'LOCK-41',
      'a holder whose session lives has no znode before its own that excludes it',
      (world) =>
        world.clients.every((client, at) => {
          const { own, ahead } = placeIn(childrenOf(znodesIn(world), '/lock', at))
          return (
            !isIn(client.value, 'holding') ||
            isUnaware(client) ||
            (own === client.context.own && ahead === null)
          )
        }),
    ),
    statement('LOCK-42', 'a client that neither has nor wants the lock has no znode', (world) =>
      world.clients.every(({ value }, at) => value !== 'idle' || !hasZnode(world, at)),
    ),
    statement('LOCK-46', 'a client that only takes a free lock waits for no other', (world) =>
      clientsIn(world, 'acquiring.waiting').every(({ context }) => !context.isTrying),
    ),
    oneZnodeEach('LOCK-45', '/lock/'),
    statement('LOCK-43', 'no two clients wait for the same znode, except readers', (world) => {
      const awaited = clientsIn(world, 'acquiring.waiting').flatMap(({ isOver, context }) =>
        isOver || context.isReader ? [] : [numberOf(context.ahead!)],
      )
      return new Set(awaited).size === awaited.length
    }),
  ],
  atLastNumber: [
    statement('LOCK-48', 'no two clients hold the lock with the same number', (world) => {
      const numbers = clientsIn(world, 'holding').map(({ context }) => numberOf(context.own!))
      return new Set(numbers).size === numbers.length
    }),
  ],
  goal: {
    rule: 'LOCK-44',
    name: 'some client can get the lock',
    holds: (world) =>
      clientsIn(world, 'holding').some((client) => !isUnaware(client)) ||
      world.clients.every(({ value }) => value === 'idle'),
  },
}

export const sharedLockRecipe: Recipe<LockContext> = {
  ...lockRecipe,
  name: 'shared-lock',
  calls: { ...calls, SHARE: 'wants to share the lock with other readers' },
}

/** What people expect of a lock, and no lock service can promise. */
export const onlyOneHolder: RecipeInvariant<LockContext> = {
  rule: 'LOCK-22',
  name: 'at most one client thinks that it holds the lock',
  broken: (world) =>
    clientsIn(world, 'holding').length > 1 ? 'two clients think that they hold the lock' : null,
}
