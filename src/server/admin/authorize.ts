/** Decides who may take and restore snapshots. These commands give no access that the client port would refuse. */
import { type Acl, type Id, unknownAcl } from '../../../spec/vocabulary/index.js'
import { isSuper } from '../../core/acl/grants.js'
import { configPath } from '../../core/tree/paths.js'
import { demandedSchemes } from '../config/check-access.js'
import type { ServerConfig } from '../config/config.js'
import type { ServerCore } from '../core.js'
import type { AdminRequest } from './admin-message.js'

type State = ServerCore['state']

/** What a command does with every znode. */
export type TreeAccess = 'read' | 'replace'

export class Unauthorized extends Error {
  constructor(
    readonly status: 401 | 403,
    message: string,
  ) {
    super(message)
  }
}

const asSuper = 'authenticate as the super user (DigestAuthenticationProvider.superDigest)'

/** Checks the header `Authorization: SCHEME [CREDENTIALS]`. Throws {@link Unauthorized}. */
export function authorize(
  request: AdminRequest,
  access: TreeAccess,
  state: State,
  config: ServerConfig,
): void {
  const identities = authenticate(request, state)
  if (identities.some(isSuper)) return
  const demanded = demandedSchemes(config)
  if (demanded !== undefined && !identities.some(({ scheme }) => demanded.includes(scheme)))
    throw new Unauthorized(
      401,
      `Not authenticated: this server demands ${demanded.join(' or ')}; ${demanded.includes('digest') ? 'pass USER:PASSWORD' : asSuper}`,
    )
  const permits = (acl: readonly Acl[], ops: readonly Operation[]) =>
    ops.every((op) => state.access.permits({ op, znode: acl, parent: acl }, identities))
  if (!permits(state.tree.get('/')!.acl, everything))
    throw new Unauthorized(
      403,
      `Not authorized: this needs all permissions on /; use such a user, or ${asSuper}`,
    )
  for (const acl of listAcls(state, access))
    if (!permits(acl, access === 'replace' ? everything : toSee(acl)))
      throw new Unauthorized(
        403,
        `Not authorized: this needs permission to ${access} every znode and its ACL; use such a user, or ${asSuper}`,
      )
}

const everything = ['read', 'setData', 'create', 'delete', 'setACL'] as const
type Operation = (typeof everything)[number]

/** ACL-51: only a client with ADMIN may see the hashes of passwords. */
const toSee = (acl: readonly Acl[]): readonly Operation[] =>
  acl.some(({ id }) => id.scheme === 'digest') ? ['read', 'setACL'] : ['read']

/** The distinct ACLs that matter, so that the time doesn't grow with the tree. A restore keeps `/zookeeper/config` (SERVICE-77). */
function listAcls({ tree }: State, access: TreeAccess): readonly (readonly Acl[])[] {
  const kept = access === 'replace' ? tree.get(configPath) : undefined
  const exempt = kept !== undefined && !tree.sharesAcl(kept) ? kept.acl : undefined
  return [...tree.aclLists, ...(tree.withoutAcl.size > 0 ? [unknownAcl] : [])].filter((acl) => acl !== exempt)
}

/** As on the client port, the address and the certificate count in addition to what the header proves. */
function authenticate({ headers, address, identities }: AdminRequest, state: State): readonly Id[] {
  const { authorization } = headers
  if (authorization === undefined) throw new Unauthorized(401, 'Auth info is missing for the command')
  const [scheme = '', credentials, ...more] = authorization.split(' ')
  const known = [{ scheme: 'ip', id: address }, ...identities]
  const proved =
    state.authenticate(scheme, credentials === undefined ? null : Buffer.from(credentials), known) ?? []
  if (more.length > 0 || proved.length === 0) throw new Unauthorized(401, 'Not authenticated')
  return [...known, ...proved]
}
