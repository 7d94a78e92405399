/** The parts of a change that the model `replicas` mixes, and its runs for `zoospec check --upgrade`. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { ModelRequest } from '../model/counterexample.js'
import type { ModelOption } from '../model/model-options.js'

/** The machines that decide a request. */
export const decidingMachines: readonly string[] = ['tree', 'acl', 'permission']
export const replicatedMachines: readonly string[] = [...decidingMachines, 'recovery']

export const replicasOption = {
  name: 'replicas',
  about: 'a tree on an old and a new server: forwarded requests, their transactions, and restarts',
  machines: replicatedMachines,
  bounds: {
    requests: { default: 2, about: 'successful writes' },
    fuzzy: { default: false, about: 'snapshots are taken during writes' },
    repaired: { default: false, about: 'no restart happens at which old servers would fail in the same way' },
  },
  mixes: true,
  assumes: 'all servers get the same transactions in the same order, and failed writes are not logged',
} satisfies ModelOption

export const findDifferingKeys = (before: object = {}, after: object = {}): readonly string[] =>
  Object.keys({ ...before, ...after }).filter((key) => Reflect.get(before, key) !== Reflect.get(after, key))

/** Empty if both versions treat the tree alike. @param requests the bound, if the user has set it */
export function planReplicas(
  { from, ...changed }: Variant,
  file: string,
  requests?: number,
): readonly ModelRequest[] {
  const machines = findDifferingKeys(from?.machines, changed.machines).filter((id) =>
    replicatedMachines.includes(id),
  )
  const others = (['requests', 'transactions', 'unknown'] as const).flatMap((field) =>
    findDifferingKeys(from?.[field], changed[field]),
  )
  if (machines.length + others.length === 0) return []
  const run = (bounds: ModelRequest['bounds']) => ({ model: replicasOption.name, bounds, variant: file })
  return [
    run({ requests: requests ?? replicasOption.bounds.requests.default }),
    // One write prepares the empty tree.
    ...(machines.includes('recovery') ? [run({ requests: requests ?? 3, fuzzy: true })] : []),
  ]
}

/** Why these runs are too short for a verdict; undefined if they are not. */
export function findShortRun({ from, machines }: Variant, runs: readonly ModelRequest[]): string | undefined {
  const isDecidedAnew = findDifferingKeys(from?.machines, machines).some((id) =>
    decidingMachines.includes(id),
  )
  return isDecidedAnew && runs.some(({ bounds }) => Number(bounds['requests']) < 2)
    ? "one request can't show how a version treats the other's write; use --requests 2"
    : undefined
}

/** The requests that only the first version has. */
export const findOwnRequests = (own: Variant | undefined, other: Variant | undefined): readonly string[] =>
  Object.keys(own?.requests ?? {}).filter((op) => other?.requests?.[op] === undefined)
