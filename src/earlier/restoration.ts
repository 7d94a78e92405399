/** `zoospec/spec/restoration/restoring-network`, whose world's steps were one function. */
import * as today from '../../spec/restoration/restoring-network.js'
import { inParts } from '../check/model/in-parts.js'

export * from '../../spec/restoration/restoring-network.js'

export function restoringNetwork(...args: Parameters<typeof today.restoringNetwork>) {
  const network = today.restoringNetwork(...args)
  return { ...network, worldSteps: inParts(network.worldSteps) }
}
