/** `zoospec/spec/ensemble/{composed-network,ensemble-network}`, whose `worldSteps` was one function. */
import * as composed from '../../spec/ensemble/composed-network.js'
import * as ensemble from '../../spec/ensemble/ensemble-network.js'
import { inParts } from '../check/model/in-parts.js'

export * from '../../spec/ensemble/composed-network.js'
export * from '../../spec/ensemble/ensemble-network.js'

export function ensembleNetwork(...args: Parameters<typeof ensemble.ensembleNetwork>) {
  const network = ensemble.ensembleNetwork(...args)
  return { ...network, worldSteps: inParts(network.worldSteps) }
}

export function composedNetwork(...args: Parameters<typeof composed.composedNetwork>) {
  const network = composed.composedNetwork(...args)
  return { ...network, worldSteps: inParts(network.worldSteps) }
}
