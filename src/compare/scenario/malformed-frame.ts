/** Encodes a request with an unreadable record. */
import type { Malformed } from '../../../spec/service/service-events.js'
import { OpCode } from '../../../spec/vocabulary/index.js'

/** `WatcherType.any`. A removeWatches needs a valid type instead of the zeros, because there is no type 0 (WIRE-42). */
const anyWatch = 3

/** A request's header with nothing after it, or with a null path and as many zeros as any record needs. */
export function malformedFrame({ opcode, isPathNull = false }: Malformed, xid: number): Uint8Array {
  // Four bytes each: the length, the xid, the opcode, and then the path's length, where -1 means null.
  const frame = Buffer.alloc(isPathNull ? 64 : 12)
  frame.writeInt32BE(frame.length - 4)
  frame.writeInt32BE(xid, 4)
  frame.writeInt32BE(opcode, 8)
  if (isPathNull) frame.writeInt32BE(-1, 12)
  if (isPathNull && opcode === OpCode.removeWatches) frame.writeInt32BE(anyWatch, 16)
  return frame
}
