/** Each question to the server's permission machine, with each kind of ACL, client and setting. */
import { type Acl, type Id, openAcl, Perms } from '../../../spec/vocabulary/index.js'
import { Access } from '../../../src/core/acl/access.js'
import type { PermissionOptions, AccessRequest } from '../../../src/core/acl/permission-check.js'
import { permissionBits } from './samples.js'

interface Situation {
  readonly question: Required<AccessRequest>
  readonly identities: readonly Id[]
  readonly options: Required<PermissionOptions>
}

const ann: Id = { scheme: 'digest', id: 'ann:x' }
const locked = [{ perms: Perms.ALL, id: { scheme: 'digest', id: 'bob:x' } }]
const acls: readonly (readonly Acl[])[] = [
  [],
  openAcl,
  ...permissionBits.map((perms) => [{ perms, id: ann }]),
]

const questions = (['create', 'delete', 'setData', 'read', 'exists', 'getACL', 'setACL'] as const).flatMap(
  (op) =>
    acls.flatMap((acl) => [
      { op, znode: acl, parent: locked },
      { op, znode: locked, parent: acl },
    ]),
)

const settings = [
  { skipAcl: false, existsNeedsRead: true },
  { skipAcl: false, existsNeedsRead: false },
  { skipAcl: true, existsNeedsRead: true },
]

export const situations: readonly Situation[] = settings.flatMap((options) =>
  [[ann], [{ scheme: 'super', id: '' }]].flatMap((identities) =>
    questions.map((question) => ({ question, identities, options })),
  ),
)

export const askServer = ({
  question,
  identities,
  options,
}: Omit<Situation, 'question'> & { readonly question: AccessRequest }): boolean =>
  new Access({ ...options, x509: false }).permits(question, identities)
