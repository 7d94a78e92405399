/** Decides what a change's release notes must say. After a violation in some mix, it tries stricter rollouts until one holds. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { CheckResult } from '../engine/check-result.js'
import { keyOfBounds } from '../larger-bounds/raise-bounds.js'
import type { ModelRequest, Violation } from '../model/counterexample.js'
import { isOnApache } from '../model/protocol.js'
import { findOwnRequests } from './replicated-parts.js'
import { formatOrder, type Order, type Rollout } from './rollout.js'
import {
  withoutRepeats,
  isOfReplicas,
  type MixedRequest,
  withBounds,
  withoutFailover,
} from './mixed-requests.js'

/** The line `upgrade`. `holds` and `violated` are the results of a default check's small run. */
export interface UpgradeAdvice {
  readonly verdict:
    | 'any order'
    | 'no rollback'
    | 'clients last'
    | 'old servers fail'
    | 'one order'
    | 'stop all servers'
    | 'no safe way'
    | 'not known'
    | 'holds'
    | 'violated'
  readonly says: string
  /** The advice for release notes. It begins with the verdict, which scripts may look for. */
  readonly sentence?: string
  /** The rolling upgrade that it recommends, if any. Such advice relies on the runs with mixed versions. */
  readonly rollout?: Rollout
}

export interface MixedRun {
  readonly mixed: MixedRequest
  readonly request: ModelRequest
  readonly result: CheckResult
}

/** Runs requests with a rollout, and returns the first that doesn't pass. */
export type FindObjection = (
  mixedRequests: readonly MixedRequest[],
  rollout: Rollout,
) => Promise<MixedRun | undefined>

export const formatAdvice = ({ verdict, says }: UpgradeAdvice): string => `${verdict}: ${says}`

/** `ensemble with servers 2, epochs 1`. Bounds that are off, and those that exclude no behaviour, are left out. */
export function formatPlace(request: ModelRequest): string {
  const { model, bounds } = request
  const shown = Object.entries(bounds).filter(
    ([name, value]) => value && !['upgrade', 'symmetry', 'partial', 'without'].includes(name),
  )
  return `${model} with ${shown.map(([name, value]) => (value === true ? name : `${name} ${value}`)).join(', ')}${isOnApache(request) ? ", on Apache's protocol" : ''}`
}

/** A clause with the violated rule and the bounds. */
export function formatHarm({ request, result }: Pick<MixedRun, 'request' | 'result'>): string {
  const [first] = result.violations
  const place = formatPlace(request)
  if (first !== undefined)
    return `${describeViolation(first.violation)} (${first.violation.rule} in ${place})`
  return `${result.inSpec ? 'the unchanged spec violates a rule' : 'a run has ended early'} (${place})`
}

/** Longer findings list the values of a state, which the counterexample shows anyway. */
const maxFinding = 130

function describeViolation({ kind, name, found }: Violation): string {
  if (kind === 'deadlock') return 'no server can take a step'
  const isPlain = found.length <= maxFinding && !/[;{\n]/.test(found)
  if (kind === 'goal') return isPlain ? found : `the goal "${name}" becomes unreachable`
  if (kind === 'error') return isPlain ? `a step throws "${found}"` : 'a step throws an error'
  return `the rule "${name}" is violated${isPlain ? `: ${found}` : ''}`
}

const isOpen = (run: MixedRun | undefined): boolean => run !== undefined && run.result.verdict !== 'violated'

/** @param broken the run in which some mix has a violation */
export async function adviseOn(
  broken: MixedRun,
  all: readonly MixedRequest[],
  variant: Variant,
  find: FindObjection,
): Promise<UpgradeAdvice> {
  const harm = formatHarm(broken)
  for (const version of variant.from ? (['new', 'old'] as const) : (['new'] as const)) {
    const alone = await find([broken.mixed], version)
    if (alone !== undefined)
      return { verdict: 'not known', says: `with ${version} servers alone, ${formatHarm(alone)}` }
  }
  const mixedRequests = withoutRepeats([broken.mixed, ...all])
  const forward = await find(mixedRequests, 'forward')
  if (forward === undefined)
    return {
      verdict: 'no rollback',
      rollout: 'forward',
      says: `upgrade in any order, but after a rollback, ${harm}`,
      sentence: 'no rollback is possible, but you can upgrade the servers one at a time, in any order.',
    }
  if (isOpen(forward))
    return {
      verdict: 'not known',
      says: `in some mix, ${harm}, and without rollbacks ${formatHarm(forward)}`,
    }
  return (
    (await adviseOnClients(forward, mixedRequests, variant, find)) ??
    adviseOnOrder(forward, mixedRequests, variant, find)
  )
}

/** Undefined unless clients can avoid the violation by waiting with the new requests. */
async function adviseOnClients(
  broken: MixedRun,
  mixedRequests: readonly MixedRequest[],
  variant: Variant,
  find: FindObjection,
): Promise<UpgradeAdvice | undefined> {
  const added = findOwnRequests(variant, variant.from)
  if (added.length === 0 || !isOfReplicas(broken)) return undefined
  const waiting = (rollback: string, advice: string): UpgradeAdvice => ({
    verdict: 'clients last',
    rollout: 'gated-forward',
    sentence: `clients last: upgrade all servers, in any order, before clients use ${added.join(' or ')}, and ${advice}.`,
    says: `any order, if clients use ${added.join(' and ')} only after the last upgrade; ${rollback}; before that upgrade, ${formatHarm(broken)}`,
  })
  const gated = await find(mixedRequests, 'gated')
  if (gated === undefined)
    return waiting('they must stop before a rollback', 'stop that use before a rollback')
  const forward = isOpen(gated) ? gated : await find(mixedRequests, 'gated-forward')
  if (forward === undefined) return waiting('no rollback from then on', "don't roll back afterwards")
  return isOpen(forward)
    ? {
        verdict: 'not known',
        says: `in some mix, ${formatHarm(broken)}, and if clients wait ${formatHarm(forward)}`,
      }
    : undefined
}

async function adviseOnOrder(
  broken: MixedRun,
  mixedRequests: readonly MixedRequest[],
  variant: Variant,
  find: FindObjection,
): Promise<UpgradeAdvice> {
  const harm = formatHarm(broken)
  const { servers, observers } = broken.request.bounds
  const only = (order: Order, limit = ''): UpgradeAdvice => ({
    verdict: 'one order',
    rollout: order,
    sentence: `one order is safe${limit && ' if no server fails meanwhile'}: upgrade ${formatOrder(order)}, and don't roll back.`,
    says: `upgrade ${formatOrder(order)}, and don't roll back, or else ${harm}${limit}`,
  })
  const sids =
    variant.bounds['symmetry'] === false ? Array.from({ length: Number(servers) }, (_, at) => at + 1) : []
  for (const group of [...(observers ? ['observers' as const] : []), ...sids])
    for (const order of [`${group}-last`, `${group}-first`] as const)
      if ((await find(mixedRequests, order)) === undefined) return only(order)

  const order = await findLeadersTurn(broken.mixed, mixedRequests, find)
  const failover = `can elect ${order === 'leader-first' ? 'an old' : 'a new'} server`
  const isCalm = (mixed: MixedRequest) =>
    !isOfReplicas(mixed) &&
    withoutFailover(mixed).some(
      ({ request }) => keyOfBounds(request.bounds) === keyOfBounds(mixed.request.bounds),
    )
  if (order && mixedRequests.every(isCalm))
    return only(order, `; these bounds have no failover, which ${failover}`)

  // The election keeps nothing on disk. Elsewhere the stop takes the place of crashes and partitions.
  const restarts = mixedRequests
    .filter(({ request }) => request.model !== 'election')
    .map((mixed) => ({ ...mixed, request: withBounds(mixed.request, { crashes: 0, partitions: 0 }) }))
  const offline = await find(withoutRepeats(restarts), 'offline')
  const mixed = order
    ? `upgrading ${formatOrder(order)} holds without faults, but a failover ${failover}, and then ${harm}`
    : `in some mix, ${harm}`
  if (offline === undefined)
    return {
      verdict: 'stop all servers',
      says: mixed,
      sentence:
        'stop all servers, then start them with the new version, because a rolling upgrade is unsafe.',
    }
  const alone = await find([offline.mixed], 'new')
  if (alone !== undefined)
    return { verdict: 'not known', says: `${mixed}, and with new servers alone ${formatHarm(alone)}` }
  const purged =
    isOfReplicas(offline) && !isOpen(offline)
      ? await find(withoutRepeats(restarts), 'offline-purged')
      : offline
  if (purged === undefined)
    return {
      verdict: 'stop all servers',
      sentence:
        'stop all servers, then start each with the new version from a snapshot of the final tree, without its old log.',
      says: `${mixed}; start each from a snapshot of the final tree, without its old log`,
    }
  return isOpen(purged)
    ? { verdict: 'not known', says: `${mixed}, and after a stop of all servers ${formatHarm(purged)}` }
    : { verdict: 'no safe way', says: `even after a stop of all servers, ${formatHarm(purged)}` }
}

/** The order that holds while one server leads, if the opposite one doesn't. */
async function findLeadersTurn(
  broken: MixedRequest,
  mixedRequests: readonly MixedRequest[],
  find: FindObjection,
): Promise<Order | undefined> {
  if (withoutFailover(broken).length === 0) return undefined
  const calm = withoutRepeats(mixedRequests.flatMap(withoutFailover))
  const [first, last] = [await find(calm, 'leader-first'), await find(calm, 'leader-last')]
  if (isOpen(first) || isOpen(last) || (first === undefined) === (last === undefined)) return undefined
  return first === undefined ? 'leader-first' : 'leader-last'
}
