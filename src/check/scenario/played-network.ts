/** The network that a scenario plays on: an ensemble, one whose members change, or one that restores a backup. */
import type { Members } from '../../../spec/broadcast/broadcast-types.js'
import type { EnsembleSetup } from '../../../spec/ensemble/ensemble-network.js'
import { changingNetwork } from '../../../spec/reconfiguration/changing-network.js'
import { restorationMachine } from '../../../spec/restoration/restoration-machine.js'
import { restoringNetwork } from '../../../spec/restoration/restoring-network.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import { inParts } from '../model/in-parts.js'
import type { Model } from '../model/model.js'
import { networkModel } from '../spaces/network-model.js'
import { machinesOf, unboundedEnsemble } from '../systems/ensemble-system.js'
import type { EnsembleAction } from './ensemble-command.js'
import type { EnsembleState } from './format-ensemble-changes.js'

export interface PlayedSetup extends EnsembleSetup {
  /** The members at first, and those that clients ask for, if they change. */
  readonly members: readonly Members[]
  /** The epoch of the backup that is restored, if any. */
  readonly backup: number | undefined
}

export function playedNetwork(
  { members, backup, ...setup }: PlayedSetup,
  variant: Variant | undefined,
): Model<EnsembleState, EnsembleAction> {
  const made = (network: { readonly worldSteps: readonly unknown[] }) =>
    modelOf({ ...network, worldSteps: inParts(network.worldSteps as readonly never[]) })
  const [first, ...later] = members
  if (first !== undefined)
    return made(changingNetwork(machinesOf(variant), { ...setup, members: [first, ...later] }))
  if (backup === undefined) return modelOf(unboundedEnsemble(setup, variant))
  const restoration = coveredMachine(restorationMachine, variant, new Coverage())
  return made(restoringNetwork({ ...machinesOf(variant), restoration }, { ...setup, backupEpoch: backup }))
}

const modelOf = (network: { readonly worldSteps: (...args: never[]) => unknown }) =>
  networkModel(network as ReturnType<typeof unboundedEnsemble>) as Model<EnsembleState, EnsembleAction>
