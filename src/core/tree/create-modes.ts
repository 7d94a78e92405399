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

export const isKnownMode = (flags: number): boolean =>
  flags >= CreateMode.persistent && flags <= CreateMode.persistentSequentialWithTTL

/** TREE-83: only a `createTTL` can have unknown flags, or ask for a time to live. */
export const isReadablePart = (op: MultiOp): boolean =>
  !('flags' in op) || op.op === 'createTTL' || (isKnownMode(op.flags) && !isTtlMode(op.flags))

/** TREE-82: the operation that a multi's part is logged as. Apache 3.8.0 can't apply a `create2` there (FILES-22). */
export function normalizePart(op: MultiOp): MultiOp {
  if (!('flags' in op) || isTtlMode(op.flags)) return op
  const { path, data, acl, flags } = op
  const isContainer = flags === CreateMode.container || op.op === 'createContainer'
  return { op: isContainer ? 'createContainer' : 'create', path, data, acl, flags }
}
