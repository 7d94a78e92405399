/** Reads and modifies the snapshots and logs in a launched server's `dataDir` (FILES-11), for the conformance tests of recovery. */
import { existsSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { type LogReader, readLog } from '../../server/storage/log/log-reader.js'
import { logHeader } from '../../server/storage/log/log-format.js'
import { fileName, sorted, zxidOf, versionFolder } from '../../server/storage/names.js'
import { historyFileNames } from '../../server/storage/stored-history.js'
import {
  headerSize,
  isSnapshotHeader,
  sealOf,
  sealSize,
} from '../../server/storage/snapshot/snapshot-format.js'

const disk = new FileDisk()

export class DataFolder {
  private readonly path: string

  constructor(dataDir: string) {
    this.path = join(dataDir, versionFolder)
  }

  /** The names of the snapshots, then those of the logs, each the oldest first. */
  list(): readonly string[] {
    return [...this.namesOf('snapshot'), ...this.namesOf('log')]
  }

  /** The same without the snapshots that are still being written, which have their final names on Apache's servers. */
  listComplete(): readonly string[] {
    return [...this.namesOf('snapshot').filter((name) => this.isComplete(name)), ...this.namesOf('log')]
  }

  /** Whether a complete snapshot was begun at this zxid or later. */
  hasSnapshotFrom(zxid: bigint): boolean {
    return this.namesOf('snapshot').some((name) => zxidOf('snapshot', name)! >= zxid && this.isComplete(name))
  }

  /** Whether a crash came between the creation of the newest log and its header. */
  endsWithEmptyLog(): boolean {
    return this.namesOf('log')
      .slice(-1)
      .some((name) => statSync(join(this.path, name)).size === 0)
  }

  /** Leaves the files as a crash does between the creation of the next log and its first transaction. */
  beginLog(hasHeader: boolean): void {
    const lastOf = (name: string) => readLog(disk, join(this.path, name), lastZxidOf)
    const zxids = [
      ...this.namesOf('log').map(lastOf),
      ...this.namesOf('snapshot').map((name) => zxidOf('snapshot', name)!),
    ]
    const last = zxids.reduce((one, other) => (one > other ? one : other), 0n)
    this.write(fileName('log', last + 1n), hasHeader ? logHeader() : new Uint8Array())
  }

  write(name: string, bytes: Uint8Array): void {
    writeFileSync(join(this.path, name), bytes)
  }

  remove(names: readonly string[]): void {
    for (const name of names) rmSync(join(this.path, name))
  }

  /** Removes all snapshots and logs, and the files in which zoospec describes them (HISTORY-41). */
  clear(): void {
    const history = historyFileNames.filter((name) => existsSync(join(this.path, name)))
    this.remove([...this.list(), ...history])
  }

  /** Whether the server's files have the format of `spec/files`: there is a snapshot, and a log has the creation of this znode. */
  hasLogged(znode: string): boolean {
    const isSnapshot = (name: string) =>
      /\.(gz|snappy)$/.test(name) || isSnapshotHeader(readRange(join(this.path, name), 0, headerSize))
    const hasCreation = (name: string) => readLog(disk, join(this.path, name), (log) => creates(log, znode))
    return this.namesOf('snapshot').some(isSnapshot) && this.namesOf('log').toReversed().some(hasCreation)
  }

  /** For a compressed snapshot, or one of another format, only the name is checked. */
  private isComplete(snapshot: string): boolean {
    try {
      const file = join(this.path, snapshot)
      const { size } = statSync(file)
      if (!isSnapshotHeader(readRange(file, 0, headerSize))) return size >= headerSize
      return sealOf(readRange(file, Math.max(0, size - sealSize), sealSize)) !== undefined
    } catch (error) {
      // A purge has just removed it.
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false
      throw error
    }
  }

  private namesOf(kind: 'log' | 'snapshot'): readonly string[] {
    const entries = existsSync(this.path) ? readdirSync(this.path, { withFileTypes: true }) : []
    const files = entries.filter((each) => each.isFile()).map(({ name }) => name)
    return sorted(kind, files).map(({ name }) => name)
  }
}

/** Cases poll the snapshots. Reading them completely would block the suite, and delay its pings and handshakes. */
function readRange(path: string, from: number, length: number): Buffer {
  const file = disk.open(path)
  try {
    const bytes = Buffer.alloc(length)
    return bytes.subarray(0, file.read(bytes, 0, length, from))
  } finally {
    file.close()
  }
}

function creates(log: LogReader, znode: string): boolean {
  if (!log.header()) return false
  for (let found = log.next(-1n); found.kind === 'record'; found = log.next(-1n)) {
    const { txn } = found.transaction
    if (txn.op === 'create' && txn.path === znode) return true
  }
  return false
}

function lastZxidOf(log: LogReader): bigint {
  let last = 0n
  if (!log.header()) return last
  for (let found = log.next(-1n); found.kind === 'record'; found = log.next(-1n))
    last = found.transaction.header.zxid
  return last
}
