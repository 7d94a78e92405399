/**
 * Protects a live server's data: `cases-on-target.ts` skips a case that would write outside the suite's znodes. The guard parses outgoing
 * bytes, and assumes the worst server: one that rejects nothing, resolves `..`, and resolves a null or relative path from the root.
 */
import { JuteReader, MarshallingError, readRequest, requestNames } from '../../core/wire/index.js'
import { quotas } from './case-paths.js'
import { framesOf } from './target/features-of.js'

export class WriteGuard {
  /** The case has tried to write elsewhere, so its outcome says nothing about the server. */
  hasRefused = false

  /** @param root the suite's znode */
  constructor(private readonly root: string) {}

  /** @param bytes whole frames after the handshake */
  admits(bytes: Uint8Array): boolean {
    const frames = framesOf(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length))
    this.hasRefused ||= !frames.flatMap(writtenPaths).every((path) => this.isOwn(path))
    return !this.hasRefused
  }

  private isOwn(path: string): boolean {
    return isBelow(path, this.root) || isBelow(path, quotas + this.root)
  }
}

/** Whether a path stays below a znode, also if a server resolves its dots or ends it at a NUL. */
export function isBelow(path: string, root: string): boolean {
  if (!path.startsWith(`${root}/`)) return false
  let depth = 0
  for (const name of path.slice(root.length + 1).split('/')) {
    const [start] = name.split('\0')
    if (start === '..') depth--
    else if (start !== '.' && start !== '') depth++
    if (depth < 1) return false
  }
  return true
}

const writes = new Set(['create', 'create2', 'createContainer', 'createTTL', 'delete', 'setData', 'setACL'])

/** The paths that a request writes. An unreadable path counts as the root. A frame begins with 4 bytes each of xid and opcode. */
function writtenPaths(frame: Buffer): readonly string[] {
  const op = frame.length < 8 ? undefined : requestNames.get(frame.readInt32BE(4))
  if (op === undefined) return []
  if (op === 'reconfig') return ['/zookeeper/config']
  if (op === 'deleteContainer') return ['/']
  const reader = new JuteReader(frame.subarray(8))
  try {
    if (writes.has(op)) return [reader.nullableString() ?? '/']
    const request = op === 'multi' && reader.remaining > 0 ? readRequest(op, reader) : undefined
    return request?.op === 'multi'
      ? request.ops.flatMap((part) => (writes.has(part.op) ? part.path : []))
      : []
  } catch (error) {
    if (error instanceof MarshallingError) return ['/']
    throw error
  }
}
