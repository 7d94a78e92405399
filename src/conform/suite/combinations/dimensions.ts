/** The parameter model of the pairwise tests: the parameters ("dimensions"), their values, and constraints. A combination has one value of each. */
import type { Role } from '../target/target.js'
import { subsets } from './covering-array.js'
import { earlierWrites, endsSession, fitsInMulti } from './earlier-writes.js'
import { type Depth, failures, operations } from './operations.js'
import { closings, settings, sizes } from './boundaries.js'

/** The connection that carries the operation. */
export interface Route {
  readonly name: string
  /** Its server; undefined for a standalone one. */
  readonly role?: Role
  /** Its session has had an earlier connection. */
  readonly movedFrom?: Role | 'the same server'
  /** Its session has a later connection. */
  readonly movedTo?: Role
  readonly isLocal?: boolean
}

const routes: readonly Route[] = [
  { name: 'standalone' },
  { name: 'reconnected', movedFrom: 'the same server' },
  { name: 'leader', role: 'leader' },
  { name: 'follower', role: 'follower' },
  { name: 'observer', role: 'observer' },
  { name: 'local at the leader', role: 'leader', isLocal: true },
  { name: 'local at a follower', role: 'follower', isLocal: true },
  { name: 'local at an observer', role: 'observer', isLocal: true },
  { name: 'moved to the leader', role: 'leader', movedFrom: 'follower' },
  { name: 'moved to a follower', role: 'follower', movedFrom: 'leader' },
  { name: 'left at the leader', role: 'leader', movedTo: 'follower' },
  { name: 'left at a follower', role: 'follower', movedTo: 'leader' },
]

const watchKinds = ['data', 'child', 'persistent', 'recursive', 'recursive above'] as const
export type WatchKind = (typeof watchKinds)[number]

export const dimensions = {
  operation: operations,
  failure: ['none', ...failures],
  pending: earlierWrites,
  pendingFrom: ['none', 'the multi', 'the pipeline', 'another session'],
  number: ['one', 'many sessions', 'many watches', 'many children', 'many identities'],
  route: routes,
  // Where the server's tree comes from: it has stayed in memory, or was recovered after a restart or an election.
  origin: ['memory', 'log', 'snapshot', 'DIFF', 'SNAP', 'new leader'],
  watches: [0, 1, 2]
    .flatMap((size) => subsets(watchKinds, size))
    .map((kinds) => ({ name: kinds.join(' and ') || 'none', kinds })),
  watchHistory: ['none', 'set', 'restored', 'restored late', 'removed'],
  watcher: ['none', 'with READ', 'without READ'],
  end: ['close', 'expiry'],
  size: sizes,
  settings,
  closing: closings,
} as const

export type Dimension = keyof typeof dimensions
export const dimensionNames = Object.keys(dimensions) as readonly Dimension[]

export type Combination = { readonly [Name in Dimension]: (typeof dimensions)[Name][number] }
export type Value = Combination[Dimension]

/** The input of one covering array: the values to combine. An omitted dimension is fixed at its first value. */
export type Family = { readonly [Name in Dimension]?: readonly Combination[Name][] }

const named = <Each extends { readonly name: string }>(all: readonly Each[], ...names: readonly string[]) =>
  all.filter(({ name }) => names.includes(name))

const directRoutes = named(routes, 'standalone', 'leader', 'follower', 'observer')
const boundaries: readonly string[] = ['size', 'settings', 'closing'] satisfies Dimension[]

/** Boundaries are costly, so they meet only the values that bear on them. Baselines know a case by its number: add families at the end. */
export const families: readonly Family[] = [
  Object.fromEntries(Object.entries(dimensions).filter(([name]) => !boundaries.includes(name))),
  {
    operation: named(operations, 'create', 'create2', 'setData', 'multi create', 'multi setData'),
    route: directRoutes,
    origin: dimensions.origin,
    size: sizes.slice(1),
  },
  {
    operation: named(operations, 'create ephemeral', 'multi setData'),
    route: directRoutes,
    origin: ['memory', 'log', 'new leader'],
    size: sizes.slice(0, 2),
    settings: settings.slice(1),
  },
  {
    operation: named(operations, 'closeSession'),
    route: routes.filter(({ movedTo }) => movedTo === undefined),
    settings: named(settings, 'none', 'delayed fsync'),
    closing: closings.slice(1),
  },
]

export const plainest = Object.fromEntries(
  dimensionNames.map((name) => [name, dimensions[name][0]]),
) as Combination

/** For example `route=observer`. */
export const formatValue = (dimension: Dimension, value: Value): string =>
  `${dimension}=${typeof value === 'string' ? value : value.name}`

/** The values that need restarts, waiting or many requests. Another session's write may lose the race, and the pair with it. */
export function isCostly(values: Partial<Combination>): boolean {
  const { origin = 'memory', number = 'one', end, route, pendingFrom } = values
  const isSlow = origin !== 'memory' || number !== 'one' || end === 'expiry' || route?.isLocal === true
  return isSlow || pendingFrom === 'another session'
}

/** SESSION-52: a write on a connection that its session has left has no effect, whatever the other values are. */
export const maskOf = (route: Route | undefined): Dimension | undefined =>
  route?.movedTo === undefined ? undefined : 'route'

/** The depths (how many znodes of `/p/x/c` exist) that the pending write can leave, and that give the wanted outcome. */
export function depthsOf({
  operation,
  failure,
  pending,
}: Pick<Combination, 'operation' | 'failure' | 'pending'>): readonly Depth[] {
  const wanted = failure === 'none' ? operation.succeedsAt : (operation.failsAt?.[failure] ?? [])
  return wanted.filter((depth) => pending.leaves.includes(depth))
}

type Constraint = (values: Partial<Combination>) => boolean

/** Builds a constraint on partial combinations. It passes until all dimensions in `on` have values. */
const constraint =
  <Name extends Dimension>(
    on: readonly Name[],
    holds: (values: Pick<Combination, Name>) => boolean,
  ): Constraint =>
  (values) =>
    on.some((name) => values[name] === undefined) || holds(values as Combination)

const constraints: readonly Constraint[] = [
  constraint(
    ['operation', 'failure'],
    ({ operation, failure }) => operation.isFailing === (failure !== 'none'),
  ),
  constraint(['operation', 'failure', 'pending'], (values) => depthsOf(values).length > 0),
  // The pending write must not lack the permission too.
  constraint(
    ['operation', 'failure', 'pending'],
    ({ operation, failure, pending }) =>
      failure !== 'NoAuth' || !pending.permissions.includes(operation.permission!),
  ),
  constraint(['pending', 'pendingFrom'], ({ pending, pendingFrom }) => {
    if (pending.name === 'none' || pendingFrom === 'none') return pending.name === pendingFrom
    return pendingFrom === 'the multi'
      ? fitsInMulti(pending)
      : pendingFrom === 'another session' || !endsSession(pending)
  }),
  constraint(
    ['operation', 'pendingFrom'],
    ({ operation, pendingFrom }) => pendingFrom !== 'the multi' || operation.isInMulti,
  ),
  // Children need a parent, before and after the pending write.
  constraint(
    ['operation', 'failure', 'pending', 'number'],
    (values) =>
      values.number !== 'many children' ||
      depthsOf(values).some((depth) => depth > 0 && depth > values.pending.growth),
  ),
  // Other sessions notice only a write that succeeds.
  constraint(
    ['operation', 'number'],
    ({ operation, number }) =>
      number !== 'many sessions' || (operation.isWrite === true && !operation.isFailing),
  ),
  // SESSION-51: a server may answer other requests on the old connection, or close it.
  constraint(
    ['operation', 'route'],
    ({ operation, route }) => route.movedTo === undefined || operation.isWrite === true,
  ),
  constraint(['route', 'origin'], ({ route: { role }, origin }) => {
    if (origin === 'DIFF' || origin === 'SNAP') return role === 'follower' || role === 'observer'
    return origin !== 'new leader' || role !== undefined
  }),
  constraint(
    ['watches', 'watchHistory'],
    ({ watches, watchHistory }) => (watches.name === 'none') === (watchHistory === 'none'),
  ),
  constraint(
    ['watches', 'watcher'],
    ({ watches, watcher }) => (watches.name === 'none') === (watcher === 'none'),
  ),
  constraint(
    ['watchHistory', 'watcher'],
    ({ watchHistory, watcher }) => (watchHistory === 'none') === (watcher === 'none'),
  ),
  constraint(
    ['watches', 'number'],
    ({ watches, number }) => number !== 'many watches' || watches.name !== 'none',
  ),
  constraint(
    ['watchHistory', 'number'],
    ({ watchHistory, number }) => number !== 'many watches' || watchHistory !== 'none',
  ),
  constraint(['watcher', 'number'], ({ watcher, number }) => number !== 'many watches' || watcher !== 'none'),
  // Without READ and ADMIN, the suite could not clean up.
  constraint(
    ['operation', 'failure', 'watcher'],
    ({ operation, failure, watcher }) =>
      failure !== 'NoAuth' ||
      !(operation.permission === 'a'
        ? watcher === 'without READ'
        : operation.permission === 'r' && watcher === 'with READ'),
  ),
  constraint(
    ['operation', 'end'],
    ({ operation, end }) => operation.name !== 'closeSession' || end === 'close',
  ),
]

export const isPossible = (values: Partial<Combination>): boolean =>
  constraints.every((holds) => holds(values))
