/**
 * The protocol of a request. Apache's is the spec without some of zoospec's repairs (`spec/variants/apache.ts`). The bound `without`
 * lists them, so every run that is derived from a request keeps its protocol, and so does a saved counterexample.
 */
import { repairsOffInBase } from '../../../spec/variants/apache.js'
import type { Variant } from '../../../spec/variants/variant.js'
import type { ModelRequest } from './counterexample.js'
import { changedMachines, type ModelOption } from './model-options.js'

export const isOnApache = ({ bounds }: ModelRequest): boolean => Boolean(bounds['without'])

export const withoutRepairs = (request: ModelRequest, repairs: readonly string[]): ModelRequest => ({
  ...request,
  bounds: { ...request.bounds, without: repairs.join(',') },
})

/** The same request on Apache's protocol; undefined if its model has only one protocol. */
export const onApache = (request: ModelRequest, models: readonly ModelOption[]): ModelRequest | undefined =>
  models.some(({ name, undoesRepairs }) => name === request.model && undoesRepairs)
    ? withoutRepairs(request, repairsOffInBase)
    : undefined

/** Whether the repairs of the broadcast can matter to a variant. */
export const changesBroadcast = (variant: Variant): boolean =>
  variant.quorums !== undefined ||
  changedMachines(variant).some((id) => ['server', 'leader', 'follower', 'learner-handler'].includes(id))
