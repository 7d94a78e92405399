/** `zoospec/spec/reconfiguration/{changing-network,operated-network,operator-steps,own-elections}`, whose steps came in parts. */
import * as changing from '../../spec/reconfiguration/changing-network.js'
import * as operated from '../../spec/reconfiguration/operated-network.js'
import * as operator from '../../spec/reconfiguration/operator-steps.js'
import * as elections from '../../spec/reconfiguration/own-elections.js'
import type { World } from '../../spec/ensemble/ensemble-world.js'
import { inParts } from '../check/model/in-parts.js'
import { type Part, pick } from './in-parts.js'

export * from '../../spec/reconfiguration/changing-network.js'
export * from '../../spec/reconfiguration/operated-network.js'
export * from '../../spec/reconfiguration/operator-steps.js'
export * from '../../spec/reconfiguration/own-elections.js'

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
  return { ...network, worldSteps: inParts(network.worldSteps) }
}

export function operatedNetwork(...args: Parameters<typeof operated.operatedNetwork>) {
  const network = operated.operatedNetwork(...args)
  return { ...network, worldSteps: inParts(network.worldSteps) }
}
