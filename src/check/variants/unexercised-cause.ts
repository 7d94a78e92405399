/** Explains the verdict `not exercised` in the author's terms: the variant's functions, and the bounds that are off. */
import { varied, type Variant } from '../../../spec/variants/variant.js'
import { isSameValue } from '../../core/machine/same-value.js'
import type { CoverageSummary, TransitionCount } from '../coverage/coverage.js'
import { formatTransition } from '../coverage/format-transition.js'
import { placeOf, transitionsOf } from '../coverage/transitions-of.js'
import { explainUnexercised, findUntested } from '../coverage/untested-parts.js'
import type { ModelRequest } from '../model/counterexample.js'
import type { ModelOption } from '../model/model-options.js'
import { specMachines } from './spec-machines.js'

export function findCause(
  variant: Variant,
  covered: CoverageSummary,
  { bounds }: ModelRequest,
  model: ModelOption | undefined,
): string {
  if (findUntested(covered).length > 0) return explainUnexercised(covered)
  const differing = covered.transitions.filter(({ differs }) => differs).map(({ machine }) => machine)
  const changed = covered.transitions.filter(({ change, machine }) => change && !differing.includes(machine))
  // Another model, or a run at larger bounds, has shown a difference.
  if (changed.length === 0 && differing.length > 0)
    return 'the variant differs from the spec only in other runs'
  if (changed.length === 0)
    return variant.quorums
      ? `with --servers ${bounds['servers']}, the variant's quorums are majorities`
      : "the variant changes no transition, and every step has the spec's result"
  if (onlyReorders(variant, covered))
    return 'the variant only reorders the actions of a step, which are atomic'
  const untaken = changed.filter(({ taken }) => taken === 0)
  const [excluded] = untaken.flatMap(({ machine, event }) => {
    if (
      covered.transitions.some((each) => each.machine === machine && each.event === event && each.taken > 0)
    )
      return []
    return Object.entries(model?.bounds ?? {})
      .filter(([name, { zeroIsAny }]) => bounds[name] === 0 && !zeroIsAny)
      .filter(([, { brings = [] }]) => brings.includes(event) || brings.includes(`${machine} ${event}`))
      .map(([name]) => `${machine} gets no ${event} with --${name} 0`)
  })
  const names = findReplaced(
    variant,
    changed.filter(({ taken }) => taken > 0),
  )
  if (names.length === 0) return excluded ?? explainUnexercised(covered)
  const never = untaken.find(({ change }) => change !== 'gone')
  const rest = excluded ?? (never && `${formatTransition(never)} is never taken`)
  return `every step with the variant's ${names.join(' or ')} has the spec's result${rest ? `, and ${rest}` : ''}`
}

/** Whether each changed transition has run, and has the spec's target, guard and actions in another order. */
export function onlyReorders(variant: Variant, { transitions }: CoverageSummary): boolean {
  const changed = transitions.filter(({ change }) => change !== undefined)
  const isReordered = (count: TransitionCount): boolean => {
    const machine = specMachines.find(({ id }) => id === count.machine)
    const [was, is] = (machine ? [machine, varied(machine, variant)] : []).map((version) =>
      transitionsOf(version).find((each) => placeOf(each) === placeOf(count)),
    )
    if (was === undefined || is === undefined || count.taken === 0 || count.differs) return false
    const isSameStep = was.guard === is.guard && was.does[0] === is.does[0]
    return isSameStep && isSameValue(was.actions.toSorted(), is.actions.toSorted())
  }
  return changed.length > 0 && changed.every(isReordered) && findReplaced(variant, changed).length === 0
}

/** The guards and actions of these transitions that the variant has replaced or added. */
const findReplaced = (variant: Variant, transitions: readonly TransitionCount[]): readonly string[] =>
  specMachines.flatMap((machine) => {
    const own = transitions.filter((each) => each.machine === machine.id)
    const [usual, made] = [machine.implementations, varied(machine, variant).implementations]
    return [...new Set(own.flatMap(({ guard = [], actions }) => actions.concat(guard)))].filter(
      (name) => made.guards[name] !== usual.guards[name] || made.actions[name] !== usual.actions[name],
    )
  })
