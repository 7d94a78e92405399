/** The ACL that a recipe gives its znodes: that of their parent, so that what is below a private znode is private too (CLIENT-58). */
import { Perms } from '../../../spec/vocabulary/index.js'
import type { Identity } from '../client-host.js'
import type { AccessList, Acl } from '../client-types.js'
import { hasCode, ZooKeeperError } from '../zookeeper-error.js'

/** Servers show `USER:x` in place of a password's hash to a client without ADMIN. */
const isMasked = ({ id }: Acl): boolean => id.scheme === 'digest' && id.id.endsWith(':x')

/** Rejects with NoAuth unless the client can make an exact copy. A guess could admit strangers, or lock the other clients out. */
export async function copyAcl(
  parent: string,
  read: Promise<AccessList>,
  identities: readonly Identity[],
): Promise<readonly Acl[]> {
  const refuse = (why: string, permission: string): never => {
    const hint = `recipes give their znodes this parent's ACL, but ${why}. Grant the client ${permission} on it, or pass recipeAcl to connect`
    throw new ZooKeeperError('NoAuth', 'getACL', { path: parent, hint })
  }
  const { acl } = await read.catch((error: unknown) => {
    if (hasCode(error, 'NoAuth')) refuse('the client may not read that', 'READ')
    throw error
  })
  const logins = identities.filter(({ scheme }) => scheme === 'digest')
  const user = logins.length === 1 ? Buffer.from(logins[0]!.credentials).toString().split(':')[0] : undefined
  return acl.map((entry) => {
    if (!isMasked(entry)) return entry
    // The server replaces the scheme `auth` with the client's own identity.
    if (user !== undefined && entry.id.id === `${user}:x`) return { ...entry, id: { scheme: 'auth', id: '' } }
    return refuse(`the server hides the password hash of ${entry.id.id.slice(0, -2)}`, 'ADMIN')
  })
}

/** A mark holds none of the application's data, and whoever may create one must be able to read and change it. */
export const markAcl = (inherited: readonly Acl[]): readonly Acl[] =>
  inherited.map(({ perms, id }) => ({
    id,
    perms: perms & Perms.CREATE ? perms | Perms.READ | Perms.WRITE : perms,
  }))
