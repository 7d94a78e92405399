/** Finds the parts of a change that no run has mixed with old servers. An order of upgrades says nothing about them. */
import type { Variant } from '../../../spec/variants/variant.js'
import { coveredByAll, type CoverageSummary, type TransitionCount } from '../coverage/coverage.js'
import { formatTransition } from '../coverage/format-transition.js'
import { changedMachines, type ModelOption, runs } from '../model/model-options.js'

/** The ids of the machines in which the versions differ. That includes changes which only the old version has. */
function differingMachines({ from, ...changed }: Variant): readonly string[] {
  const differing = (before: object = {}, after: object = {}) =>
    Object.fromEntries(
      Object.entries({ ...before, ...after }).filter(
        ([key]) => Reflect.get(before, key) !== Reflect.get(after, key),
      ),
    )
  return changedMachines({
    machines: differing(from?.machines, changed.machines),
    requests: differing(from?.requests, changed.requests),
    ...(from?.quorums !== changed.quorums && { quorums: {} }),
  })
}

/** Why these models can't judge an upgrade; undefined if they run all machines that differ. */
export function findUnmixedMachines(variant: Variant, models: readonly ModelOption[]): string | undefined {
  const ids = differingMachines(variant).filter((id) => !models.some((model) => runs(model, id)))
  return ids.length === 0 ? undefined : `no model of this check mixes versions of ${ids.join(', ')}`
}

/** Names a changed transition that no new server took in these runs, unless they took the same change elsewhere. */
export function findUnmixedTransition(
  variant: Variant,
  covered: readonly CoverageSummary[],
): string | undefined {
  const ids = differingMachines(variant)
  const changed = coveredByAll(covered).transitions.filter(
    ({ machine, change }) => ids.includes(machine) && (change === 'new' || change === 'changed'),
  )
  const unmixed = changed.find((each) => !changed.some((other) => other.taken > 0 && isAlike(each, other)))
  return unmixed && `no mix of this check reaches the changed transition ${formatTransition(unmixed)}`
}

/** One replaced guard or action changes every transition that names it, and one inserted transition moves the others on its event. */
const isAlike = (one: TransitionCount, other: TransitionCount): boolean =>
  one.machine === other.machine &&
  (one.event === other.event ||
    (one.guard !== undefined && one.guard === other.guard) ||
    one.actions.some((action) => other.actions.includes(action)))
