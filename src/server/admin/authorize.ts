/** Decides who may take and restore snapshots: clients with all permissions on the root, as in Apache 3.9. */
import { type Id, Perms } from '../../../spec/vocabulary/index.js'
import type { ServerCore } from '../core.js'
import type { AdminRequest } from './admin-message.js'

/** The status and the message of a refusal. */
export interface Refusal {
  readonly status: 401 | 403
  readonly error: string
}

/** Checks the header `Authorization: SCHEME [CREDENTIALS]`. */
export function authorize(request: AdminRequest, { state }: Pick<ServerCore, 'state'>): Refusal | undefined {
  const { authorization } = request.headers
  if (authorization === undefined) return { status: 401, error: 'Auth info is missing for the command' }
  const identities = identitiesOf(authorization, request, state)
  if (identities.length === 0) return { status: 401, error: 'Not authenticated' }
  const { acl } = state.tree.get('/')!
  const all = [Perms.READ, Perms.WRITE, Perms.CREATE, Perms.DELETE, Perms.ADMIN]
  return all.every((perm) => state.access.permits(acl, perm, identities))
    ? undefined
    : { status: 403, error: 'Not authorized' }
}

function identitiesOf(
  authorization: string,
  { address, identities }: AdminRequest,
  state: ServerCore['state'],
): readonly Id[] {
  const [scheme = '', credentials, ...more] = authorization.split(' ')
  if (more.length > 0) return []
  const auth = credentials === undefined ? null : new TextEncoder().encode(credentials)
  return state.authenticate(scheme, auth, [{ scheme: 'ip', id: address }, ...identities]) ?? []
}
