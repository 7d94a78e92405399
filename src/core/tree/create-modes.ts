/** The flags of a create (WIRE-52), alone and in a multi. */
import { CreateMode, type MultiOp, type Request } from '../../../spec/vocabulary/index.js'

export function isSequential(flags: number): boolean {
  return (
    flags === CreateMode.persistentSequential ||
    flags === CreateMode.ephemeralSequential ||
    flags === CreateMode.persistentSequentialWithTTL
  )
}

export function isEphemeralMode(flags: number): boolean {
  return flags === CreateMode.ephemeral || flags === CreateMode.ephemeralSequential
}

/**
 * SESSION-96: whether a request needs a global session: a creation of an ephemeral znode. `createContainer` and
 * `createTTL` with such flags don't.
 */
export function asksForEphemeral(request: Request | undefined): boolean {
  switch (request?.op) {
    case 'create':
    case 'create2':
      return isEphemeralMode(request.flags)
    case 'multi':
      return request.ops.some((op) => 'flags' in op && isEphemeralMode(op.flags))
    default:
      return false
  }
}

export function isTtlMode(flags: number): boolean {
  return flags === CreateMode.persistentWithTTL || flags === CreateMode.persistentSequentialWithTTL
}

/**
 * TREE-82: the operation of a multi's part. For a creation its flags decide, not its type. Undefined if they ask for a
 * time to live, which the part's record has no field for (TREE-83).
 */
export function normalizePart(op: MultiOp): MultiOp | undefined {
  if (!('flags' in op)) return op
  const { path, data, acl, flags } = op
  if (isTtlMode(flags)) return op.op === 'createTTL' ? op : undefined
  return { op: flags === CreateMode.container ? 'createContainer' : 'create', path, data, acl, flags }
}
