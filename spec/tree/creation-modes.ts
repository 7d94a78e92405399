/** Decodes the flags of a `create` request, and builds the names of sequential znodes. */
import { CreateMode } from '../vocabulary/index.js'

/** Whether flags need a TTL. */
export function hasTtlMode(flags: number): boolean {
  return flags === CreateMode.persistentWithTTL || flags === CreateMode.persistentSequentialWithTTL
}

export function isSequential(flags: number): boolean {
  return (
    flags === CreateMode.persistentSequential ||
    flags === CreateMode.ephemeralSequential ||
    flags === CreateMode.persistentSequentialWithTTL
  )
}

/** A sequence number in a znode's name: at least ten characters, a minus sign included (TREE-42). */
function suffix(cversion: number): string {
  return cversion < 0 ? `-${String(-cversion).padStart(9, '0')}` : String(cversion).padStart(10, '0')
}

/** The path that a creation creates, with its sequence number. */
export const createdPath = (path: string, flags: number, parent: { readonly cversion: number }): string =>
  isSequential(flags) ? path + suffix(parent.cversion) : path
