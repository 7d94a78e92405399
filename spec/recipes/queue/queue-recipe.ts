/** The work queue recipe as input for the model checker: the application's calls to `queue-machine.ts`, and its properties. */
import { clientsIn, type Recipe, znodesIn } from '../recipe.js'
import type { RecipeWorld } from '../recipe-world.js'
import { firstFree, isItem, type QueueContext, queueMachine } from './queue-machine.js'

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)

/** `broken` describes a violation, or returns null. Its `world` has all clients and znodes; `isOver` marks an ended session. */
export const queueRecipe: Recipe<QueueContext> = {
  name: 'queue',
  machine: queueMachine,
  calls: {
    PUT: 'puts an item in',
    TAKE: 'wants an item',
    FINISH: 'has finished the item',
    RELEASE: 'no longer wants the item',
  },
  counts: { calls: ['PUT', 'FINISH'], results: ['put', 'finished'] },
  invariants: [
    {
      rule: 'QUEUE-30',
      name: 'no two clients whose sessions live handle the same item',
      broken(world) {
        const items = clientsIn(world, 'handling').flatMap(({ isOver, context }) =>
          isOver ? [] : [context.item!],
        )
        const twice = items.find((item, at) => items.indexOf(item) !== at)
        return twice === undefined ? null : `two clients handle ${twice}`
      },
    },
    {
      rule: 'QUEUE-31',
      name: 'each item that was put in is there once, until it is finished',
      broken(world: RecipeWorld<QueueContext>) {
        // Replies can be lost, so only a range is known. `put` and `finished` count confirmed results, and `called` counts
        // attempts. After 3 PUTs with 2 confirmed, and 1 unconfirmed FINISH, the queue must hold 1 to 3 items.
        const { clients, called = {} } = world
        const there = znodesIn(world).filter(({ path }) => isItem(path)).length
        const put = sum(clients.map(({ context }) => context.put))
        const finished = sum(clients.map(({ context }) => context.finished))
        const { PUT: maxPut = 0, FINISH: maxFinished = 0 } = called
        if (there + maxFinished < put)
          return `${put} were put in, ${maxFinished} finished, and ${there} are there`
        if (there + finished > maxPut)
          return `${maxPut} were put in, ${finished} finished, and ${there} are there`
        return null
      },
    },
  ],
  // Items are sequential znodes, so the checker can exhaust their counter. That needs no further invariants.
  atLastNumber: [],
  // Liveness: without further faults, a state must be reachable in which no client waits while an item is unclaimed.
  goal: {
    rule: 'QUEUE-32',
    name: 'a client that wants an item gets one if there is one',
    holds: (world) =>
      clientsIn(world, 'taking').length === 0 || firstFree(znodesIn(world).map(({ path }) => path)) === null,
  },
}
