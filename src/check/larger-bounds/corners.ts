/** Corner cases of the model checker's bounds: large in one dimension and tiny in the others, so `variant-search.ts` can afford them. */
import type { ModelOption } from '../model/model-options.js'
import { type Bounds, clampBounds, isIncluded, keyOfBounds } from './raise-bounds.js'

export interface Corner {
  /** Limits of the model, such as the number of crashes. Omitted ones keep the values of the main check. */
  readonly bounds: Bounds
  /** Whether a breadth-first search gets far in seconds. Other corners get only walks. */
  readonly isShallow: boolean
  /** Whether some of its states need several faults to reach. Such a corner gets a long guided walk. */
  readonly isDeep?: true
}

const shallow = (bounds: Bounds): Corner => ({ bounds, isShallow: true })
const large = (bounds: Bounds): Corner => ({ bounds, isShallow: false })
const deep = (bounds: Bounds): Corner => ({ ...large(bounds), isDeep: true })
const manyServers = [5, 6, 7]

/** The corners of each model, ordered by how many of our sample bugs they find for their cost. */
export const corners: Readonly<Record<string, readonly Corner[]>> = {
  ensemble: [
    shallow({ servers: 4, epochs: 1, transactions: 1, crashes: 0 }),
    shallow({ servers: 2, epochs: 1, transactions: 9, crashes: 0 }),
    shallow({ servers: 2, epochs: 4, transactions: 0, crashes: 3 }),
    shallow({ servers: 2, epochs: 3, transactions: 1, crashes: 3 }),
    shallow({ servers: 2, epochs: 4, transactions: 1, crashes: 3 }),
    shallow({ servers: 2, epochs: 2, transactions: 5, crashes: 1 }),
    shallow({ servers: 2, epochs: 3, transactions: 3, crashes: 2 }),
    shallow({ servers: 2, epochs: 1, transactions: 0, crashes: 0, forwarded: 5 }),
    ...manyServers.map((servers) => large({ servers, epochs: 1, transactions: 1, crashes: 0 })),
    shallow({ servers: 4, epochs: 2, transactions: 0, crashes: 2 }),
    shallow({ servers: 4, epochs: 1, transactions: 0, crashes: 1 }),
    ...manyServers.map((servers) => large({ servers, epochs: 2, transactions: 0, crashes: 1 })),
    large({ servers: 5, epochs: 3, transactions: 2, crashes: 2 }),
    shallow({ servers: 3, epochs: 3, transactions: 0, crashes: 2 }),
    deep({ servers: 3, epochs: 3, transactions: 1, crashes: 3 }),
    large({ servers: 3, epochs: 4, transactions: 1, crashes: 3 }),
    large({ servers: 3, epochs: 2, transactions: 5, crashes: 1 }),
    deep({ servers: 3, epochs: 4, transactions: 2, crashes: 3 }),
    deep({ servers: 2, epochs: 4, transactions: 3, crashes: 4 }),
  ],
  broadcast: [
    ...[4, 5].map((servers) => large({ servers, committed: 1, uncommitted: 0, transactions: 1 })),
    shallow({ servers: 2, committed: 6, uncommitted: 1, transactions: 1 }),
    shallow({ servers: 2, committed: 1, uncommitted: 5, transactions: 1 }),
    shallow({ servers: 2, committed: 1, uncommitted: 1, transactions: 5 }),
  ],
  election: [
    ...[4, ...manyServers].map((servers) => large({ servers, rounds: 1, crashes: 0, epochs: 1 })),
    shallow({ servers: 2, rounds: 4, crashes: 2, epochs: 2, lapses: 1 }),
    deep({ servers: 3, rounds: 4, crashes: 3, epochs: 3, lapses: 1 }),
    large({ servers: 5, rounds: 2, crashes: 1, epochs: 2, unequal: true }),
  ],
  composed: [
    ...[4, 5].map((servers) => large({ servers, rounds: 1, transactions: 1, crashes: 0 })),
    deep({ servers: 2, rounds: 5, transactions: 1, crashes: 3 }),
    large({ servers: 2, rounds: 1, transactions: 5, crashes: 0 }),
  ],
  answers: [
    shallow({ servers: 3, clients: 2, requests: 2, crashes: 0 }),
    large({ servers: 5, clients: 2, requests: 2, crashes: 0 }),
    large({ servers: 2, clients: 2, requests: 6, crashes: 0 }),
    deep({ servers: 3, clients: 2, requests: 3, crashes: 1, epochs: 1 }),
    // These come last, because their counterexamples don't show the first requests step by step.
    shallow({ servers: 3, clients: 3, requests: 1, crashes: 0, lagging: true }),
    shallow({ servers: 1, clients: 2, requests: 2, crashes: 0, observers: 1, lagging: true }),
  ],
  reconfiguration: [
    // After the crash, a quorum needs the promoted observer.
    large({ servers: 2, joining: 0, leaving: 0, promoted: 1, transactions: 1, crashes: 1 }),
    ...[3, 4, 5].map((servers) => large({ servers, epochs: 1, transactions: 1, crashes: 0 })),
    deep({ servers: 2, epochs: 3, transactions: 0, crashes: 3 }),
    shallow({ servers: 2, joining: 1, leaving: 0, late: true, undone: true, crashes: 0 }),
    deep({ servers: 3, promoted: 1, demoted: true, apart: true, epochs: 3, transactions: 2, crashes: 2 }),
    shallow({ servers: 1, joining: 3, leaving: 0, transactions: 1, crashes: 0 }),
    shallow({ servers: 3, joining: 0, leaving: 1, empty: true, transactions: 0, crashes: 1 }),
  ],
  restoration: [
    ...[3, 4, 5].map((servers) => large({ servers, epochs: 1, transactions: 1, crashes: 0 })),
    deep({ servers: 2, epochs: 4, transactions: 1, crashes: 3 }),
  ],
}

/** Completes a model's corners from `own`, the main check's bounds, and clamps them. Drops duplicates, and those within `own`. */
export function cornersAround(own: Bounds, model: Pick<ModelOption, 'name' | 'bounds'>): readonly Corner[] {
  const filled = (corners[model.name] ?? []).map((corner) => {
    const bounds = { ...own, ...clampBounds(corner.bounds, model) }
    return {
      ...corner,
      bounds,
      isShallow: corner.isShallow && bounds['servers']! <= corner.bounds['servers']!,
    }
  })
  const keys = filled.map(({ bounds }) => keyOfBounds(bounds))
  return filled.filter(({ bounds }, at) => keys.indexOf(keys[at]!) === at && !isIncluded(bounds, own))
}
