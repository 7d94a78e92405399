/** TREE-89: the writes that a server may refuse, because their transaction is too long. */
import type { AskedAcl, Id, Request } from '../vocabulary/index.js'

/** Upper estimates of a transaction's header, and of the fixed fields of each operation in it. */
const headerBytes = 256
const partBytes = 48

/** Stands in for a refused write. A client's deleteContainer has the same outcome: BadArguments, with a zxid (TREE-88). */
export const refusedWrite: Request = { op: 'deleteContainer' }

/** @param limit bytes of the longest transaction that must be accepted */
export function mayBeTooLong(request: Request, identities: readonly Id[], limit: number): boolean {
  const proved = sum(identities.map(idBytes))
  const aclBytes = (acl: readonly AskedAcl[]) =>
    sum(acl.map(({ id }) => (id.scheme === 'auth' ? proved : idBytes(id)))) // ACL-44: `auth` expands to all identities.
  const parts = (request.op === 'multi' ? request.ops : [request]).map(
    (part) =>
      partBytes +
      ('path' in part ? textBytes(part.path) : 0) +
      ('data' in part ? (part.data?.length ?? 0) : 0) +
      ('acl' in part ? aclBytes(part.acl ?? []) : 0),
  )
  return headerBytes + sum(parts) > limit
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)
const textBytes = (text: string | null): number => new TextEncoder().encode(text ?? '').length
/** An ACL entry's size: 4 bytes each for the permissions and for the lengths of its two strings, plus the strings. */
const idBytes = ({ scheme, id }: AskedAcl['id']): number => 12 + textBytes(scheme) + textBytes(id)
