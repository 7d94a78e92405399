/** Finds snapshots and reads them znode by znode, so that their size doesn't matter. */
import { basename } from 'node:path'
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { InputError } from '../../check/model/input-error.js'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { nodeCompression } from '../../server/io/disk/node-compression.js'
import { isForbidden, reasonOf } from '../../server/storage/errors.js'
import { zxidOf } from '../../server/storage/names.js'
import { feed, fileChunks } from '../../server/storage/snapshot/read-snapshot.js'
import { uncompressedByContent } from '../../server/storage/snapshot/snapshot-compression.js'
import type { SessionEntry, Trailer } from '../../server/storage/snapshot/snapshot-format.js'
import { SnapshotIntake } from '../../server/storage/snapshot/snapshot-stream.js'
import type { StoredZnode } from '../../core/tree/znode.js'
import { dataFilesAt } from '../arguments/data-files.js'

const disk = new FileDisk()

/** What a snapshot has beside its znodes. */
export interface ScannedSnapshot {
  /** The zxid in the file's name, or else in its content; undefined if neither has one. */
  readonly zxid: Zxid | undefined
  readonly sessions: readonly SessionEntry[]
  readonly trailer: Trailer
}

/** The snapshots that a name means: a file, or those of a data directory, oldest first. Throws {@link InputError}. */
export function snapshotsAt(path: string): readonly string[] {
  const snapshots = dataFilesAt(disk, 'snapshot', path)
  if (snapshots.length > 0) return snapshots
  throw new InputError(
    `${path}: no snapshot in this directory; expected a data directory, or a file snapshot.ZXID`,
  )
}

/**
 * Visits every znode of a snapshot, the root as `''`. @param pause called between two chunks of the file @throws
 * InputError for a damaged file, after its readable znodes
 */
export async function scanSnapshot(
  path: string,
  visit: (path: string, node: StoredZnode) => void,
  pause: () => Promise<void> = async () => {},
): Promise<ScannedSnapshot> {
  const intake = new SnapshotIntake(0n, { extendedTypes: false }, Infinity, 'file', visit)
  try {
    const steps = feed(intake, uncompressedByContent(fileChunks(disk, path), nodeCompression))
    let step = steps.next()
    for (; step.done !== true; step = steps.next()) await pause()
    const trailer = step.value
    return { zxid: zxidOf('snapshot', basename(path)) ?? trailer.zxid, sessions: intake.sessions, trailer }
  } catch (error) {
    if (isForbidden(error)) throw error
    throw new InputError(`${path}: not a valid snapshot: ${reasonOf(error)}`)
  }
}
