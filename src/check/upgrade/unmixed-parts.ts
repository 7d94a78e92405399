/** Finds the parts of a change that no run has mixed with old servers. An order of upgrades says nothing about them. */
import type { AnyStateMachine } from 'xstate'
import { varied, type Variant } from '../../../spec/variants/variant.js'
import { isSameValue } from '../../core/machine/same-value.js'
import { coveredByAll, type CoverageSummary } from '../coverage/coverage.js'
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
function differingMachines({ from, ...changed }: Variant): readonly string[] {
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

export interface UnreachedTransitions {
  /** Why these runs can't judge an upgrade; absent if they reached each change. */
  readonly unmixed?: string
  /** The number of changed transitions that no run reached, although their changes ran elsewhere. */
  readonly assumed: number
  /** Those of them that a model of the check can take, at other bounds. */
  readonly neverRan: readonly string[]
}

/** Compares the transitions of the two versions with those that new servers took in these runs. */
export function findUnreachedTransitions(
  variant: Variant,
  machines: readonly AnyStateMachine[],
  covered: readonly CoverageSummary[],
  models: readonly Pick<ModelOption, 'never'>[],
): UnreachedTransitions {
  const { transitions: counts, mixed = {} } = coveredByAll(covered)
  const unshown = Object.keys(mixed).find((part) => !mixed[part])
  // No bound lets these models change members, so their verdict is about fixed members anyway.
  const isExcluded = ({ event, rules }: DefinedTransition): boolean =>
    models.every(
      ({ never }) => never?.includes(event) || (never?.includes('RECONFIG') && isOfReconfiguration(rules)),
    )
  const unreached = machines
    .filter(({ id }) => counts.some(({ machine }) => machine === id))
    .flatMap((machine) => {
      const reached = counts.filter((each) => each.machine === machine.id && (each.taken > 0 || each.differs))
      const list = (version: Variant | undefined) =>
        transitionsOf(varied(machine, version)).map((each) => ({
          ...each,
          machine: machine.id,
          isReached: reached.some((other) => placeOf(other) === placeOf(each)),
        }))
      return findUnreached(list(variant.from), list(variant), isExcluded)
    })
  const assumed = unreached.flatMap(({ transition, isMixedElsewhere }) =>
    isMixedElsewhere ? transition : [],
  )
  const first = unreached.find(({ isMixedElsewhere }) => !isMixedElsewhere)?.transition
  return {
    ...(unshown && { unmixed: `no run of this check has ${unshown}; add samples that cause one` }),
    ...(first && {
      unmixed: `no mix of this check reaches the changed transition ${formatTransition(toCount(first))}`,
    }),
    assumed: assumed.length,
    neverRan: assumed.filter((each) => !isExcluded(each)).map((each) => formatTransition(toCount(each))),
  }
}

const isOfReconfiguration = (rules: readonly string[]): boolean =>
  rules.length > 0 && rules.every((rule) => rule.startsWith('RECONFIGURATION-'))

const toCount = ({ guard, ...transition }: CountedTransition) => ({
  ...transition,
  ...(guard && { guard }),
  taken: 0,
})

/**
 * A new or rewritten transition must be reached itself. A replaced guard or action must run on each event that uses it, in any
 * state, since it doesn't see the state. For a moved or removed transition, its state must get its event.
 * @param isExcluded whether no model can take a transition; its functions may then run on any event
 */
function findUnreached(
  before: readonly CountedTransition[],
  after: readonly CountedTransition[],
  isExcluded: (transition: DefinedTransition) => boolean,
) {
  const reached = after.filter(({ isReached }) => isReached)
  const changed = after
    .filter(
      (each) =>
        !each.isReached && !before.some((was) => placeOf(was) === placeOf(each) && doTheSame(was, each)),
    )
    .map((transition) => {
      const was = before.find((each) => isWrittenAlike(each, transition))
      const onEvent = reached.filter(({ event }) => event === transition.event)
      const users = isExcluded(transition) ? reached : onEvent
      const isMixedElsewhere =
        was !== undefined &&
        (was.turn === transition.turn || onEvent.some(({ source }) => source === transition.source)) &&
        functionsOf(transition).every((each) => [was, ...users].some((other) => uses(other, each)))
      return { transition, isMixedElsewhere }
    })
  const removed = before.filter(
    (was) =>
      after.some(({ source }) => source === was.source) &&
      !after.some((each) => placeOf(each) === placeOf(was)) &&
      ![...before, ...after].some((each) => each.isReached && isInSameList(each, was)),
  )
  return [...changed, ...removed.map((transition) => ({ transition, isMixedElsewhere: false }))]
}

const isInSameList = (a: DefinedTransition, b: DefinedTransition): boolean =>
  a.source === b.source && a.event === b.event

/** Whether two transitions differ at most in their position, and in the functions behind their names. */
const isWrittenAlike = (a: DefinedTransition, b: DefinedTransition): boolean =>
  isInSameList(a, b) &&
  a.guard === b.guard &&
  a.definition.reenter === b.definition.reenter &&
  leadAlike(a, b)

/** The meanings of a transition's guard and actions. */
const functionsOf = ({ does: [, , guard, actions] }: DefinedTransition): readonly unknown[] => [
  guard,
  ...(actions as readonly unknown[]),
]

const uses = (transition: DefinedTransition, meaning: unknown): boolean =>
  functionsOf(transition).some((each) => isSameValue(each, meaning))
