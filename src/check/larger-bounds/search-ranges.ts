/**
 * What `zoospec check` searches in each model, beyond a variant's own bounds. `model-search.ts` turns these ranges into probes.
 *
 * Raising every bound at once would produce too many states. So a model has ranges, of which every combination that fits into a
 * limit of states is explored completely, and corners, which raise one or two bounds far and keep the rest tiny.
 */
import type { ModelOption } from '../model/model-options.js'
import { type Bounds, clampBounds, isIncluded, keyOfBounds } from './raise-bounds.js'

export interface Corner {
  /** Omitted bounds keep the variant's values. */
  readonly bounds: Bounds
  /** What it gets besides random walks: a breadth-first search of its first states, or a long guided walk. */
  readonly also?: 'first states' | 'long walk'
}

export interface SearchRanges {
  /** They need an upper end, because a further crash of an idle server adds hardly any states. */
  readonly ranges?: Readonly<Record<string, readonly [from: number, to: number]>>
  /** Whether the ranges are elections, writes and crashes, in this order, and no step depends on how many are left. */
  readonly isSwept?: true
  /** A further ensemble that is small enough for the ranges. */
  readonly smallEnsemble?: Bounds
  /** Ordered by how many of our sample bugs they find for their cost. */
  readonly corners?: readonly Corner[]
  /** The smallest bounds in which a server that has served restarts, and a leader is elected again. */
  readonly restart?: Bounds
  /** Small bounds with a failover, in which most unsafe changes leave the proof. */
  readonly failovers?: readonly Bounds[]
  /** Only some models explore the millions of states around a lead within a minute. */
  readonly followsLeads?: true
  /** The step limit of a model that can't cache its steps. It amounts to about 20 s of one core. */
  readonly steps?: number
  /** The only bound that is raised, and the most steps that the variant's own run may have for that. Such a model gets no walks. */
  readonly raisesOnly?: { readonly bound: string; readonly afterSteps: number }
}

const walked = (bounds: Bounds): Corner => ({ bounds })
const shallow = (bounds: Bounds): Corner => ({ bounds, also: 'first states' })
const deep = (bounds: Bounds): Corner => ({ bounds, also: 'long walk' })
const manyServers = [5, 6, 7]

export const searchRanges: Readonly<Record<string, SearchRanges>> = {
  ensemble: {
    ranges: { epochs: [1, 4], transactions: [0, 9], crashes: [0, 4] },
    isSwept: true,
    smallEnsemble: { servers: 1, observers: 1 },
    corners: [
      shallow({ servers: 4, epochs: 1, transactions: 1, crashes: 0 }),
      walked({ servers: 2, epochs: 1, transactions: 9, crashes: 0 }),
      walked({ servers: 2, epochs: 4, transactions: 0, crashes: 3 }),
      walked({ servers: 2, epochs: 3, transactions: 1, crashes: 3 }),
      walked({ servers: 2, epochs: 4, transactions: 1, crashes: 3 }),
      walked({ servers: 2, epochs: 2, transactions: 5, crashes: 1 }),
      walked({ servers: 2, epochs: 3, transactions: 3, crashes: 2 }),
      shallow({ servers: 2, epochs: 1, transactions: 0, crashes: 0, forwarded: 5 }),
      ...manyServers.map((servers) => walked({ servers, epochs: 1, transactions: 1, crashes: 0 })),
      shallow({ servers: 4, epochs: 2, transactions: 0, crashes: 2 }),
      shallow({ servers: 4, epochs: 1, transactions: 0, crashes: 1 }),
      ...manyServers.map((servers) => walked({ servers, epochs: 2, transactions: 0, crashes: 1 })),
      walked({ servers: 5, epochs: 3, transactions: 2, crashes: 2 }),
      shallow({ servers: 3, epochs: 3, transactions: 0, crashes: 2 }),
      deep({ servers: 3, epochs: 3, transactions: 1, crashes: 3 }),
      walked({ servers: 3, epochs: 4, transactions: 1, crashes: 3 }),
      walked({ servers: 3, epochs: 2, transactions: 5, crashes: 1 }),
      deep({ servers: 3, epochs: 4, transactions: 2, crashes: 3 }),
      deep({ servers: 2, epochs: 4, transactions: 3, crashes: 4 }),
    ],
    restart: { crashes: 1, epochs: 2 },
    // A history makes the leader synchronize by DIFF, and two writes can overtake each other.
    failovers: [
      { servers: 2, epochs: 2, crashes: 1, transactions: 1, history: 1 },
      { servers: 2, epochs: 2, crashes: 1, transactions: 2 },
    ],
    followsLeads: true,
  },
  broadcast: {
    ranges: { transactions: [0, 5], committed: [0, 6], uncommitted: [0, 5] },
    corners: [
      ...[4, 5].map((servers) => walked({ servers, committed: 1, uncommitted: 0, transactions: 1 })),
      shallow({ servers: 2, committed: 6, uncommitted: 1, transactions: 1 }),
      shallow({ servers: 2, committed: 1, uncommitted: 5, transactions: 1 }),
      shallow({ servers: 2, committed: 1, uncommitted: 1, transactions: 5 }),
    ],
    restart: { crashes: 1 },
  },
  election: {
    ranges: { rounds: [1, 4], epochs: [0, 3], crashes: [0, 3] },
    corners: [
      ...[4, ...manyServers].map((servers) => walked({ servers, rounds: 1, crashes: 0, epochs: 1 })),
      shallow({ servers: 2, rounds: 4, crashes: 2, epochs: 2, lapses: 1 }),
      deep({ servers: 3, rounds: 4, crashes: 3, epochs: 3, lapses: 1 }),
      walked({ servers: 5, rounds: 2, crashes: 1, epochs: 2, unequal: true }),
    ],
    restart: { crashes: 1, rounds: 2, epochs: 1 },
  },
  composed: {
    ranges: { rounds: [1, 5], transactions: [0, 9], crashes: [0, 4] },
    corners: [
      ...[4, 5].map((servers) => walked({ servers, rounds: 1, transactions: 1, crashes: 0 })),
      deep({ servers: 2, rounds: 5, transactions: 1, crashes: 3 }),
      walked({ servers: 2, rounds: 1, transactions: 5, crashes: 0 }),
    ],
    restart: { crashes: 1, rounds: 2 },
  },
  answers: {
    ranges: { epochs: [0, 4], requests: [1, 6], crashes: [0, 4] },
    isSwept: true,
    corners: [
      shallow({ servers: 3, clients: 2, requests: 2, crashes: 0 }),
      walked({ servers: 5, clients: 2, requests: 2, crashes: 0 }),
      walked({ servers: 2, clients: 2, requests: 6, crashes: 0 }),
      deep({ servers: 3, clients: 2, requests: 3, crashes: 1, epochs: 1 }),
      // These come last, because their counterexamples don't show the first requests step by step.
      shallow({ servers: 3, clients: 3, requests: 1, crashes: 0, lagging: true }),
      shallow({ servers: 1, clients: 2, requests: 2, crashes: 0, observers: 1, lagging: true }),
    ],
    restart: { crashes: 1, epochs: 1 },
  },
  reconfiguration: {
    ranges: { epochs: [0, 4], transactions: [0, 9], crashes: [0, 4] },
    isSwept: true,
    corners: [
      // After the crash, a quorum needs the promoted observer.
      walked({ servers: 2, joining: 0, leaving: 0, promoted: 1, transactions: 1, crashes: 1 }),
      ...[3, 4, 5].map((servers) => walked({ servers, epochs: 1, transactions: 1, crashes: 0 })),
      deep({ servers: 2, epochs: 3, transactions: 0, crashes: 3 }),
      shallow({ servers: 2, joining: 1, leaving: 0, late: true, undone: true, crashes: 0 }),
      deep({ servers: 3, promoted: 1, demoted: true, apart: true, epochs: 3, transactions: 2, crashes: 2 }),
      shallow({ servers: 1, joining: 3, leaving: 0, transactions: 1, crashes: 0 }),
      shallow({ servers: 3, joining: 0, leaving: 1, empty: true, transactions: 0, crashes: 1 }),
    ],
    restart: { crashes: 1, epochs: 1 },
    followsLeads: true,
  },
  restoration: {
    ranges: { epochs: [1, 4], transactions: [0, 9], crashes: [0, 4] },
    isSwept: true,
    corners: [
      ...[3, 4, 5].map((servers) => walked({ servers, epochs: 1, transactions: 1, crashes: 0 })),
      deep({ servers: 2, epochs: 4, transactions: 1, crashes: 3 }),
    ],
  },
  acl: { steps: 100_000 },
  lease: { steps: 200_000 },
  recovery: { steps: 100_000 },
  resignation: { steps: 200_000 },
  // Each walk would set up all fixtures again, and a partial run would only repeat states that were already checked.
  service: { raisesOnly: { bound: 'requests', afterSteps: 45_000 } },
  session: { steps: 200_000 },
  tree: { steps: 100_000 },
  watcher: { steps: 100_000 },
}

type Model = Pick<ModelOption, 'name' | 'bounds'>

export const searchRangesOf = ({ name }: Pick<Model, 'name'>): SearchRanges => searchRanges[name] ?? {}

/** Sets some bounds, as far as the model allows their values. */
export const moved = (own: Bounds, changes: Bounds, model: Model): Bounds => ({
  ...own,
  ...clampBounds(changes, model),
})

/** A model's corners around a variant's own bounds, without duplicates and without those that its own run includes. */
export function cornersAround(own: Bounds, model: Model): readonly Corner[] {
  const filled = (searchRangesOf(model).corners ?? []).map(({ bounds: planned, also }): Corner => {
    const bounds = moved(own, planned, model)
    const isTooLarge = also === 'first states' && bounds['servers']! > planned['servers']!
    return also && !isTooLarge ? { bounds, also } : { bounds }
  })
  const keys = filled.map(({ bounds }) => keyOfBounds(bounds))
  return filled.filter(({ bounds }, at) => keys.indexOf(keys[at]!) === at && !isIncluded(bounds, own))
}

/** The lowest and the highest bounds of a model's ranges. A variant's own goal may need its servers and writes, so it keeps them. */
export function rangesAround(own: Bounds, model: Model): readonly { bounds: Bounds; to: Bounds }[] {
  const ranges = Object.entries(searchRangesOf(model).ranges ?? {})
  const hasGoal = 'goal' in own
  const endOf = (servers: Bounds[string], end: number): Bounds => {
    const ends = ranges.map(([name, range]) => [name, Math.max(range[end]!, hasGoal ? Number(own[name]) : 0)])
    return moved(own, { ...Object.fromEntries(ends), servers }, model)
  }
  const sizes = ranges.length === 0 ? [] : hasGoal ? [own['servers']!] : [2, 3]
  const clamped = new Set(sizes.map((servers) => moved(own, { servers }, model)['servers']!))
  return [...clamped].map((servers) => ({ bounds: endOf(servers, 0), to: endOf(servers, 1) }))
}
