/** The requests that set a client's watches again on another connection (CLIENT-41, WATCHER-60). */
import type { Request } from '../../../spec/vocabulary/index.js'

/** The watched paths. */
export interface WatchedLists {
  readonly persistent: readonly string[]
  readonly recursive: readonly string[]
}

const none: readonly string[] = []

/**
 * @param relativeZxid the last one that the client has seen
 * @param maxListLength how many bytes of paths a frame may have
 */
export function setWatches(
  { persistent, recursive }: WatchedLists,
  relativeZxid: bigint,
  maxListLength: number,
): readonly Request[] {
  const request = (
    persistentWatches: readonly string[],
    persistentRecursiveWatches: readonly string[],
  ): Request => ({
    op: 'setWatches2',
    relativeZxid,
    dataWatches: none,
    existWatches: none,
    childWatches: none,
    persistentWatches,
    persistentRecursiveWatches,
  })
  return [
    ...inBatches(persistent, maxListLength).map((paths) => request(paths, none)),
    ...inBatches(recursive, maxListLength).map((paths) => request(none, paths)),
  ]
}

/** Lists that fit into a frame each; none for no paths. */
function inBatches(paths: readonly string[], maxListLength: number): readonly (readonly string[])[] {
  const batches: string[][] = []
  let size = maxListLength
  for (const path of paths) {
    const length = 4 + Buffer.byteLength(path)
    if (size + length > maxListLength) {
      batches.push([])
      size = 0
    }
    batches.at(-1)!.push(path)
    size += length
  }
  return batches
}
