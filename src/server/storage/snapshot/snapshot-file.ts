/** Writes a snapshot in chunks while the server works, and renames it when it is complete. */
import { type Clock, nextTurn } from '../../../base/platform/clock.js'
import type { Compression } from '../../../base/platform/compression.js'
import type { DataTree } from '../../../core/tree/data-tree.js'
import { flushed, fsynced, inBackground } from '../background-disk.js'
import { type Disk, inFolder } from '../disk.js'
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
  isCancelled: () => boolean = () => false,
  prefix = '',
): Promise<string | undefined> {
  const name = fileName('snapshot', tree.lastProcessedZxid) + suffixOf(method)
  const draft = inFolder(folder, `tmp.${name}`)
  const background = inBackground(disk)
  const file = background.create(draft)
  let isWhole = false
  try {
    for (const chunk of compressed(writeSnapshot(tree, sessions, withZxid, memory), method, compression)) {
      file.append(chunk)
      await Promise.all([flushed(file), nextTurn(clock)])
      if (isCancelled()) return undefined
    }
    await fsynced(file)
    isWhole = !isCancelled()
  } finally {
    await file.close()
    if (!isWhole) await background.remove(draft)
  }
  if (!isWhole) return undefined
  const path = inFolder(folder, prefix + name)
  if (path !== draft) await background.rename(draft, path)
  await background.fsyncFolder(folder)
  return path
}
