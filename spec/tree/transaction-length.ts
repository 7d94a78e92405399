/** TREE-89: the writes that a server may refuse, because their transaction is too long. */
import type { AskedAcl, Id, Request } from '../vocabulary/index.js'

/** More than the bytes of a transaction's header, and than the fixed fields of each part. */
const headerBytes = 256
const partBytes = 48

/** A write with the same outcome as a refused one: BadArguments, with a zxid (TREE-88). */
export const refusedWrite: Request = { op: 'deleteContainer' }

/** @param limit bytes of the longest transaction that must be accepted */
export function mayBeTooLong(request: Request, identities: readonly Id[], limit: number): boolean {
  const proved = sum(identities.map(idBytes))
  const aclBytes = (acl: readonly AskedAcl[]) =>
    sum(acl.map(({ id }) => (id.scheme === 'auth' ? proved : idBytes(id)))) // ACL-44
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
const idBytes = ({ scheme, id }: AskedAcl['id']): number => 12 + textBytes(scheme) + textBytes(id)
