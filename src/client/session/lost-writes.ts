/** Decides whether a write that failed with its connection or session is safe to retry: it was never sent, or a Stat shows that it had no effect. */
import type { MultiOp, Request } from '../../../spec/vocabulary/index.js'
import type { Ask } from '../client-types.js'
import { freshStat } from '../fresh-stat.js'
import type { ZooKeeperError } from '../zookeeper-error.js'

interface LostWrite {
  readonly request: Request
  /** The newest zxid that the client had seen when it sent the write; undefined if it never did. */
  readonly seen: bigint | undefined
}

const lostWrites = new WeakMap<object, LostWrite>()

/** Keeps the write with its error, for whoever wants to repeat it. */
export function lostBy(error: ZooKeeperError, write: LostWrite): ZooKeeperError {
  lostWrites.set(error, write)
  return error
}

/** The session ended before the write was sent, so it can be sent in the next one. */
export function wasNeverSent(error: unknown): boolean {
  const write = lostWrites.get(error as object)
  return write !== undefined && write.seen === undefined
}

/** CLIENT-39: whether it is certain that the write had no effect, and never will. */
export async function hadNoEffect(ask: Ask, error: unknown): Promise<boolean> {
  const write = lostWrites.get(error as object)
  if (write?.seen === undefined) return write !== undefined
  const { request, seen } = write
  try {
    for (const part of request.op === 'multi' ? request.ops : [request])
      if (await isUntouched(ask, part, seen)) return true
  } catch {
    // Nobody can tell: the client is closed, or the call has been cancelled.
  }
  return false
}

/** Whether the Stat field that the write would have changed is still old. Had it been applied, its zxid would exceed `seen`. */
async function isUntouched(ask: Ask, part: Request | MultiOp, seen: bigint): Promise<boolean> {
  const isOld = (zxid: bigint | undefined): boolean => zxid !== undefined && zxid <= seen
  switch (part.op) {
    case 'setData':
      return isOld((await freshStat(ask, part.path))?.mzxid)
    case 'delete':
      return isOld((await freshStat(ask, part.path))?.czxid)
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return isOld((await freshStat(ask, parentOf(part.path)))?.pzxid)
    case 'setACL': {
      const stat = await freshStat(ask, part.path)
      return isOld(stat?.czxid) && stat?.aversion === part.version
    }
    default:
      return false
  }
}

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/'
