/** Access control by a variant's machines `acl` and `permission`. */
import { type AclContext, type AclEvent, aclMachine, type Decide } from '../../../../spec/acl/acl-machine.js'
import { permits } from '../../../../spec/acl/acl-model.js'
import { permissionMachine } from '../../../../spec/acl/permission-machine.js'
import { named } from '../../../../spec/notation/named.js'
import type { ServiceEvent } from '../../../../spec/service/service-events.js'
import type { ServiceMachine } from '../../../../spec/service/service-machine.js'
import type { Service } from '../../../../spec/service/service-state.js'
import {
  failing,
  next,
  serveRead,
  serveSync,
  serveWatchRequest,
} from '../../../../spec/service/serve-requests.js'
import type { Submodels } from '../../../../spec/service/submodels.js'
import type { Check } from '../../../../spec/tree/checks.js'
import { parentOf } from '../../../../spec/tree/paths.js'
import { at } from '../../../../spec/tree/stat.js'
import type { Settings } from '../../../../spec/tree/tree-types.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { ErrorCode, type Request } from '../../../../spec/vocabulary/index.js'
import { aclDifferences } from '../acl/acl-differences.js'
import { permissionDifferences } from '../acl/permission-differences.js'
import { formatAcl, formatPerms } from '../format-codes.js'
import { changes, type Observers, report, variedMachine } from './varied-steps.js'

export interface Access {
  /** Settings with which the spec's functions ask the variant's machine `acl`. */
  readonly withAcl: (settings: Settings) => Settings
  /** The decision of the machine `permission`, if the variant changes it. */
  readonly isPermitted?: Check
}

export function accessByMachines(variant: Variant | undefined, observers: Observers): Access {
  const withAcl = changes(variant, aclMachine) ? byAcl(variant, observers) : (settings: Settings) => settings
  return changes(variant, permissionMachine)
    ? { withAcl, isPermitted: byPermission(variant, observers) }
    : { withAcl }
}

/** Lets the machine `permission` refuse the requests that need no permission by the spec, and so have no check. */
export function withPermissions(
  machine: ServiceMachine,
  submodels: Submodels<unknown>,
  { withAcl, isPermitted }: Access,
): ServiceMachine {
  if (isPermitted === undefined) return machine
  const { does } = named<Service, ServiceEvent>()
  const checked = (serve: typeof serveRead, only?: Request['op']) =>
    does<'serve'>((service, event) => {
      const request = next(service, event.connection)!.request as Request
      const { session: sessionId, identities } = service.connections.get(event.connection)!
      const asked = {
        tree: service.tree,
        request,
        by: { sessionId, identities },
        settings: withAcl(service.settings),
      }
      const isRefused = (only === undefined || request.op === only) && !isPermitted(asked)
      return isRefused
        ? failing(ErrorCode.NoAuth, 'ACL-50')(service, event)
        : serve(service, event, submodels)
    })
  return machine.provide({
    actions: {
      serveSync: checked(serveSync),
      serveWatchRequest: checked(serveWatchRequest),
      serveRead: checked(serveRead, 'getEphemerals'),
    },
  })
}

function byAcl(variant: Variant | undefined, observers: Observers): Access['withAcl'] {
  const machine = variedMachine(aclMachine, variant, observers)
  // The machine gets no `decide`, so that its guards can call the spec's functions.
  const decide: Decide = ({ identities, settings: given }, event) => {
    const settings = { ...given }
    delete settings.decide
    const client = { identities, settings } as AclContext
    const step = machine.start(client, event)
    const decision = { outcome: step?.value ?? 'no answer', rules: step?.transition.rules ?? [] }
    report(observers, () => aclDifferences(client, event, decision, () => formatQuestion(event)))
    return step?.value ?? (event.type === 'GIVE' ? 'invalid' : 'refused')
  }
  return (settings) => ({ ...settings, decide })
}

function byPermission(variant: Variant | undefined, observers: Observers): Check {
  const unchanged = changes(variant, aclMachine) ? permissionOverAcl() : permissionMachine
  const machine = variedMachine(unchanged, variant, observers)
  const spec = variedMachine(unchanged, undefined)
  return ({ tree, request, by: { identities }, settings }) => {
    const path = 'path' in request ? request.path : undefined
    // A missing znode has an empty ACL, which permits everything (ACL-21).
    const aclAt = (place?: string) => (place === undefined ? [] : (at(tree, place)?.acl ?? []))
    const op = request.op as Request['op']
    const event = { type: 'REQUEST', op, znode: aclAt(path), parent: aclAt(path && parentOf(path)) } as const
    const client: AclContext = { identities, settings }
    const step = machine.start(client, event)
    report(observers, () => permissionDifferences(event, step, spec.start(client, event)))
    return step?.value === 'permitted'
  }
}

/** The machine `permission` repeats the checks of the spec's `acl`. This one leaves them to the variant's. */
const permissionOverAcl = () =>
  permissionMachine.provide({
    guards: {
      aclIsSkipped: () => false,
      listIsEmpty: () => false,
      clientIsSuper: () => false,
      someEntryPermits: ({ context: { acl, perms, identities, settings } }) =>
        permits(acl, perms, identities, settings),
    },
  })

function formatQuestion(event: AclEvent): string {
  if (event.type === 'PROVE') return `auth with ${event.scheme}`
  return `${event.type === 'JUDGE' ? `${formatPerms(event.perms)} by` : 'the new ACL'} ${formatAcl(event.acl)}`
}
