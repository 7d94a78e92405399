/** The requests that set a client's watches again on another connection (CLIENT-41, WATCHER-60). */
import type { Request } from '../../../spec/vocabulary/index.js'

/** The watched paths. */
export interface WatchedLists {
  readonly persistent: readonly string[]
  readonly recursive: readonly string[]
  /** One-time watches, which only `zoospec shell` sets. */
  readonly data?: readonly string[]
  readonly exist?: readonly string[]
  readonly child?: readonly string[]
}

const none: readonly string[] = []

/**
 * @param relativeZxid the last one that the client has seen
 * @param maxListLength how many bytes of paths a frame may have
 */
export function setWatches(
  { persistent, recursive, data = none, exist = none, child = none }: WatchedLists,
  relativeZxid: bigint,
  maxListLength: number,
): readonly Request[] {
  const empty = {
    op: 'setWatches2',
    relativeZxid,
    dataWatches: none,
    existWatches: none,
    childWatches: none,
    persistentWatches: none,
    persistentRecursiveWatches: none,
  } as const
  const requests = (field: keyof typeof empty, paths: readonly string[]): Request[] =>
    inBatches(paths, maxListLength).map((batch) => ({ ...empty, [field]: batch }))
  return [
    ...requests('dataWatches', data),
    ...requests('existWatches', exist),
    ...requests('childWatches', child),
    ...requests('persistentWatches', persistent),
    ...requests('persistentRecursiveWatches', recursive),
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
