/** Verifies a snapshot's checksum in pieces, without blocking the server. */
import { type Clock, nextTurn } from '../../../base/platform/clock.js'
import type { Compression } from '../../../base/platform/compression.js'
import type { Disk } from '../disk.js'
import { Sealed, snapshotPieces } from './read-snapshot.js'
import { isSnapshotHeader } from './snapshot-format.js'

export interface SnapshotCheck {
  readonly disk: Disk
  readonly clock: Clock
  readonly compression: Compression
}

export async function isReadableSnapshot(check: SnapshotCheck, path: string): Promise<boolean> {
  const { disk, clock, compression } = check
  const sealed = new Sealed()
  let isFirst = true
  try {
    for (const piece of sealed.contentOf(snapshotPieces(disk, path, compression))) {
      if (isFirst && !isSnapshotHeader(piece)) return false
      isFirst = false
      await nextTurn(clock)
    }
    sealed.check()
    return !isFirst
  } catch {
    return false
  }
}
