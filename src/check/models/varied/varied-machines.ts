/** Wraps a user's variant of the session, ACL and permission machines, so that each step reports its differences from the spec. */
import {
  type AccessControl,
  accessControl,
  type AccessMachines,
} from '../../../../spec/tree/access-control.js'
import { type AclContext, type AclEvent, aclMachine } from '../../../../spec/acl/acl-machine.js'
import { permissionMachine } from '../../../../spec/acl/permission-machine.js'
import type { Stepper } from '../../../../spec/notation/stepper.js'
import { type SessionInput, sessionMachine } from '../../../../spec/session/session-machine.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { aclDifferences } from '../acl/acl-differences.js'
import { permissionDifferences } from '../acl/permission-differences.js'
import { formatAcl, formatPerms } from '../format-codes.js'
import { openingDifferences, sessionDifferences } from '../session/session-differences.js'
import { comparedMachine, type Observers, report, variedMachine } from './varied-steps.js'

/** Undefined if the variant doesn't change the machine. */
export function variedSession(
  variant: Variant,
  observers: Observers,
): Stepper<typeof sessionMachine> | undefined {
  const machine = comparedMachine(sessionMachine, variant, observers, (before, event, step) =>
    sessionDifferences(before, event, step, () => event.type),
  )
  if (machine === undefined) return undefined
  const initial = (input: SessionInput) => {
    const first = machine.initial(input)
    report(observers, () => openingDifferences(input, first, () => 'a new session'))
    return first
  }
  return { ...machine, initial }
}

export function variedAccess(variant: Variant | undefined, observers: Observers): AccessMachines {
  const spec = variedMachine(permissionMachine, undefined)
  return {
    acl: comparedMachine(aclMachine, variant, observers, ({ input }, event, step) => {
      const decision = { outcome: step?.value ?? 'no answer', rules: step?.transition.rules ?? [] }
      return aclDifferences(input as AclContext, event, decision, () => formatQuestion(event))
    }),
    permission: comparedMachine(permissionMachine, variant, observers, ({ input }, event, step) =>
      permissionDifferences(event, step, spec.start(input, event)),
    ),
  }
}

export const accessByMachines = (variant: Variant | undefined, observers: Observers): AccessControl =>
  accessControl(variedAccess(variant, observers))

function formatQuestion(event: AclEvent): string {
  if (event.type === 'PROVE') return `auth with ${event.scheme}`
  return `${event.type === 'JUDGE' ? `${formatPerms(event.perms)} by` : 'the new ACL'} ${formatAcl(event.acl)}`
}
