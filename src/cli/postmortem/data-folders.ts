/**
 * Finds the folders with snapshots or transaction logs, and tells them from those that an operator has set aside.
 *
 * A server's dataDir has the file `myid` and the folder `version-2` (`versionFolder`), with snapshots, logs and epoch files. The
 * logs may be in the `version-2` of a separate dataLogDir instead.
 */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { decodeText } from '../../base/text/decode-text.js'
import { unpackedName } from '../../postmortem/files/server-files.js'
import { lastDropped, sorted, versionFolder } from '../../server/storage/names.js'

export interface DataFolder {
  readonly path: string
  /** This and `hasLogs` are also true for an emptied dataDir, so that it counts as a complete server. */
  readonly hasSnapshots: boolean
  readonly hasLogs: boolean
  readonly hasEpochs: boolean
  /** The server's id, from the file `myid` in this folder or its parent. */
  readonly sid: string | undefined
  readonly myidFile: string | undefined
}

/** The number of folder levels that are searched. */
const maxDepth = 8

/** What operators append to the name of a folder that they copy or move away. */
const copySuffix = /^[-_. (]+(old|bak|bk|backup|orig|copy|save|wrong|broken|corrupt|\d{4})/i

export const textOf = (file: string): string | undefined =>
  existsSync(file) ? decodeText(readFileSync(file)) : undefined

export const isFolder = (path: string): boolean =>
  statSync(path, { throwIfNoEntry: false })?.isDirectory() === true

const sidIn = (folder: string): string | undefined =>
  /^\s*(\d+)\s*$/.exec(textOf(join(folder, 'myid')) ?? '')?.[1]

function myidOf(...folders: string[]): Pick<DataFolder, 'sid' | 'myidFile'> {
  const folder = folders.find((each) => sidIn(each) !== undefined)
  return { sid: folder && sidIn(folder), myidFile: folder && join(folder, 'myid') }
}

export const hasData = (folder: string): boolean => new DataSearch().below(folder).length > 0

/** Finds each folder once, however many paths lead to it. */
export class DataSearch {
  /** The copies that the search has skipped ({@link isCopy}), if they contain data. */
  readonly setAside: string[] = []
  private readonly seen = new Set<string>()

  /** The data folders at or below `path`. The search doesn't descend into a data folder. */
  below(path: string, depth = maxDepth): DataFolder[] {
    const real = realpathSync(path)
    if (this.seen.has(real)) return []
    this.seen.add(real)
    const names = readdirSync(path)
    const hasSnapshots = sorted('snapshot', names).length > 0
    // A compressed `log.1.gz` counts as a transaction log only in `version-2`. Elsewhere it is a rotated text log.
    const hasLogs =
      sorted('log', basename(path) === versionFolder ? names.map(unpackedName) : names).length > 0
    const hasEpochs = names.includes('currentEpoch')
    if (hasSnapshots || hasLogs)
      return [{ path, hasSnapshots, hasLogs, hasEpochs, ...myidOf(path, dirname(path)) }]
    // `lastDropped` recognizes `dropped.*` and `replaced.*`, where zoospec's server keeps the files that it has discarded.
    const subfolders = names.filter(
      (name) =>
        depth > 0 && lastDropped(name) === undefined && name !== 'lost+found' && isFolder(join(path, name)),
    )
    const copies = subfolders.filter((name) => isCopy(path, name, names))
    this.setAside.push(...copies.map((name) => join(path, name)).filter(hasFiles))
    const found = subfolders
      .filter((name) => !copies.includes(name))
      .flatMap((name) => this.below(join(path, name), depth - 1))
    if (found.length > 0 || !names.includes('myid')) return found
    // A `myid` without any data is a server that has been emptied.
    const emptied = subfolders.includes(versionFolder) ? join(path, versionFolder) : path
    return [{ path: emptied, hasSnapshots: true, hasLogs: true, hasEpochs, ...myidOf(path) }]
  }
}

const namesIn = (folder: string): string[] => (isFolder(folder) ? readdirSync(folder) : [])

const hasFiles = (folder: string): boolean =>
  [folder, join(folder, versionFolder)]
    .map(namesIn)
    .some((names) => sorted('snapshot', names).length + sorted('log', names).length > 0)

/** Whether the folder `name` is an operator's copy, which no server reads. @param siblings the names in `parent` */
export function isCopy(parent: string, name: string, siblings: readonly string[]): boolean {
  if (name === versionFolder) return false
  const path = join(parent, name)
  const isCopyOf = (original: string) =>
    name.startsWith(original) && copySuffix.test(name.slice(original.length))
  // A renamed `version-2`, such as `version-2.1` or `version-2_old`.
  if (name.startsWith(`${versionFolder}.`) || isCopyOf(versionFolder)) return true
  const sid = sidIn(path)
  // A whole dataDir is a copy only beside its original with the same myid, such as `data.bak` beside `data`.
  if (sid !== undefined)
    return siblings.some(
      (other) => isCopyOf(other) && isFolder(join(parent, other)) && sidIn(join(parent, other)) === sid,
    )
  // A dataDir whose `version-2` was moved away, to a name such as `old-version-2`.
  if (!siblings.includes(versionFolder)) return siblings.includes('myid') && name.includes(versionFolder)
  // Here `parent` has a `version-2`. It may also contain its dataLogDir, but a second folder of snapshots is a copy.
  const hasSnapshots = (folder: string) => sorted('snapshot', namesIn(folder)).length > 0
  return (
    name.includes(versionFolder) ||
    (hasSnapshots(join(parent, versionFolder)) && [path, join(path, versionFolder)].some(hasSnapshots))
  )
}
