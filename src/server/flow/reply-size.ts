/** Estimates the size of a read's reply without executing the read, so that `admission.ts` can delay it until there is memory. */
import { OpCode, type OperationWith, type RequestOf } from '../../../spec/vocabulary/index.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import { JuteReader, MarshallingError, readRequest, requestNames } from '../../core/wire/index.js'
import type { Frame } from '../connection/backlog.js'
import type { Connection } from '../connection/connection.js'

/** Assumed bytes of a name, a path or an ACL's entry. Adding up the real ones would cost as much as the read. */
const listEntry = 64

/** The operations that need no estimate: writes, and those whose reply has no list and no znode's data. */
type ShortReply =
  | OperationWith<{ kind: 'write' } | { result: Record<string, 'stat' | 'int' | 'long' | 'boolean'> }>
  | 'sync'
  | 'sasl'

export class ReplySizes {
  private readonly reader = new JuteReader(Buffer.alloc(0))

  constructor(private readonly tree: DataTree) {}

  /**
   * The variable part of the reply, in bytes; 0 for a malformed request. Replies that are certainly short count as 0 too,
   * which saves decoding. The request's body follows 8 bytes of xid and type.
   */
  estimate(connection: Connection, type: number, { bytes, start, end }: Frame): number {
    if (type === OpCode.exists || type === OpCode.ping) return 0
    if (type === OpCode.getData && !this.tree.hasLongData) return 0
    try {
      return this.of(
        readRequest(requestNames.get(type)!, this.reader.reset(bytes, start + 8, end)),
        connection,
      )
    } catch (error) {
      if (error instanceof MarshallingError) return 0
      throw error
    }
  }

  private of(request: RequestOf, connection: Connection): number {
    const { tree } = this
    switch (request.op) {
      case 'getData':
        return tree.get(request.path)?.dataLength ?? 0
      case 'getChildren':
      case 'getChildren2':
        return listEntry * (tree.get(request.path)?.childCount ?? 0)
      case 'getACL':
        return listEntry * (tree.get(request.path)?.acl.length ?? 0)
      case 'getEphemerals':
        return listEntry * tree.ephemeralsOf(connection.session.id).size
      case 'whoAmI':
        return connection.credentials.bytes
      case 'multiRead':
        return request.ops.reduce((sum, part) => sum + listEntry + this.of(part, connection), 0)
      case 'setWatches':
      case 'setWatches2':
        return (
          listEntry * (request.dataWatches.length + request.existWatches.length + request.childWatches.length)
        )
      default:
        request.op satisfies ShortReply
        return 0
    }
  }
}
