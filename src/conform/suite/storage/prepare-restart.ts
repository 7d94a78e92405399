/** Prepares launched servers' files for a restart test: forces a snapshot, or adds an empty log. Throws `SkippedCase` if that isn't possible. */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { DataFolder } from '../../io/data-folder.js'
import { SkippedCase } from '../scripted-cases.js'
import { waitUntil } from '../wait-until.js'
import { snapshotting } from './settings.js'
import { unsuitable } from '../skip.js'

/** These rounds of writes exceed `snapCount` however slow the machine is. */
const rounds = 75
/** How long a snapshot may take after them, in milliseconds. */
const snapshotTime = 10_000

export const otherFiles = unsuitable('the server does not keep the files of spec/files in its dataDir')

/**
 * Returns whether the snapshots were seen. A server with files of its own only gets enough writes for one.
 * @param write commits two transactions or more outside the case's znodes; false if it can't
 */
export async function causeSnapshots(
  folders: readonly DataFolder[],
  zxid: Zxid,
  write: () => Promise<unknown>,
): Promise<boolean> {
  const poll = async () => {
    if ((await write()) === false) throw new SkippedCase('the server stopped committing before its snapshot')
    return folders.every((folder) => folder.hasSnapshotFrom(zxid)) || undefined
  }
  for (let round = 0; round < rounds; round++) if (await poll()) return true
  if (folders.some((folder) => folder.list().length === 0)) return false
  if ((await waitUntil(poll, snapshotTime, 0)) === undefined)
    throw new SkippedCase(`with ${snapshotting[0]!}, the server wrote no snapshot in time`)
  return true
}

/** @param root a znode whose creation is in the logs */
export function beginLogs(folders: readonly DataFolder[], root: string, hasHeader: boolean): void {
  if (!folders.every((folder) => folder.hasLogged(root))) throw new SkippedCase(otherFiles)
  for (const folder of folders) folder.beginLog(hasHeader)
}
