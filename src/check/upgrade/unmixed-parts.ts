/** Finds the parts of a change that no run has mixed with old servers. An order of upgrades says nothing about them. */
import type { AnyStateMachine } from 'xstate'
import { varied, type Variant } from '../../../spec/variants/variant.js'
import type { CoverageSummary } from '../coverage/coverage.js'
import { formatTransition } from '../coverage/format-transition.js'
import {
  type DefinedTransition,
  doTheSame,
  leadAlike,
  placeOf,
  transitionsOf,
} from '../coverage/transitions-of.js'
import { type ModelOption, runs } from '../model/model-options.js'
import { findDifferingKeys } from './replicated-parts.js'

/** The ids of the machines in which the versions differ. That includes changes which only the old version has. */
export function differingMachines({ from, ...changed }: Variant): readonly string[] {
  // A request without `evaluate` is served by the machine `service`.
  const ofRequests = findDifferingKeys(from?.requests, changed.requests).map((op) =>
    [from?.requests?.[op], changed.requests?.[op]].some((each) => each && !each.evaluate)
      ? 'service'
      : 'tree',
  )
  return [
    ...new Set([
      ...findDifferingKeys(from?.machines, changed.machines),
      ...(from?.quorums === changed.quorums ? [] : ['leader']),
      ...ofRequests,
      ...findDifferingKeys(from?.transactions, changed.transactions).map(() => 'recovery'),
    ]),
  ]
}

/** Why these models can't judge an upgrade; undefined if they run all machines that differ. */
export function findUnmixedMachines(variant: Variant, models: readonly ModelOption[]): string | undefined {
  const ids = differingMachines(variant).filter((id) => !models.some((model) => runs(model, id)))
  return ids.length === 0 ? undefined : `no model of this check mixes versions of ${ids.join(', ')}`
}

/** A transition of one version, and whether some run took it or behaved differently because of it. */
type CountedTransition = DefinedTransition & { readonly machine: string; readonly isReached: boolean }

/** Why the runs of the model `replicas` can't judge an upgrade; undefined if they have shown each difference of the versions. */
export function findUnshownPart({ mixed = {} }: CoverageSummary): string | undefined {
  const part = Object.keys(mixed).find((each) => !mixed[each])
  return part && `no run of this check has ${part}; add samples that cause one`
}

/**
 * The transitions that differ between the versions, and that no new server has taken.
 * @param hasFixedMembers whether the variant rules out a reconfig, as one does that is written for certain servers
 */
export function findUnreachedTransitions(
  variant: Variant,
  machines: readonly AnyStateMachine[],
  { transitions: counts }: CoverageSummary,
  hasFixedMembers: boolean,
): readonly string[] {
  return machines
    .filter(({ id }) => counts.some(({ machine }) => machine === id))
    .flatMap((machine) => {
      const reached = counts.filter((each) => each.machine === machine.id && (each.taken > 0 || each.differs))
      const list = (version: Variant | undefined) =>
        transitionsOf(varied(machine, version)).map((each) => ({
          ...each,
          machine: machine.id,
          isReached: reached.some((other) => placeOf(other) === placeOf(each)),
        }))
      return findUnreached(list(variant.from), list(variant))
    })
    .filter((each) => !(hasFixedMembers && isOfReconfiguration(each)))
    .map(({ guard, ...transition }) => formatTransition({ ...transition, ...(guard && { guard }), taken: 0 }))
}

const isOfReconfiguration = ({ event, rules }: DefinedTransition): boolean =>
  /RECONFIG|ACTIVATE/.test(event) ||
  (rules.length > 0 && rules.every((rule) => rule.startsWith('RECONFIGURATION-')))

/** A transition that is new, or that uses a changed function, must be taken. For a removed one, its state must get its event. */
function findUnreached(before: readonly CountedTransition[], after: readonly CountedTransition[]) {
  const isInSameList = (a: DefinedTransition, b: DefinedTransition) =>
    a.source === b.source && a.event === b.event
  const changed = after.filter((each) => {
    const was = before.find((other) => placeOf(other) === placeOf(each))
    // A role leaves its first state in the step that enters it, so the spec's other transitions of that state never run.
    const isTransient =
      was !== undefined && each.source === 'elected' && each.event === 'DISK_ERROR' && leadAlike(was, each)
    return !each.isReached && !isTransient && !(was && doTheSame(was, each))
  })
  const removed = before.filter(
    (was) =>
      after.some(({ source }) => source === was.source) &&
      !after.some((each) => placeOf(each) === placeOf(was)) &&
      ![...before, ...after].some((each) => each.isReached && isInSameList(each, was)),
  )
  return [...changed, ...removed]
}
