/**
 * Deletes snapshots and logs that no restart needs (FILES-12). It counts only readable snapshots, and deletes nothing if there are too
 * few.
 */
import { type Clock, nextTurn } from '../../base/platform/clock.js'
import type { Compression } from '../../base/platform/compression.js'
import { type Disk, inFolder } from './disk.js'
import type { Folders } from './folders.js'
import { lastDropped, logsAfter, sorted } from './names.js'
import { Sealed, snapshotChunks } from './snapshot/read-snapshot.js'
import { isSnapshotHeader } from './snapshot/snapshot-format.js'

interface PurgeOptions {
  readonly disk: Disk
  readonly clock: Clock
  readonly compression: Compression
  readonly folders: Folders
  /** How many snapshots are kept. */
  readonly keep: number
  readonly isCancelled?: () => boolean
}

/** The paths that a purge has removed, and those of unreadable snapshots. */
interface Purged {
  readonly removed: readonly string[]
  /** Snapshots that no start could read, among those that were looked at. */
  readonly unreadable: readonly string[]
}

export async function purge(options: PurgeOptions): Promise<Purged> {
  const { disk, folders } = options
  const snapshots = sorted('snapshot', disk.list(folders.snapshots))
  const keep = Math.max(1, options.keep)
  const unreadable: string[] = []
  let readable = 0
  let oldest = snapshots.length
  while (readable < keep) {
    if (--oldest < 0) return { removed: [], unreadable }
    const path = inFolder(folders.snapshots, snapshots[oldest]!.name)
    if (await isReadableSnapshot(options, path)) readable++
    else unreadable.push(path)
  }
  if (options.isCancelled?.() === true) return { removed: [], unreadable }
  const { zxid } = snapshots[oldest]!
  const logs = sorted('log', disk.list(folders.logs))
  const needed = new Set(logsAfter(logs, zxid).map(({ name }) => name))
  const kept = new Set([folders.snapshots, folders.logs])
  const dropped = [...kept].flatMap((folder) =>
    disk
      .list(folder)
      .filter((name) => (lastDropped(name) ?? zxid) < zxid)
      .map((name) => inFolder(folder, name)),
  )
  const gone = [
    ...dropped,
    ...snapshots.slice(0, oldest).map(({ name }) => inFolder(folders.snapshots, name)),
    ...logs.filter(({ name }) => !needed.has(name)).map(({ name }) => inFolder(folders.logs, name)),
  ]
  for (const file of gone) disk.remove(file)
  return { removed: gone, unreadable }
}

interface SnapshotCheck {
  readonly disk: Disk
  readonly clock: Clock
  readonly compression: Compression
}

/** Verifies a snapshot's checksum in chunks, without blocking the server. */
export async function isReadableSnapshot(check: SnapshotCheck, path: string): Promise<boolean> {
  const { disk, clock, compression } = check
  const sealed = new Sealed()
  let isFirst = true
  try {
    for (const chunk of sealed.contentOf(snapshotChunks(disk, path, compression))) {
      if (isFirst && !isSnapshotHeader(chunk)) return false
      isFirst = false
      await nextTurn(clock)
    }
    sealed.check()
    return !isFirst
  } catch {
    return false
  }
}
