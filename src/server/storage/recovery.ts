/**
 * Opens a data directory: loads the newest complete snapshot and the later transactions of the logs (SERVICE-70). Rejects
 * incomplete data.
 */
import { type SessionId, type Zxid, OpCode } from '../../../spec/vocabulary/index.js'
import type { Compression } from '../../base/platform/compression.js'
import type { Logger } from '../../base/platform/logger.js'
import { formatPath } from '../../base/text/format-path.js'
import { DataTree, type TreeOptions } from '../../core/tree/data-tree.js'
import type { Transaction } from '../../core/tree/txn.js'
import { formatHex } from '../../core/tree/zxid.js'
import { isTtlOwner } from '../../core/tree/ephemeral-owner.js'
import { type Disk, inFolder } from './disk.js'
import { isForbidden, permissionAdvice, reasonOf, StorageError } from './errors.js'
import { checkFolders, type Folders } from './folders.js'
import { type LogReader, readLog } from './log/log-reader.js'
import { readSnapshot, snapshotChunks } from './snapshot/read-snapshot.js'
import { LogReplay } from './log/log-replay.js'
import { logsAfter, type NamedFile, sorted, unknownSnapshots } from './names.js'
import { draftPrefix } from './snapshot/snapshot-file.js'
import { finishInstalling } from './snapshot/install-snapshot.js'

export interface RecoveryResult {
  readonly tree: DataTree
  /** Their timeouts in milliseconds. */
  readonly sessions: ReadonlyMap<SessionId, number>
  /** Whether there was nothing at all. */
  readonly isFresh: boolean
  /** Whether the next start would not find the same without a new snapshot. */
  readonly needsSnapshot: boolean
  readonly transactions: number
  /** The paths of the logs that a crash left without a header. */
  readonly headlessLogs: readonly string[]
}

export interface RecoveryOptions {
  readonly disk: Disk
  readonly compression: Compression
  readonly folders: Folders
  readonly tree: TreeOptions
  /** `snapshot.trust.empty` */
  readonly trustEmpty: boolean
  readonly logger: Logger
  /** True if a running server reloads its data: unfinished snapshots then belong to its own jobs. */
  readonly keepsDrafts?: boolean
  /** Called for each transaction that is applied from the logs, in order. */
  readonly onApplied?: (transaction: Transaction) => void
  /** The snapshot is loaded, and the logs follow. */
  readonly onSnapshotLoaded?: () => void
}

interface LoadedSnapshot {
  readonly tree: DataTree
  readonly sessions: Map<SessionId, number>
  /** Undefined: no snapshot can be read. */
  readonly zxid: Zxid | undefined
}

/** Reads a data directory. Throws a {@link StorageError}. */
export function recover(options: RecoveryOptions): RecoveryResult {
  const { disk, folders, logger } = options
  checkFolders(disk, folders)
  finishInstalling(disk, folders)
  if (options.keepsDrafts !== true) removeDrafts(disk, folders.snapshots)
  const { tree, sessions, zxid } = loadSnapshot(options)
  options.onSnapshotLoaded?.()
  const logs = sorted('log', disk.list(folders.logs))
  if (zxid === undefined) checkWithoutSnapshot(options, logs)
  const replay = new LogReplay({
    disk,
    logger,
    folder: folders.logs,
    tree,
    sessions,
    onApplied: options.onApplied,
  })
  const replayed = logsAfter(logs, zxid ?? -1n)
  replay.run(replayed)
  makeDurable(disk, folders, replayed)
  const removed = removeStaleEphemerals(tree, sessions, logger)
  return {
    tree,
    sessions,
    isFresh: zxid === undefined && replay.count === 0,
    needsSnapshot: zxid === undefined || removed > 0,
    transactions: replay.count,
    headlessLogs: replay.headless,
  }
}

/**
 * BROADCAST-13, SERVICE-70: syncs the files, because a killed server may have left writes that are only in the system's
 * memory. The new one is about to rely on them.
 */
function makeDurable(disk: Disk, folders: Folders, logs: readonly NamedFile[]): void {
  for (const { name } of logs) disk.fsyncFile(inFolder(folders.logs, name))
  disk.fsyncFolder(folders.logs)
  if (folders.snapshots !== folders.logs) disk.fsyncFolder(folders.snapshots)
}

/** Snapshots that a crash left half-written. */
function removeDrafts(disk: Disk, folder: string): void {
  for (const name of disk.list(folder)) if (name.startsWith(draftPrefix)) disk.remove(inFolder(folder, name))
}

/** Without a snapshot, only an operator knows whether the logs are complete. */
function checkWithoutSnapshot(
  { disk, folders, trustEmpty }: RecoveryOptions,
  logs: readonly NamedFile[],
): void {
  const unreadable = sorted('snapshot', disk.list(folders.snapshots)).length
  const isLogged = hasRecords(disk, folders.logs, logs)
  if (isLogged ? trustEmpty : unreadable === 0) return
  const snapshots = unreadable === 0 ? 'no snapshot found' : 'no readable snapshot'
  const elsewhere = unreadable === 0 ? ', and set dataDir to their directory' : ' from a backup'
  throw new StorageError(
    folders.snapshots,
    isLogged
      ? `${snapshots}, so the transactions before the logs are missing`
      : `${snapshots}, and no readable transaction in the logs of ${formatPath(folders.logs)}`,
    isLogged
      ? `Restore the snapshots${elsewhere}, or set snapshot.trust.empty=true if the logs are complete from the first transaction on`
      : 'Restore one from a backup, or start with an empty dataDir. In an ensemble, first run zoospec postmortem on the directories of all servers',
  )
}

function hasRecords(disk: Disk, folder: string, logs: readonly NamedFile[]): boolean {
  const hasRecord = (log: LogReader) => log.header() && log.next(-1n).kind === 'record'
  return logs.some(({ name }) => readLog(disk, inFolder(folder, name), hasRecord))
}

/** Loads the newest snapshot that is whole. */
function loadSnapshot({
  disk,
  compression,
  folders,
  tree: treeOptions,
  logger,
}: RecoveryOptions): LoadedSnapshot {
  const names = disk.list(folders.snapshots)
  for (const name of unknownSnapshots(names)) {
    logger.warn(
      { file: formatPath(inFolder(folders.snapshots, name)) },
      'snapshot ignored: its file extension is unknown',
    )
  }
  const snapshots = sorted('snapshot', names).reverse()
  for (const { name, zxid } of snapshots) {
    const file = inFolder(folders.snapshots, name)
    try {
      const { tree, sessions } = readSnapshot(snapshotChunks(disk, file, compression), treeOptions, zxid)
      logger.debug({ file: formatPath(file), znodes: tree.size }, 'snapshot read')
      return { tree, sessions: new Map(sessions), zxid }
    } catch (error) {
      // It may be intact, and the only file with some writes.
      if (isForbidden(error))
        throw new StorageError(file, `can't read it (${reasonOf(error)})`, permissionAdvice)
      logger.warn({ file: formatPath(file) }, `snapshot ignored: ${reasonOf(error)}`)
    }
  }
  return { tree: new DataTree(treeOptions), sessions: new Map(), zxid: undefined }
}

/**
 * Logs znodes whose ACL is missing, which only a super user can access (ACL-25).
 * To be called after replaying the log or synchronizing, since both may add ACLs.
 */
export function reportUnknownAcls({ withoutAcl }: DataTree, logger: Logger): void {
  if (withoutAcl.size === 0) return
  logger.error(
    { paths: [...withoutAcl] },
    `no ACL found for ${withoutAcl.size} znodes: only the super user can access them and set one (DigestAuthenticationProvider.superDigest)`,
  )
}

/** SERVICE-59: deletes the ephemeral znodes whose session no longer exists. @returns their number */
export function removeStaleEphemerals(
  tree: DataTree,
  sessions: ReadonlyMap<SessionId, number>,
  logger: Logger,
): number {
  let removed = 0
  for (const [owner, owned] of [...tree.ephemerals]) {
    if (sessions.has(owner)) continue
    const paths = [...owned]
    const session = formatHex(owner)
    if (isTtlOwner(owner)) {
      logger.warn(
        { paths },
        'kept znodes without a session that look like TTL nodes: set extendedTypesEnabled=true',
      )
      continue
    }
    const zxid = tree.lastProcessedZxid
    const header = { clientId: owner, cxid: 0, zxid, time: 0, type: OpCode.closeSession }
    tree.apply({ header, txn: { op: 'closeSession', paths: null } }, () => {})
    removed += paths.length
    logger.warn({ session, paths }, 'deleted ephemeral znodes: their session does not exist')
  }
  return removed
}
