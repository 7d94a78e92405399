/** Clients are interchangeable, so states that differ only in their names are one: the one with sorted clients. */
import { byKey } from '../../values/canonical.js'
import { nodesOf, type ServiceState } from './plain-state.js'

/** The old places of the clients, in their new order. */
export function canonicalPlaces(state: ServiceState): readonly number[] {
  const nodes = nodesOf(state)
  const keyed = state.clients.map((client, at) => {
    const owned = nodes.filter(({ owner }) => owner === at + 1).map(({ path }) => path)
    return { at, key: owned.length === 0 ? client : `${client} ${owned.join(' ')}` }
  })
  return keyed.sort(byKey).map(({ at }) => at)
}

/** The state with reordered clients. */
export function rename(state: ServiceState, places: readonly number[]): ServiceState {
  if (places.every((from, to) => from === to)) return state
  return {
    ...state,
    clients: places.map((from) => state.clients[from]!),
    nodes: JSON.stringify(
      nodesOf(state).map((node) =>
        typeof node.owner === 'number' && node.owner > 0
          ? { ...node, owner: places.indexOf(node.owner - 1) + 1 }
          : node,
      ),
    ),
  }
}
