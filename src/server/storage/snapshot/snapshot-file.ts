/** Writes a snapshot in chunks while the server works, and renames it when it is complete. */
import { type Clock, nextTurn } from '../../../base/platform/clock.js'
import type { Compression } from '../../../base/platform/compression.js'
import type { DataTree } from '../../../core/tree/data-tree.js'
import { flushed, fsynced, inBackground } from '../background-disk.js'
import { type Disk, inFolder } from '../disk.js'
import type { Job } from '../job.js'
import { fileName } from '../names.js'
import { compressed, type CompressionMethod, suffixOf } from './snapshot-compression.js'
import { type SessionEntry, writeSnapshot } from './snapshot-format.js'
import type { SnapshotMemory } from './snapshot-memory.js'

/** The prefix of incomplete snapshots. */
export const draftPrefix = 'tmp.snapshot.'

/** Where snapshots go, and how. */
export interface SnapshotPlace {
  readonly disk: Disk
  readonly clock: Clock
  readonly compression: Compression
  readonly method: CompressionMethod
  readonly folder: string
  /** `serializeLastProcessedZxid.enabled` */
  readonly withZxid?: boolean
  readonly memory?: SnapshotMemory
}

/**
 * Writes a snapshot with a prefix to its name. @returns its path; undefined if it was cancelled. Throws the disk's
 * errors, and leaves no file then
 */
export async function saveSnapshot(
  { disk, clock, compression, method, folder, withZxid, memory }: SnapshotPlace,
  tree: DataTree,
  sessions: readonly SessionEntry[],
  job?: Job,
  prefix = '',
): Promise<string | undefined> {
  const name = fileName('snapshot', tree.lastProcessedZxid) + suffixOf(method)
  // A cancelled job may still be writing when the server saves another snapshot with the same zxid.
  const draft = inFolder(folder, job === undefined ? `tmp.${name}` : `tmp.${name}.background`)
  const background = inBackground(disk)
  const file = background.create(draft)
  let isWhole = false
  try {
    for (const chunk of compressed(writeSnapshot(tree, sessions, withZxid, memory), method, compression)) {
      file.append(chunk)
      await Promise.all([flushed(file), nextTurn(clock)])
      if (job?.isCancelled === true) return undefined
    }
    await fsynced(file)
    isWhole = true
  } finally {
    await file.close()
    if (!isWhole) await background.remove(draft)
  }
  const path = inFolder(folder, prefix + name)
  const publish = () => background.rename(draft, path)
  if (job === undefined) {
    if (path !== draft) await publish()
  } else if (!(await job.changeFile(publish))) {
    await background.remove(draft)
    return undefined
  }
  await background.fsyncFolder(folder)
  return path
}
