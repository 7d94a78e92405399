/** Finds the folders with snapshots or transaction logs, and tells them from those that an operator has set aside. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { decodeLeniently } from '../../base/text/decode-text.js'
import { unpackedName } from '../../postmortem/files/server-files.js'
import { lastDropped, sorted, versionFolder } from '../../server/storage/names.js'

export interface DataFolder {
  readonly path: string
  readonly hasSnapshots: boolean
  readonly hasLogs: boolean
  readonly hasEpochs: boolean
  /** The content of the file `myid` in it or beside it. */
  readonly sid: string | undefined
  readonly myidFile: string | undefined
}

/** How deep below a given folder data is looked for. */
const deepest = 8

/** What operators append to the name of a folder that they copy or move away. */
const copySuffix = /^[-_. (]+(old|bak|bk|backup|orig|copy|save|wrong|broken|corrupt|\d{4})/i

export const textOf = (file: string): string | undefined =>
  existsSync(file) ? decodeLeniently(readFileSync(file)) : undefined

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
  /** Folders with data that no server reads. */
  readonly setAside: string[] = []
  private readonly seen = new Set<string>()

  below(path: string, depth = deepest): DataFolder[] {
    const real = realpathSync(path)
    if (this.seen.has(real)) return []
    this.seen.add(real)
    const names = readdirSync(path)
    const hasSnapshots = sorted('snapshot', names).length > 0
    // Elsewhere, `log.1.gz` is a rotated text.
    const hasLogs =
      sorted('log', basename(path) === versionFolder ? names.map(unpackedName) : names).length > 0
    const hasEpochs = names.includes('currentEpoch')
    if (hasSnapshots || hasLogs)
      return [{ path, hasSnapshots, hasLogs, hasEpochs, ...myidOf(path, dirname(path)) }]
    const inside = names.filter(
      (name) =>
        depth > 0 && lastDropped(name) === undefined && name !== 'lost+found' && isFolder(join(path, name)),
    )
    const copies = inside.filter((name) => isCopy(path, name, names))
    this.setAside.push(...copies.map((name) => join(path, name)).filter(hasFiles))
    const found = inside
      .filter((name) => !copies.includes(name))
      .flatMap((name) => this.below(join(path, name), depth - 1))
    if (found.length > 0 || !names.includes('myid')) return found
    // A server whose data is gone still counts.
    const emptied = inside.includes(versionFolder) ? join(path, versionFolder) : path
    return [{ path: emptied, hasSnapshots: true, hasLogs: true, hasEpochs, ...myidOf(path) }]
  }
}

const namesIn = (folder: string): string[] => (isFolder(folder) ? readdirSync(folder) : [])

const hasFiles = (folder: string): boolean =>
  [folder, join(folder, versionFolder)]
    .map(namesIn)
    .some((names) => sorted('snapshot', names).length + sorted('log', names).length > 0)

/** Whether an operator has set a folder aside. @param siblings the names in `parent` */
export function isCopy(parent: string, name: string, siblings: readonly string[]): boolean {
  if (name === versionFolder) return false
  const path = join(parent, name)
  const isCopyOf = (original: string) =>
    name.startsWith(original) && copySuffix.test(name.slice(original.length))
  if (name.startsWith(`${versionFolder}.`) || isCopyOf(versionFolder)) return true
  const sid = sidIn(path)
  // Such as `data.bak` beside `data`.
  if (sid !== undefined)
    return siblings.some(
      (other) => isCopyOf(other) && isFolder(join(parent, other)) && sidIn(join(parent, other)) === sid,
    )
  if (!siblings.includes(versionFolder)) return siblings.includes('myid') && name.includes(versionFolder)
  // A dataDir may contain its dataLogDir, but no second folder of snapshots.
  const hasSnapshots = (folder: string) => sorted('snapshot', namesIn(folder)).length > 0
  return (
    name.includes(versionFolder) ||
    (hasSnapshots(join(parent, versionFolder)) && [path, join(path, versionFolder)].some(hasSnapshots))
  )
}
