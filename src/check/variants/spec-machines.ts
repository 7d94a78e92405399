/** The spec's machines that some model runs: variants change them, and `mutate` mutates them. */
import type { AnyStateMachine } from 'xstate'
import { machines } from '../../diagram/machines.js'

/** No model runs these, so a variant of one would change nothing. Tests compare them with the models and the server. */
const compared: readonly string[] = ['identities', 'keeperState']

export const specMachines: readonly AnyStateMachine[] = machines
  .filter(({ layer, machine }) => layer === 'spec' && !compared.includes(machine.id))
  .map(({ machine }) => machine)
