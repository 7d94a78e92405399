/**
 * Answers `getData` and `exists` straight from the request's bytes to the reply's, for speed. The results are those of
 * `Database.read`.
 */
import { ErrorCode, OpCode, type Id } from '../../../spec/vocabulary/index.js'
import type { Znode } from '../../core/tree/znode.js'
import type { JuteReader, JuteWriter } from '../../core/wire/index.js'
import { writeDataOf, writeStatOf } from '../../core/wire/znode-bytes.js'
import type { ConnectionNumber } from '../effects.js'
import type { Database } from '../database.js'

/** Whether a request type is answered here. */
export function isHot(type: number): boolean {
  return type === OpCode.getData || type === OpCode.exists
}

/** Decodes the request's record and encodes the reply. Throws a MarshallingError for an invalid record. @returns its path; undefined if the read fails */
export function answerHot(
  state: Database,
  type: number,
  xid: number,
  identities: readonly Id[],
  connection: ConnectionNumber,
  reader: JuteReader,
  out: JuteWriter,
): string | undefined {
  const path = reader.string()
  const watch = reader.bool()
  const node = state.tree.get(path)
  const err = errorOf(state, type, path, node, identities)
  const frame = out.beginFrame()
  out.int(xid)
  out.long(state.lastZxid)
  out.int(err)
  if (node !== undefined && err === ErrorCode.Ok) {
    if (type === OpCode.getData) writeDataOf(out, node)
    writeStatOf(out, node, state.tree.shownOwner(node))
  }
  out.endFrame(frame)
  if (watch && (err === ErrorCode.Ok || (type === OpCode.exists && err === ErrorCode.NoNode))) {
    state.watches.add('data', path, connection)
  }
  return err === ErrorCode.Ok ? path : undefined
}

function errorOf(
  state: Database,
  type: number,
  path: string,
  node: Znode | undefined,
  identities: readonly Id[],
): number {
  if (type === OpCode.exists && path.includes('\0')) return ErrorCode.BadArguments
  if (node === undefined) return ErrorCode.NoNode
  const op = type === OpCode.exists ? 'exists' : 'read'
  return state.access.permits({ op, znode: node.acl }, identities) ? ErrorCode.Ok : ErrorCode.NoAuth
}
