/**
 * Compatibility shim for `zoospec/spec/notation/in-parts`, and the models of `ensemble`, `reconfiguration` and `restoration`. The
 * spec lists the environment's steps as functions. Old callers expect `{ steps }` objects, and one function `worldSteps`.
 */
import * as composed from '../../spec/ensemble/composed-network.js'
import * as ensemble from '../../spec/ensemble/ensemble-network.js'
import type { World } from '../../spec/ensemble/ensemble-world.js'
import * as changing from '../../spec/reconfiguration/changing-network.js'
import * as operated from '../../spec/reconfiguration/operated-network.js'
import * as operator from '../../spec/reconfiguration/operator-steps.js'
import * as elections from '../../spec/reconfiguration/own-elections.js'
import * as restoring from '../../spec/restoration/restoring-network.js'
import * as today from '../check/model/in-parts.js'

export * from '../../spec/ensemble/composed-network.js'
export * from '../../spec/ensemble/ensemble-network.js'
export * from '../../spec/reconfiguration/changing-network.js'
export * from '../../spec/reconfiguration/operated-network.js'
export * from '../../spec/reconfiguration/operator-steps.js'
export * from '../../spec/reconfiguration/own-elections.js'
export * from '../../spec/restoration/restoring-network.js'
export type { InParts } from '../check/model/in-parts.js'

export interface Part<World, View, Step> extends today.Part<World, View, Step> {
  /** Not used any more. */
  sees?(view: View, member: number): unknown
}

export const inParts = <World, View, Step>(parts: readonly Part<World, View, Step>[]) =>
  today.inParts<World, View, Step>(parts.map((part) => (world, views) => part.steps(world, views)))

/** Selects fields of a value. */
export const pick = <Value, Field extends keyof Value>(value: Value, fields: readonly Field[]) =>
  Object.fromEntries(fields.map((field) => [field, value[field]])) as Pick<Value, Field>

export type ChangingPart = Part<World, elections.OwnView, elections.ChangingStep>

export const byFields = <Field extends keyof elections.OwnView>(
  fields: readonly Field[],
  steps: (
    world: World,
    views: readonly Pick<elections.OwnView, Field>[],
  ) => readonly elections.ChangingStep[],
): ChangingPart => ({ sees: (view) => pick(view, fields), steps })

export const electionsByOwnLists = (
  ...args: Parameters<typeof elections.electionsByOwnLists>
): readonly ChangingPart[] => elections.electionsByOwnLists(...args).map((steps) => ({ steps }))

export const operatorSteps = (...args: Parameters<typeof operator.operatorSteps>) => ({
  steps: operator.operatorSteps(...args),
})

export function changingNetwork(...args: Parameters<typeof changing.changingNetwork>) {
  const network = changing.changingNetwork(...args)
  return { ...network, worldSteps: today.inParts(network.worldSteps) }
}

export function operatedNetwork(...args: Parameters<typeof operated.operatedNetwork>) {
  const network = operated.operatedNetwork(...args)
  return { ...network, worldSteps: today.inParts(network.worldSteps) }
}

export function ensembleNetwork(...args: Parameters<typeof ensemble.ensembleNetwork>) {
  const network = ensemble.ensembleNetwork(...args)
  return { ...network, worldSteps: today.inParts(network.worldSteps) }
}

export function composedNetwork(...args: Parameters<typeof composed.composedNetwork>) {
  const network = composed.composedNetwork(...args)
  // Programs compare the excuse with `over`. The checker's models give a more precise reason.
  const excuse = (...state: Parameters<typeof network.goal.excuse>): 'over' | null =>
    network.goal.excuse(...state) === null ? null : 'over'
  return { ...network, goal: { ...network.goal, excuse }, worldSteps: today.inParts(network.worldSteps) }
}

export function restoringNetwork(...args: Parameters<typeof restoring.restoringNetwork>) {
  const network = restoring.restoringNetwork(...args)
  return { ...network, worldSteps: today.inParts(network.worldSteps) }
}
