/** Builds the state space of `zoospec check --model FILE.txt`, where the file is an operator's procedure, such as a rolling restart. */
import { givenBounds, type ModelOption } from '../../model/model-options.js'
import { InputError } from '../../model/input-error.js'
import type { Space } from '../../model/space.js'
import { networkSpace } from '../../spaces/network-space.js'
import type { AnyNetwork } from '../../spaces/network-values.js'
import { members, membersBounds } from './members-model.js'
import { ProcedureNetworkSpace } from './procedure-network-space.js'
import { readProcedure } from './read-procedure.js'

/** Every procedure, as a model with bounds. */
export const procedures: ModelOption = {
  name: 'FILE.txt',
  about: 'an ensemble whose operator follows a procedure',
  machines: [],
  bounds: membersBounds,
  assumes:
    'a server that the procedure has stopped stays off until a later step starts it, or expects it to come back',
}

/** Throws an {@link InputError} for a mistake in the text or the bounds. */
export function procedureSpace(
  file: string,
  text: string,
  given: Readonly<Record<string, unknown>> = {},
): Space {
  const procedure = readProcedure(text, file)
  const bounds = givenBounds(membersBounds, given, 'a procedure', (mistake) => {
    throw new InputError(`${file}: ${mistake}`)
  })
  const network = members(procedure, bounds)
  return bounds.messages
    ? networkSpace(network)
    : new ProcedureNetworkSpace(network as unknown as AnyNetwork, false)
}
