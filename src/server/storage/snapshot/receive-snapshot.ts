/** Receives a snapshot to restore: stores it, reads it, and reports how new it is. The data directory doesn't change. */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import { nextTurn } from '../../../base/platform/clock.js'
import type { DataTree, TreeOptions } from '../../../core/tree/data-tree.js'
import { flushed, inBackground } from '../background-disk.js'
import { inFolder } from '../disk.js'
import { feed, newestZxid, ReadAhead } from './read-snapshot.js'
import { uncompressedByContent } from './snapshot-compression.js'
import { draftPrefix, type SnapshotPlace } from './snapshot-file.js'
import { SnapshotIntake } from './snapshot-stream.js'

export interface ReceivedSnapshot {
  readonly tree: DataTree
  /** The newest zxid in it. */
  readonly zxid: Zxid
  /** Whether it is fuzzy, like Apache's snapshots under load: it has parts of later transactions, so its digest doesn't match. */
  readonly isMixture: boolean
}

/** Compressed or not. @throws Error or MarshallingError for bytes that are no whole snapshot, and the disk's errors */
export async function receiveSnapshot(
  { disk, clock, compression, folder }: SnapshotPlace,
  bytes: AsyncIterable<Uint8Array>,
  options: TreeOptions,
): Promise<ReceivedSnapshot> {
  const path = inFolder(folder, `${draftPrefix}received`)
  try {
    const file = inBackground(disk).create(path)
    try {
      for await (const chunk of bytes) {
        file.append(chunk)
        await flushed(file)
      }
    } finally {
      await file.close()
    }
    const intake = new SnapshotIntake(0n, options, Infinity, 'file')
    const stored = new ReadAhead(disk, path)
    await stored.fill()
    const steps = feed(intake, uncompressedByContent(stored, compression))
    let step = steps.next()
    for (; step.done !== true; step = steps.next()) await Promise.all([stored.fill(), nextTurn(clock)])
    const { tree } = intake
    const { zxid = 0n, digest } = step.value
    const isMixture = digest !== undefined && digest.zxid > 0n && tree.digest?.value !== digest.digest
    // Older servers' snapshots have their zxid only in the file's name.
    return { tree, zxid: newestZxid(tree, zxid), isMixture: tree.digest !== undefined && isMixture }
  } finally {
    await inBackground(disk).remove(path)
  }
}
