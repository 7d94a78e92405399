/** Composes the abstract ZooKeeper service from a user's variant of its subsystems, for the model checker and `conform --variant`. */
import { accessControl } from '../../../../spec/tree/access-control.js'
import { permissionMachine } from '../../../../spec/acl/permission-machine.js'
import { abstractService } from '../../../../spec/service/abstract-service.js'
import type { ServiceMachine } from '../../../../spec/service/service-machine.js'
import { compose } from '../../../../spec/service/standard-service.js'
import type { Submodels } from '../../../../spec/service/submodels.js'
import { treeMachine } from '../../../../spec/tree/tree-machine.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import type { Watches } from '../../../../spec/watcher/watcher-model.js'
import { decideAlike } from '../acl/acl-differences.js'
import { permitAlike } from '../acl/permission-differences.js'
import { agree, openAlike } from '../session/session-differences.js'
import type { Statement } from '../statements.js'
import { sameDecision } from '../tree/tree-differences.js'
import { sameTold, sameWatches } from '../watcher/watch-differences.js'
import { submodelsWithRequests, withNewWrites } from './by-requests.js'
import { evaluateByMachines } from './by-tree.js'
import { watchesByMachine } from './by-watches.js'
import { variedAccess, variedSession } from './varied-machines.js'
import { changes, type Observers } from './varied-steps.js'

/** The names and rules under which the subsystems report their differences from the spec. */
export const comparisons: readonly Statement[] = [
  sameDecision,
  decideAlike,
  permitAlike,
  agree,
  openAlike,
  sameWatches,
  sameTold,
]

export interface VariedService {
  readonly submodels: Submodels<Watches>
  /** The machine `service`, built on these submodels. The caller applies the variant's change of this machine. */
  readonly machine: ServiceMachine
}

export function variedService(variant: Variant | undefined, observers: Observers = {}): VariedService {
  const watches = watchesByMachine(variant, observers)
  const access = variedAccess(variant, observers)
  const changed: Submodels<Watches> = {
    ...compose({ ...access, watches, session: variant && variedSession(variant, observers) }),
    // A changed `permission` needs the machine `tree` too, because the tree's transitions name the rules that it replaces.
    ...(variant &&
      changes(variant, treeMachine, permissionMachine) && {
        evaluate: evaluateByMachines(variant, observers, accessControl(access)),
      }),
  }
  const submodels = submodelsWithRequests(changed, variant?.requests)
  const { machine } = abstractService(submodels as Submodels<unknown>)
  return { submodels, machine: withNewWrites(machine, variant?.requests) }
}
