/** Where a stopped server's files are, as the commands `backup` and `restore` need them. Rejects folders of other things. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { formatPath } from '../../base/text/format-path.js'
import { nearest } from '../../base/text/nearest-name.js'
import { counterOf, epochOf, formatHex, restorationStride } from '../../core/tree/zxid.js'
import { type Disk, inFolder } from './disk.js'
import { StorageError } from './errors.js'
import { type Folders, foldersOf } from './folders.js'
import { lastLogged } from './last-zxid.js'
import {
  folderWith,
  hasData,
  isVersionFolder,
  namesIn,
  parentOf,
  serversBelow,
  splitPath,
} from './named-folder.js'
import { sorted, versionFolder } from './names.js'

/** The folders that an operator names. */
interface NamedFolders {
  readonly dataDir: string
  /** Null: the logs are beside the snapshots. */
  readonly dataLogDir: string | null
}

/**
 * The folders to back up. Throws a {@link StorageError}. @param isAll `--no-log-dir`: the operator says that no logs are
 * elsewhere
 */
export function foldersToBackUp(disk: Disk, { dataDir, dataLogDir }: NamedFolders, isAll: boolean): Folders {
  const snapshots = folderWith(disk, dataDir, ['snapshot'])
  if (snapshots === undefined) throw noSnapshot(disk, dataDir)
  if (dataLogDir !== null) {
    const logs = folderWith(disk, dataLogDir, ['log'])
    if (logs !== undefined) return withLaterWrites(disk, { snapshots, logs })
    throw nothingIn(disk, dataLogDir, 'log', 'the dataLogDir of a stopped server')
  }
  const hasLogs = sorted('log', disk.list(snapshots)).length > 0
  if (isAll) return { snapshots, logs: snapshots }
  if (hasLogs) return withLaterWrites(disk, { snapshots, logs: snapshots })
  throw new StorageError(
    snapshots,
    'has a snapshot, but no log with the later writes',
    "Name the server's dataLogDir with --log-dir; or add --no-log-dir if it has none, and the snapshot is all there is",
  )
}

/** Rejects logs that end before the newest snapshot: the server has gone on in another folder. */
function withLaterWrites(disk: Disk, folders: Folders): Folders {
  // A snapshot with counter 0 marks the start of an epoch, so no log can reach its zxid.
  const snapshots = sorted('snapshot', disk.list(folders.snapshots)).filter(
    ({ zxid }) => counterOf(zxid) > 0n,
  )
  const snapshot = snapshots.at(-1)
  const log = sorted('log', disk.list(folders.logs)).at(-1)
  if (snapshot === undefined || log === undefined || log.zxid > snapshot.zxid) return folders
  const last = lastLogged(disk, folders.logs)
  if (last >= snapshot.zxid) return folders
  throw new StorageError(
    folders.logs,
    `its logs end at zxid ${formatHex(last)}, before ${snapshot.name}: later ones can be elsewhere`,
    "Name the server's dataLogDir with --log-dir; or add only --no-log-dir if the snapshot is all there is",
  )
}

function noSnapshot(disk: Disk, path: string): StorageError {
  const logs = folderWith(disk, path, ['log'])
  if (logs === undefined) return nothingIn(disk, path, 'snapshot', 'the dataDir of a stopped server')
  return new StorageError(
    logs,
    'has logs, but no snapshot',
    `Name the server's dataDir, and ${path} with --log-dir if it is the dataLogDir`,
  )
}

function nothingIn(disk: Disk, path: string, kind: string, expected: string): StorageError {
  if (namesIn(disk, path) === undefined) return missing(disk, path)
  const places = isVersionFolder(path) ? 'here' : `here or in ${formatPath(inFolder(path, versionFolder))}`
  const [meant] = serversBelow(disk, path)
  return new StorageError(
    path,
    `there is no ${kind}.ZXID ${places}`,
    meant === undefined ? `Name ${expected}` : `Did you mean ${formatPath(meant)}?`,
  )
}

function missing(disk: Disk, path: string, otherwise = ''): StorageError {
  const { parent, prefix, name } = splitPath(path)
  const others = (namesIn(disk, parent) ?? []).filter((other) => other !== name)
  const meant = nearest(name, others)
  const hint = meant === undefined ? 'Check the path.' : `Did you mean ${prefix}${meant}?`
  return new StorageError(path, 'there is no such directory', hint + otherwise)
}

/** What a folder can have before its server has started for the first time. */
const ownNames =
  /^(myid|initialize|version-2|lost\+found|zookeeper_server\.pid|zoo\.cfg.*|ensemble\..*|\..*)$/

/**
 * The folders to restore into. Throws a {@link StorageError}.
 * @param isNew `--new`: the folder is for a new server, so it may be missing or have other files
 */
export function foldersToRestore(disk: Disk, named: NamedFolders, isNew: boolean): Folders {
  const { dataDir, dataLogDir } = named
  const folders = foldersOf(dataDir, dataLogDir)
  for (const folder of dataLogDir === null ? [dataDir] : [dataDir, dataLogDir])
    refuseOther(disk, folder, isNew)
  if (!hasData(disk, dataDir)) return folders
  if (isNew)
    throw new StorageError(dataDir, 'has the data of a server already', 'Leave out --new to replace them')
  if (dataLogDir === null) {
    refuseLogsAlone(disk, folders.snapshots, dataDir)
    refuseHiddenLogs(disk, folders.snapshots, dataDir)
  }
  return folders
}

/** Rejects a mistyped path, and a folder of other files. */
function refuseOther(disk: Disk, path: string, isNew: boolean): void {
  const names = namesIn(disk, path)
  const parent = parentOf(path)
  const hasFiles = folderWith(disk, path) === path
  if (parent !== undefined && (hasFiles || !(isNew || hasData(disk, path))))
    throw new StorageError(
      path,
      'a server looks for version-2 in its dataDir, and would not find what is restored here',
      `Did you mean ${parent}?`,
    )
  if (isNew || hasData(disk, path)) return
  if (names === undefined) throw missing(disk, path, ' For a new server, add --new')
  const others = names.filter((name) => !ownNames.test(name))
  if (others.length === 0) return
  const [meant] = serversBelow(disk, path)
  const found = others.length > 3 ? `${others.slice(0, 3).join(', ')} and others` : others.join(', ')
  throw new StorageError(
    path,
    `has no directory version-2 with the data of a server, but ${found}`,
    `${meant === undefined ? 'Name the dataDir of a server.' : `Did you mean ${formatPath(meant)}?`} For a new server, add --new`,
  )
}

/** Rejects a `dataLogDir` that was named as the dataDir: it has logs, but neither snapshots nor epochs. */
function refuseLogsAlone(disk: Disk, folder: string, dataDir: string): void {
  const names = disk.list(folder)
  const isMember = names.includes('acceptedEpoch')
  if (isMember || sorted('log', names).length === 0 || sorted('snapshot', names).length > 0) return
  throw new StorageError(
    folder,
    'has logs, but no snapshot',
    `If it belongs to the dataLogDir, name the dataDir, and ${dataDir} with --log-dir. If it is the dataDir too, add --log-dir ${dataDir}`,
  )
}

/**
 * Rejects a second restoration without the server's dataLogDir. It gets the zxid of the first one (RESTORATION-44), and a start would add the
 * writes that were logged in between.
 */
function refuseHiddenLogs(disk: Disk, folder: string, dataDir: string): void {
  const names = disk.list(folder)
  const kept = names.filter((name) => /^replaced\.[\da-f]+$/.test(name))
  const earlier = kept.flatMap((name) => disk.list(inFolder(folder, name)))
  if (sorted('log', [...names, ...earlier]).length > 0) return
  // A folder that has only ever had restored snapshots can be without logs.
  if (sorted('snapshot', earlier).every(({ zxid }) => isRestored(zxid))) return
  throw new StorageError(
    folder,
    'was restored before, and its server has its logs elsewhere',
    `Name its dataLogDir with --log-dir; or add --log-dir ${dataDir} if it has none`,
  )
}

/** A restoration moves to an epoch that is a multiple of `restorationStride`. */
const isRestored = (zxid: Zxid): boolean => epochOf(zxid) > 0 && epochOf(zxid) % restorationStride === 0
