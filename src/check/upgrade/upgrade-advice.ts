/** Decides what a change's release notes must say. After a violation in some mix, it tries stricter rollouts until one holds. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { CheckResult } from '../engine/check-result.js'
import { keyOfBounds } from '../larger-bounds/raise-bounds.js'
import type { ModelRequest } from '../model/counterexample.js'
import { formatOrder, type Order, type Rollout } from './rollout.js'
import { distinctTrials, type Trial, withBounds, withoutFailover } from './upgrade-trials.js'

/** The line `upgrade`. `holds` and `violated` are the results of a default check's small run. */
export interface UpgradeAdvice {
  readonly verdict:
    | 'any order'
    | 'no rollback'
    | 'one order'
    | 'stop all servers'
    | 'no safe way'
    | 'not known'
    | 'holds'
    | 'violated'
  readonly says: string
}

export interface MixedRun {
  readonly trial: Trial
  readonly request: ModelRequest
  readonly result: CheckResult
}

/** Runs trials with a rollout, and returns the first that doesn't pass. */
export type FindObjection = (trials: readonly Trial[], rollout: Rollout) => Promise<MixedRun | undefined>

export const formatAdvice = ({ verdict, says }: UpgradeAdvice): string => `${verdict}: ${says}`

export function formatHarm({ violations: [first], inSpec }: CheckResult): string {
  // The election's goal can only describe the whole state.
  if (first?.violation.rule === 'ELECTION-87') return 'the servers never all agree on a leader (ELECTION-87)'
  if (first !== undefined) return `${first.violation.found} (${first.violation.rule})`
  return inSpec ? 'the unchanged spec violates a rule at these bounds' : 'a run has ended early'
}

/** Withdraws advice that permits an upgrade, if a part of the change was never mixed. @param unmixed names that part */
export function withUnmixed(
  advice: UpgradeAdvice,
  broken: MixedRun,
  unmixed: string | undefined,
): UpgradeAdvice {
  if (unmixed === undefined || advice.verdict === 'no safe way' || advice.verdict === 'not known')
    return advice
  return { verdict: 'not known', says: `${unmixed}, and in some mix, ${formatHarm(broken.result)}` }
}

const isOpen = (run: MixedRun | undefined): boolean => run?.result.violations.length === 0

/** @param broken the run in which some mix has a violation */
export async function adviseOn(
  broken: MixedRun,
  all: readonly Trial[],
  variant: Variant,
  find: FindObjection,
): Promise<UpgradeAdvice> {
  const harm = formatHarm(broken.result)
  for (const version of variant.from ? (['new', 'old'] as const) : (['new'] as const)) {
    const alone = await find([broken.trial], version)
    if (alone !== undefined)
      return { verdict: 'not known', says: `with ${version} servers alone, ${formatHarm(alone.result)}` }
  }
  const trials = distinctTrials([broken.trial, ...all])
  const forward = await find(trials, 'forward')
  if (forward === undefined)
    return { verdict: 'no rollback', says: `upgrade in any order, but after a rollback, ${harm}` }
  if (isOpen(forward))
    return {
      verdict: 'not known',
      says: `in some mix, ${harm}. Without rollbacks, ${formatHarm(forward.result)}`,
    }
  return adviseOnOrder(forward, trials, variant, find)
}

async function adviseOnOrder(
  broken: MixedRun,
  trials: readonly Trial[],
  variant: Variant,
  find: FindObjection,
): Promise<UpgradeAdvice> {
  const harm = formatHarm(broken.result)
  const { servers, observers } = broken.request.bounds
  const only = (order: Order, limit = ''): UpgradeAdvice => ({
    verdict: 'one order',
    says: `upgrade ${formatOrder(order)}, and don't roll back. Otherwise ${harm}${limit}`,
  })
  const sids =
    variant.bounds['symmetry'] === false ? Array.from({ length: Number(servers) }, (_, at) => at + 1) : []
  for (const group of [...(observers ? ['observers' as const] : []), ...sids])
    for (const order of [`${group}-last`, `${group}-first`] as const)
      if ((await find(trials, order)) === undefined) return only(order)

  const order = await findLeadersTurn(broken.trial, trials, find)
  const failover = `can elect ${order === 'leader-first' ? 'an old' : 'a new'} server`
  const isCalm = (trial: Trial) =>
    withoutFailover(trial).some(
      ({ request }) => keyOfBounds(request.bounds) === keyOfBounds(trial.request.bounds),
    )
  if (order && trials.every(isCalm)) return only(order, `. These bounds have no failover, which ${failover}`)

  // The election keeps nothing on disk. Elsewhere the stop takes the place of crashes and partitions.
  const restarts = trials
    .filter(({ request }) => request.model === broken.request.model && request.model !== 'election')
    .map(({ request, isWalk }) => ({ request: withBounds(request, { crashes: 0, partitions: 0 }), isWalk }))
  const offline = await find(distinctTrials(restarts), 'offline')
  const mixed = order
    ? `upgrading ${formatOrder(order)} holds without faults, but a failover ${failover}, and then ${harm}`
    : `in some mix, ${harm}`
  if (offline === undefined) return { verdict: 'stop all servers', says: mixed }
  const alone = await find([offline.trial], 'new')
  if (alone !== undefined)
    return { verdict: 'not known', says: `${mixed}. With new servers alone, ${formatHarm(alone.result)}` }
  return {
    verdict: isOpen(offline) ? 'not known' : 'no safe way',
    says: `${mixed}. After a stop of all servers, ${formatHarm(offline.result)}`,
  }
}

/** The order that holds while one server leads, if the opposite one doesn't. */
async function findLeadersTurn(
  broken: Trial,
  trials: readonly Trial[],
  find: FindObjection,
): Promise<Order | undefined> {
  if (withoutFailover(broken).length === 0) return undefined
  const calm = distinctTrials(trials.flatMap(withoutFailover))
  const [first, last] = [await find(calm, 'leader-first'), await find(calm, 'leader-last')]
  if (isOpen(first) || isOpen(last) || (first === undefined) === (last === undefined)) return undefined
  return first === undefined ? 'leader-first' : 'leader-last'
}
