/**
 * Deletes snapshots and logs that no restart needs (FILES-12). It counts only readable snapshots, and deletes nothing if there are too
 * few.
 */
import { type Clock, nextTurn } from '../../base/platform/clock.js'
import type { Compression } from '../../base/platform/compression.js'
import { inBackground } from './background-disk.js'
import { type Disk, inFolder } from './disk.js'
import type { Folders } from './folders.js'
import { Job } from './job.js'
import { lastDropped, logsAfter, sorted } from './names.js'
import { ReadAhead, SealVerifier } from './snapshot/read-snapshot.js'
import { uncompressed } from './snapshot/snapshot-compression.js'
import { isSnapshotHeader } from './snapshot/snapshot-format.js'

interface PurgeOptions {
  readonly disk: Disk
  readonly clock: Clock
  readonly compression: Compression
  readonly folders: Folders
  /** How many snapshots are kept. */
  readonly keep: number
}

/** The paths that a purge has removed, and those of unreadable snapshots. */
interface PurgeResult {
  readonly removed: readonly string[]
  /** Snapshots that no start could read, among those that were looked at. */
  readonly unreadable: readonly string[]
  /** The errors of removals that have failed. */
  readonly failures: readonly unknown[]
}

export async function purge(options: PurgeOptions, job = new Job()): Promise<PurgeResult> {
  const { folders } = options
  const disk = inBackground(options.disk)
  const snapshots = sorted('snapshot', await disk.list(folders.snapshots))
  const keep = Math.max(1, options.keep)
  const unreadable: string[] = []
  let readable = 0
  let oldest = snapshots.length
  while (readable < keep) {
    if (--oldest < 0) return { removed: [], unreadable, failures: [] }
    const path = inFolder(folders.snapshots, snapshots[oldest]!.name)
    if (await isReadableSnapshot(options, path, job)) readable++
    else if (job.isCancelled) return { removed: [], unreadable, failures: [] }
    else unreadable.push(path)
  }
  const { zxid } = snapshots[oldest]!
  const logs = sorted('log', await disk.list(folders.logs))
  const needed = new Set(logsAfter(logs, zxid).map(({ name }) => name))
  // The folders `dropped.*` and `replaced.*` hold discarded data for operators. They go once they predate all kept snapshots.
  const dropped: string[] = []
  for (const folder of new Set([folders.snapshots, folders.logs]))
    for (const name of await disk.list(folder))
      if ((lastDropped(name) ?? zxid) < zxid) dropped.push(inFolder(folder, name))
  const [removed, failures]: [string[], unknown[]] = [[], []]
  const remove = async (file: string): Promise<boolean> => {
    try {
      if (await job.changeFile(() => disk.remove(file))) removed.push(file)
      return true
    } catch (error) {
      failures.push(error)
      return false
    }
  }
  // Snapshots go before logs, oldest first, so each snapshot that an unfinished purge leaves has its logs.
  for (const folder of dropped) await remove(folder)
  for (const { name } of snapshots.slice(0, oldest)) await remove(inFolder(folders.snapshots, name))
  // A log that stays keeps the later ones: a leader that reads the logs for a learner can't see a gap between two epochs.
  for (const { name } of logs) if (!needed.has(name) && !(await remove(inFolder(folders.logs, name)))) break
  return { removed, unreadable, failures }
}

interface SnapshotCheck {
  readonly disk: Disk
  readonly clock: Clock
  readonly compression: Compression
}

/** Verifies a snapshot's checksum in chunks, without blocking the server. False also if the job is cancelled. */
export async function isReadableSnapshot(check: SnapshotCheck, path: string, job?: Job): Promise<boolean> {
  const { disk, clock, compression } = check
  const verifier = new SealVerifier()
  let isFirst = true
  try {
    const stored = new ReadAhead(disk, path)
    await stored.fill()
    for (const chunk of verifier.contentOf(uncompressed(path, stored, compression))) {
      if (job?.isCancelled === true || (isFirst && !isSnapshotHeader(chunk))) return false
      isFirst = false
      await Promise.all([stored.fill(), nextTurn(clock)])
    }
    verifier.check()
    return !isFirst
  } catch {
    return false
  }
}
