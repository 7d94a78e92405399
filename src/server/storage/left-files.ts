/** Writes a data directory with given epochs, snapshot and log. The simulation and the conformance suite start servers on such directories. */
import type { DataTree } from '../../core/tree/data-tree.js'
import type { Transaction } from '../../core/tree/txn.js'
import { JuteWriter } from '../../core/wire/index.js'
import { type Disk, inFolder } from './disk.js'
import { logHeader, writeRecord } from './log/log-format.js'
import { fileName } from './names.js'
import { type SessionEntry, writeSnapshot } from './snapshot/snapshot-format.js'

interface RemainingFiles {
  readonly acceptedEpoch: number
  readonly currentEpoch: number
  /** A snapshot of the state after the tree's last zxid; undefined keeps the existing ones. */
  readonly snapshot?: { readonly tree: DataTree; readonly sessions: readonly SessionEntry[] } | undefined
  /** In a new file after the existing logs. */
  readonly log: readonly Transaction[]
}

/** @param folder `version-2`, which is there */
export function leaveFiles(
  disk: Disk,
  folder: string,
  { acceptedEpoch, currentEpoch, snapshot, log }: RemainingFiles,
): void {
  const write = (name: string, chunks: Iterable<Uint8Array>) => {
    const file = disk.create(inFolder(folder, name))
    for (const chunk of chunks) file.append(chunk)
    file.close()
    disk.fsyncFile(inFolder(folder, name))
  }
  write('acceptedEpoch', [Buffer.from(String(acceptedEpoch))])
  write('currentEpoch', [Buffer.from(String(currentEpoch))])
  if (snapshot !== undefined)
    write(
      fileName('snapshot', snapshot.tree.lastProcessedZxid),
      writeSnapshot(snapshot.tree, snapshot.sessions),
    )
  const [first] = log
  if (first !== undefined) write(fileName('log', first.header.zxid), [logHeader(), recordsOf(log)])
  disk.fsyncFolder(folder)
}

function recordsOf(log: readonly Transaction[]): Uint8Array {
  const writer = new JuteWriter()
  for (const transaction of log) writeRecord(writer, transaction)
  return writer.take()
}
