/**
 * The runs that take the spec's transitions in a mixed-version ensemble. `--upgrade` takes them one by one, until all of a change has
 * run. The usual transitions come first, and then those that need a rare history.
 */
import type { Variant } from '../../../spec/variants/variant.js'
import type { Bounds } from '../larger-bounds/raise-bounds.js'
import type { ModelRequest } from '../model/counterexample.js'
import { defaultsOf, type ModelOption } from '../model/model-options.js'
import { isOnApache, onApache } from '../model/protocol.js'
import { fixesLeader, type Rollout } from './rollout.js'
import { differingMachines } from './unmixed-parts.js'
import { namesServers, type MixedRequest, withRollout } from './mixed-requests.js'

export interface ReachingRun {
  /** The same bounds, for runs with other rollouts. */
  readonly mixed: MixedRequest
  readonly request: ModelRequest
  /** Whether it has the variant's own bounds. */
  readonly isOwn: boolean
  readonly limits: {
    readonly walk: boolean
    readonly guided?: true
    readonly depth?: number
    readonly states: number
  }
}

const firstStates = { walk: false, states: 30_000 }
const walks = { walk: true, states: 20_000 }
const guided = { ...walks, guided: true } as const

const faults = { crashes: 2, partitions: 1, silences: 1, errors: 1, handovers: 1 }

const reachingBounds: readonly (readonly [model: string, Bounds, ReachingRun['limits']])[] = [
  [
    'ensemble',
    { servers: 3, observers: 1, epochs: 3, transactions: 3, forwarded: 1, snapshots: 1, ...faults },
    walks,
  ],
  ['ensemble', { servers: 2, epochs: 3, transactions: 1, history: 1, crashes: 2, errors: 1 }, firstStates],
  [
    'ensemble',
    { servers: 1, observers: 1, epochs: 2, transactions: 2, crashes: 1, errors: 1, snap: true },
    walks,
  ],
  ['ensemble', { servers: 1, observers: 1, epochs: 2, transactions: 2, history: 1, crashes: 2 }, firstStates],
  ['ensemble', { servers: 2, epochs: 2, transactions: 1, forwarded: 1, crashes: 0, counters: 1 }, walks],
  ['ensemble', { servers: 3, epochs: 3, transactions: 0, crashes: 1, partitions: 1 }, guided],
  ['election', { observers: 2, rounds: 2, crashes: 2, lapses: 1, epochs: 2 }, walks],
  [
    'reconfiguration',
    { servers: 1, leaving: 0, observers: 1, epochs: 0, crashes: 0 },
    { ...firstStates, states: 100_000 },
  ],
  [
    'reconfiguration',
    {
      servers: 3,
      observers: 1,
      promoted: 1,
      demoted: true,
      apart: true,
      epochs: 2,
      transactions: 2,
      crashes: 2,
    },
    walks,
  ],
  [
    'broadcast',
    { servers: 3, observers: 1, committed: 0, transactions: 0 },
    { walk: true, depth: 100, states: 150_000 },
  ],
  ['answers', { epochs: 1, requests: 4 }, walks],
  ['reconfiguration', { servers: 3, joining: 0, demoted: true, epochs: 2, crashes: 2 }, guided],
  ['composed', { servers: 1, promoted: 1, added: 1 }, walks],
  ['composed', { servers: 2, observers: 1, added: 1, removed: 1, transactions: 0, crashes: 2 }, walks],
  ['composed', { servers: 3, observers: 1, transactions: 0 }, guided],
]

/**
 * Some server stays old in each of these runs, so whatever a new server does in them, it does while the versions differ. The exception
 * is an order that upgrades some servers last, because their code is meant to run only once the others are new.
 * @param own the variant's own requests, which come first @param flagged the bounds that the user has set
 */
export function planReachingRuns(
  variant: Variant,
  own: readonly ModelRequest[],
  rollout: Rollout,
  flagged: readonly string[],
  models: readonly ModelOption[],
): readonly ReachingRun[] {
  const [main] = own
  if (main === undefined) return []
  const changed = differingMachines(variant)
  const fixedNames = [...flagged, ...(namesServers(variant) ? ['servers'] : [])]
  const given = Object.entries(main.bounds).filter(([name]) => fixedNames.includes(name))
  // A user who has ruled out crashes asks about an upgrade without a failover.
  const isCalm = flagged.includes('crashes') && main.bounds['crashes'] === 0
  const fixed = [
    ...(isCalm ? Object.keys(faults).map((name) => [name, 0] as const) : []),
    ...given,
    // A reconfig would bring observers back.
    ...(given.some(([name, value]) => name === 'observers' && value === 0)
      ? Object.entries({ promoted: 0, demoted: false })
      : []),
    ['symmetry', false] as const,
  ]
  const further = reachingBounds.flatMap(([name, bounds, limits]) => {
    const model = models.find((each) => each.name === name)!
    const changesMembers = name === 'reconfiguration' || 'added' in bounds
    if (!model.machines.some((id) => changed.includes(id)) || (changesMembers && namesServers(variant)))
      return []
    if (fixesLeader(rollout) && name !== 'ensemble' && name !== 'answers') return []
    const kept = Object.fromEntries(fixed.filter(([bound]) => bound in model.bounds))
    const request = { ...main, model: name, bounds: { ...defaultsOf(model), ...bounds, ...kept } }
    return [{ request: (isOnApache(main) && onApache(request, models)) || request, limits, isOwn: false }]
  })
  return [...own.map((request) => ({ request, limits: firstStates, isOwn: true })), ...further].map((run) => {
    const { bounds, ...request } = withRollout(run.request, rollout)
    const mixed: MixedRequest = { request: run.request, method: run.limits.walk ? 'walks' : 'states' }
    return {
      ...run,
      mixed,
      request: { ...request, bounds: { ...bounds, partial: !String(rollout).endsWith('-last') } },
    }
  })
}
