/** For the checker's model `acl`: runs every operation through the spec's machine `permission`, and checks its invariant. Memoized. */
import type { AclContext } from '../../../../spec/acl/acl-machine.js'
import { neededPermissions, permissionInvariant } from '../../../../spec/acl/permission-invariants.js'
import { permissionMachine } from '../../../../spec/acl/permission-machine.js'
import { stepper } from '../../../../spec/notation/stepper.js'
import type { Acl } from '../../../../spec/vocabulary/index.js'
import { formatAcl } from '../format-codes.js'
import type { StepViolation } from '../statements.js'

const machine = stepper(permissionMachine)
const ops = neededPermissions.flatMap(([each]) => each)

/** The violations by their inputs, which many states share. */
const known = new Map<string, readonly StepViolation[]>()

/** Tries every operation twice: with the ACL granting `perms` only on the znode, and then only on its parent. */
export function checkRequests(
  client: AclContext,
  acl: readonly Acl[],
  perms: number,
): readonly StepViolation[] {
  const key = JSON.stringify([client, acl, perms])
  if (!known.has(key)) known.set(key, findViolations(client, acl, perms).slice(0, 1))
  return known.get(key)!
}

function findViolations(
  { identities, settings }: AclContext,
  acl: readonly Acl[],
  perms: number,
): readonly StepViolation[] {
  const { rule, name, broken } = permissionInvariant
  const granting = (mask: number) => acl.map((entry) => ({ ...entry, perms: entry.perms & mask }))
  const client = { identities, settings: { ...settings, existsNeedsRead: true } }
  const { value, context } = machine.initial(client)
  return [perms, 0].flatMap((mask) => {
    const [znode, parent] = [granting(mask), granting(perms - mask)]
    return ops.flatMap((op) => {
      const request = { type: 'REQUEST', op, znode, parent } as const
      const found = broken(client, request, machine.step(value, context, request)?.value === 'permitted')
      if (found === null) return []
      return {
        rule,
        name,
        found: `${found} on a znode with ${formatAcl(znode)}, below one with ${formatAcl(parent)}`,
      }
    })
  })
}
