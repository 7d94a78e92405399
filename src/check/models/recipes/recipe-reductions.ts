/**
 * Canonicalizes the states of a recipe's model, such as a lock's, so that the checker visits fewer. It sorts the clients
 * (symmetry reduction), renumbers sequence numbers from 1, and caps how stale a client's reads can be.
 */
import type { RecipeClient, RecipeWorld } from '../../../../spec/recipes/recipe-world.js'
import { lastNumber } from '../../../../spec/recipes/request.js'
import { numberText, type Znodes, zero } from '../../../../spec/recipes/znodes.js'
import { canonical, byKey } from '../../values/canonical.js'

/** Caps each client's lag, in writes, and drops the older versions of the znodes. */
export function within<World extends RecipeWorld>(world: World, lag: number): World {
  const clients = world.clients.map((client) => (client.lag > lag ? { ...client, lag } : client))
  const oldest = Math.max(...clients.map((client) => client.lag))
  return { ...world, clients, znodes: world.znodes.slice(0, oldest + 1) }
}

/** The ten-digit sequence numbers in a value's strings. Zero and the last number are never renumbered. */
export const numbersIn = (value: unknown): readonly string[] =>
  (JSON.stringify(value).match(/\d{10}/g) ?? []).filter((number) => number !== zero && number !== lastNumber)

/** The value with other numbers. */
export const withNumbers = <Value>(value: Value, names: ReadonlyMap<string, string>): Value =>
  JSON.parse(JSON.stringify(value).replaceAll(/\d{10}/g, (number) => names.get(number) ?? number)) as Value

/** New numbers for those that are used: 1, 2, 3 ... in the same order. */
export const numbersFromOne = (used: Iterable<string>): ReadonlyMap<string, string> =>
  new Map([...new Set(used)].sort().map((number, at) => [number, numberText(at + 1)]))

/** Only the order of the service's numbers matters, so they start from 1 again: there is no limit on the number of znodes. */
export function renumbered<World extends RecipeWorld>(world: World): World {
  const names = numbersFromOne(numbersIn([world.clients, world.znodes, world.next]))
  return [...names].every(([from, to]) => from === to) ? world : withNumbers(world, names)
}

/** A client's sort key, followed by {@link ownTextOf}. It is the same in every thread. */
export const textOfClient = (client: RecipeClient<unknown>): string => `${client.value} ${canonical(client)}`

/** The sort key of a client's znodes. */
export function ownTextOf(znodes: readonly Znodes[], client: number): string {
  let text = ''
  for (const each of znodes) {
    text += '|'
    for (const znode of each)
      if (znode.client === client) text += `${znode.created}${znode.path}${znode.isFormer}`
  }
  return text
}

/** The znodes after their clients have changed places. */
export const withClientsAt = (znodes: readonly Znodes[], place: readonly number[]): readonly Znodes[] =>
  znodes.map((each) =>
    each.map((znode) => (znode.client === null ? znode : { ...znode, client: place[znode.client]! })),
  )

/** Clients are interchangeable: they are put in an order that depends only on their states and znodes. */
export function ordered<World extends RecipeWorld>(world: World): World {
  const { clients, znodes } = world
  const order = clients
    .map((client, at) => ({ client, at, key: textOfClient(client) + ownTextOf(znodes, at) }))
    .sort(byKey)
  if (order.every(({ at }, to) => at === to)) return world
  const place = clients.map((_, from) => order.findIndex(({ at }) => at === from))
  return { ...world, clients: order.map(({ client }) => client), znodes: withClientsAt(znodes, place) }
}
