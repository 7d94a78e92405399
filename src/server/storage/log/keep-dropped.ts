/**
 * Saves transactions that a learner drops because its leader lacks them (BROADCAST-41, BROADCAST-45), for an operator. The
 * learner continues if that fails.
 */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import { type Clock, nextTurn } from '../../../base/platform/clock.js'
import type { Logger } from '../../../base/platform/logger.js'
import { formatPath } from '../../../base/text/format-path.js'
import { type Disk, inFolder } from '../disk.js'
import { reasonOf } from '../errors.js'
import type { Folders } from '../folders.js'
import { logEnd, logHeader } from './log-format.js'
import { LogReader } from './log-reader.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { droppedFolder, fileName, logsAfter, type NamedFile, sorted } from '../names.js'

const chunkSize = 1 << 20

/** Transactions that were dropped, and where they are now. */
interface DroppedTransactions {
  readonly transactions: number
  readonly from: string
  readonly to: string
  /** The folder; or why there is none. */
  readonly kept: string
}

interface Place {
  readonly disk: Disk
  readonly clock: Clock
  readonly folders: Folders
}

/** Copies the transactions after a zxid into a log in a new folder. Returns undefined if there are none. */
export async function keepLater(
  { disk, clock, folders }: Place,
  zxid: Zxid,
): Promise<DroppedTransactions | undefined> {
  const logs = sorted('log', disk.list(folders.logs))
  const range = countLater(disk, folders, logs, zxid)
  if (range === undefined) return undefined
  return keep(disk, folders, range, async (folder) => {
    const file = disk.create(inFolder(folder, fileName('log', range.first)))
    try {
      file.append(logHeader())
      for (const { name, start, end } of range.places)
        await copy(disk, clock, inFolder(folders.logs, name), start, end, (chunk) => file.append(chunk))
      file.append(logEnd)
    } finally {
      file.close()
    }
  })
}

/** Saves all files that a restart would read: the newest snapshot, and the logs from it on. */
export async function keepAll({ disk, clock, folders }: Place): Promise<DroppedTransactions | undefined> {
  const logs = sorted('log', disk.list(folders.logs))
  const range = countLater(disk, folders, logs, -1n)
  if (range === undefined) return undefined
  return keep(disk, folders, range, async (into) => {
    const snapshot = sorted('snapshot', disk.list(folders.snapshots)).at(-1)
    const needed = logsAfter(logs, snapshot?.zxid ?? -1n)
    const files = needed.map(({ name }) => ({ folder: folders.logs, name }))
    if (snapshot !== undefined) files.unshift({ folder: folders.snapshots, name: snapshot.name })
    for (const { folder, name } of files) {
      const path = inFolder(folder, name)
      // Omits the preallocated zeros at the end of a log.
      const end = range.places.find((place) => place.name === name)?.end ?? disk.size(path)
      const file = disk.create(inFolder(into, name))
      try {
        await copy(disk, clock, path, 0, end, (chunk) => file.append(chunk))
      } finally {
        file.close()
      }
    }
  })
}

export function reportDropped(droppedTransactions: DroppedTransactions | undefined, logger: Logger): void {
  if (droppedTransactions === undefined) return
  const { transactions, from, kept } = droppedTransactions
  logger.warn(
    { ...droppedTransactions },
    `this server's leader lacks transactions that it had: ${transactions}, from ${from} on, are dropped, and kept in ${formatPath(kept)}`,
  )
}

interface RecordRange {
  readonly count: number
  readonly first: Zxid
  readonly last: Zxid
  readonly places: readonly { readonly name: string; readonly start: number; readonly end: number }[]
}

/** Finds the records after a zxid; -1 finds all. `places` are their byte ranges in each file. */
function countLater(
  disk: Disk,
  folders: Folders,
  logs: readonly NamedFile[],
  zxid: Zxid,
): RecordRange | undefined {
  const places: { name: string; start: number; end: number }[] = []
  let count = 0
  let first: Zxid | undefined
  let last = zxid
  for (const { name } of logs) {
    const log = new LogReader(disk, inFolder(folders.logs, name))
    try {
      if (!log.header()) continue
      let start: number | undefined
      for (let at = log.offset, found = log.next(last); ; at = log.offset, found = log.next(last)) {
        if (found.kind === 'earlier') continue
        if (found.kind !== 'record') break
        start ??= at
        last = found.transaction.header.zxid
        first ??= last
        count++
      }
      if (start !== undefined) places.push({ name, start, end: log.offset })
    } finally {
      log.close()
    }
  }
  return first === undefined ? undefined : { count, first, last, places }
}

async function keep(
  disk: Disk,
  folders: Folders,
  { count, first, last }: RecordRange,
  write: (folder: string) => Promise<void>,
): Promise<DroppedTransactions> {
  const folder = inFolder(folders.snapshots, droppedFolder(first, last))
  let kept = folder
  try {
    disk.makeFolder(folder)
    await write(folder)
    // The originals are removed next.
    for (const name of disk.list(folder)) disk.fsyncFile(inFolder(folder, name))
    for (const each of [folder, folders.snapshots]) disk.fsyncFolder(each)
  } catch (error) {
    kept = `no file (${reasonOf(error)})`
  }
  return { transactions: count, from: formatHex(first), to: formatHex(last), kept }
}

async function copy(
  disk: Disk,
  clock: Clock,
  path: string,
  start: number,
  end: number,
  take: (chunk: Buffer) => void,
): Promise<void> {
  const file = disk.open(path)
  try {
    const chunk = Buffer.allocUnsafeSlow(chunkSize)
    for (let at = start; at < end;) {
      const got = file.read(chunk, 0, Math.min(chunkSize, end - at), at)
      if (got === 0) return
      take(chunk.subarray(0, got))
      at += got
      if (at < end) await nextTurn(clock)
    }
  } finally {
    file.close()
  }
}
