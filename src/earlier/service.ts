/** Compatibility shim: maps old names to today's, for imports of `zoospec/spec/service/{parts,standard,step}`. */
import { type AbstractService, abstractService as serviceOver } from '../../spec/service/abstract-service.js'
import { standardSubmodels } from '../../spec/service/standard-service.js'
import type { Submodels } from '../../spec/service/submodels.js'
import { varied, type Variant } from '../../spec/variants/variant.js'

export type { AbstractService, Recovered, Step } from '../../spec/service/abstract-service.js'
export { service, serviceMachine } from '../../spec/service/standard-service.js'
export type { Fired, Watched } from '../../spec/service/submodels.js'

/** Submodels that are missing, because they were added later, are the standard ones. */
export type Parts<W> = Omit<Submodels<W>, 'mayHear'> & Partial<Pick<Submodels<W>, 'mayHear'>>
export const standardParts = standardSubmodels

export function abstractService(parts: Parts<unknown>, variant?: Variant): AbstractService {
  const submodels = { mayHear: standardSubmodels.mayHear, ...parts }
  return serviceOver(submodels, (machine) => varied(machine, variant))
}
