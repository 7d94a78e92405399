/**
 * Protects a live server: `run-once.ts` skips a case that would write outside the suite's znode, or use an operation unlike a client library. The guard
 * parses outgoing bytes, and assumes the worst server: one that rejects nothing, resolves `..`, and resolves a null or relative path from the root.
 */
import type { Asked } from '../../../spec/service/service-events.js'
import {
  argumentsOf,
  changingOperations,
  CreateMode,
  extensions,
  fieldOf,
  type Request,
} from '../../../spec/vocabulary/index.js'
import { JuteReader, MarshallingError, readRequest, requestNames } from '../../core/wire/index.js'
import { mayHarm, type Skip, writesOutside } from './skip.js'
import { framesOf } from './target/features-of.js'

export class WriteGuard {
  /** Why a request was not sent. The case's outcome then says nothing about the server. */
  refusal: Skip | undefined

  /** @param root the suite's znode */
  constructor(private readonly root: string) {}

  /** @param bytes whole frames after the handshake */
  admits(bytes: Uint8Array): boolean {
    const frames = framesOf(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length))
    if (!frames.flatMap(writtenPaths).every((path) => isBelow(path, this.root)))
      this.refusal ??= writesOutside
    else if (!frames.every(isConventionalFrame)) this.refusal ??= mayHarm
    return this.refusal === undefined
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

const forLeader = new Set([...changingOperations, 'check', 'sync'])

/** A frame begins with 4 bytes each of xid and opcode. */
const operationOf = (frame: Buffer) => (frame.length < 8 ? undefined : requestNames.get(frame.readInt32BE(4)))

/** The paths that a request writes. An unreadable path counts as the root. */
function writtenPaths(frame: Buffer): readonly string[] {
  const op = operationOf(frame)
  if (op === undefined) return []
  if (op === 'reconfig') return ['/zookeeper/config']
  if (op === 'deleteContainer') return ['/']
  if (!changingOperations.includes(op)) return []
  const reader = new JuteReader(frame.subarray(8))
  try {
    if (op === 'multi' && reader.remaining === 0) return []
    if (op === 'multi' || extensions.includes(op)) return changedPaths(readRequest(op, reader))
    // Apache's other writes begin with their only path, which counts even if the rest is unreadable.
    return [reader.nullableString() ?? '/']
  } catch (error) {
    if (error instanceof MarshallingError) return ['/']
    throw error
  }
}

function changedPaths(request: Request): readonly string[] {
  if (request.op === 'multi') return request.ops.flatMap(changedPaths)
  if (request.op === 'check') return []
  return argumentsOf(request.op)
    .filter(([, kind]) => ['path', 'prefix', 'paths', 'nullablePaths'].includes(kind))
    .flatMap(([name]) => fieldOf<string | readonly string[]>(request, name))
}

function isConventionalFrame(frame: Buffer): boolean {
  const op = operationOf(frame)
  if (op === undefined) return true
  try {
    return isConventional(readRequest(op, new JuteReader(frame.subarray(8))))
  } catch (error) {
    if (error instanceof MarshallingError) return !forLeader.has(op)
    throw error
  }
}

/** Whether a request uses its operation as client libraries do. */
export function isConventional(request: Asked): boolean {
  if (('path' in request && request.path === '') || ('acl' in request && request.acl === null)) return false
  switch (request.op) {
    case 'multi':
      return request.ops.every((part) => part.op === 'check' || isConventional(part))
    case 'create':
    case 'create2':
      return request.flags >= CreateMode.persistent && request.flags <= CreateMode.ephemeralSequential
    case 'createContainer':
      return request.flags === CreateMode.container
    case 'createTTL':
      return (
        request.flags === CreateMode.persistentWithTTL ||
        request.flags === CreateMode.persistentSequentialWithTTL
      )
    default:
      return request.op !== 'check'
  }
}
