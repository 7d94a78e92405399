/** Asks the machines `permission` and `acl` whether a request is permitted. The tree's checks and the service call it. */
import { type Stepper, stepper } from '../notation/stepper.js'
import { parentOf } from './paths.js'
import { at } from './stat.js'
import type { Check, Settings } from './tree-types.js'
import type { Request } from '../vocabulary/index.js'
import type { aclMachine, Decide } from '../acl/acl-machine.js'
import { permissionMachine } from '../acl/permission-machine.js'

/** Machines that replace the spec's. */
export interface AccessMachines {
  readonly permission?: Stepper<typeof permissionMachine> | undefined
  readonly acl?: Stepper<typeof aclMachine> | undefined
}

export interface AccessControl {
  /** Settings with which the functions of `acl-model.ts` ask the machine `acl`. */
  readonly withAcl: (settings: Settings) => Settings
  readonly isPermitted: Check
}

export function accessControl({
  permission = stepper(permissionMachine),
  acl,
}: AccessMachines = {}): AccessControl {
  const decide = acl && decideBy(acl)
  const withAcl = (settings: Settings): Settings =>
    decide ? Object.assign({}, settings, { decide }) : settings
  const isPermitted: Check = ({ tree, request, by: { identities }, settings }) => {
    const path = 'path' in request ? request.path : undefined
    // A missing znode has an empty ACL, which permits everything (ACL-21).
    const aclAt = (place?: string) => (place === undefined ? [] : (at(tree, place)?.acl ?? []))
    const op = request.op as Request['op']
    const event = { type: 'REQUEST', op, znode: aclAt(path), parent: aclAt(path && parentOf(path)) } as const
    const { value, context } = permission.initial({ identities, settings: withAcl(settings) })
    return permission.step(value, context, event)?.value === 'permitted'
  }
  return { withAcl, isPermitted }
}

export const specAccess = accessControl()

function decideBy(acl: Stepper<typeof aclMachine>): Decide {
  return ({ identities, settings: given }, event) => {
    // The machine gets no `decide`, so that its guards can call the spec's functions.
    const settings = { ...given }
    delete settings.decide
    const { value, context } = acl.initial({ identities, settings })
    return acl.step(value, context, event)?.value ?? (event.type === 'GIVE' ? 'invalid' : 'refused')
  }
}
