/** Matches each `dataLogDir` with its `dataDir`, by the folders' places and names. */
import { readdirSync } from 'node:fs'
import { basename, dirname, join, resolve, sep } from 'node:path'
import { InputError } from '../../check/model/input-error.js'
import { byZxid } from '../../postmortem/ranges.js'
import { sorted, versionFolder } from '../../server/storage/names.js'
import { type DataFolder, isFolder } from './data-folders.js'

/** The folders of one server. */
export interface FolderPair {
  readonly snapshots: string
  sid: string | undefined
  myidFile: string | undefined
  /** Whether `myid` is with the logs instead of the snapshots, as if dataDir and dataLogDir were swapped. */
  isSwapped?: boolean
  /** Its folders of transaction logs. There are several if its `dataLogDir` was changed. */
  readonly logFolders: string[]
}

export const partsOf = (path: string): string[] => resolve(path).split(sep)

/** The number of leading path components that two paths have in common. */
export function sharedParts(one: string, other: string): number {
  const [these, those] = [partsOf(one), partsOf(other)]
  const at = these.findIndex((part, i) => part !== those[i])
  return at === -1 ? these.length : at
}

const contentWords =
  /version-2|data|txn?|transactions?|logs?|snap(shot)?s?|dir|conf(ig)?|\.(out|zip|tgz|tar(\.\w+)?)\b|[\W_]/gi

/** A name without the words for its content: `zoo1_data`, `zoo1_datalog` and `zoo1.log` have the same owner. */
export const ownerIn = (name: string): string => name.replace(contentWords, ' ').trim().replace(/ +/g, ' ')

const haveOneOwner = (one: string, other: string): boolean =>
  ownerIn(resolve(one)) === ownerIn(resolve(other))

/**
 * A score whose weights rank three criteria: the deepest common parent, then the same owner, then a common end (`a/1`, `b/1`).
 */
function nearness(snapshots: string, logs: string): number {
  const ends = partsOf(logs).reverse()
  const commonEnd = partsOf(snapshots)
    .reverse()
    .findIndex((part, at) => part !== ends[at])
  return 1000 * sharedParts(snapshots, logs) + 100 * Number(haveOneOwner(snapshots, logs)) + commonEnd
}

/** Throws {@link InputError} if a folder of logs fits several servers. */
export function pairFolders(folders: readonly DataFolder[]): FolderPair[] {
  const isDataDir = (folder: DataFolder) => folder.hasSnapshots && !hasStraySnapshots(folder, folders)
  const withSnapshots = folders.filter(isDataDir).map(({ path, hasLogs, sid, myidFile }): FolderPair => ({
    snapshots: path,
    sid,
    myidFile,
    logFolders: hasLogs ? [path] : [],
  }))
  const best = ({ path }: DataFolder) =>
    Math.max(0, ...withSnapshots.map(({ snapshots }) => nearness(snapshots, path)))
  const withoutSnapshots: FolderPair[] = []
  // The clearest matches come first, so that they narrow the choice for the others.
  for (const { path, sid, myidFile } of folders
    .filter((each) => !isDataDir(each))
    .sort((a, b) => best(b) - best(a))) {
    const lacksBoth = (each: FolderPair) =>
      each.sid === undefined && each.logFolders.length === 0 && haveOneOwner(each.snapshots, path)
    const server = serverOf(
      path,
      withSnapshots.filter((each) => sid === undefined || each.sid === sid || lacksBoth(each)),
    )
    if (server === undefined) withoutSnapshots.push({ snapshots: path, sid, myidFile, logFolders: [path] })
    else server.logFolders.push(path)
    if (server !== undefined && server.sid === undefined && sid !== undefined)
      Object.assign(server, { sid, myidFile, isSwapped: true })
  }
  return [...withSnapshots, ...withoutSnapshots]
}

/**
 * Whether a folder with snapshots is really a `dataLogDir`: it lacks epochs and myid, and its owner has a `dataDir` without logs.
 */
const hasStraySnapshots = (
  { path, hasLogs, hasEpochs, sid }: DataFolder,
  folders: readonly DataFolder[],
): boolean =>
  hasLogs &&
  !hasEpochs &&
  sid === undefined &&
  folders.some((other) => other.hasSnapshots && !other.hasLogs && haveOneOwner(other.path, path))

/** The server of a folder of logs: a clear best match, or else the nearest server that has no logs yet. */
function serverOf(logs: string, servers: readonly FolderPair[]): FolderPair | undefined {
  const near = ({ snapshots }: FolderPair) => nearness(snapshots, logs)
  const ranked = servers.toSorted((a, b) => near(b) - near(a))
  const [closest, second] = ranked
  if (closest === undefined) return undefined
  // Beside: the paths differ at most in the last two components, as in `data/version-2` and `datalog/version-2`.
  const isBeside = sharedParts(closest.snapshots, logs) >= partsOf(logs).length - 2
  const isOwn = isBeside || haveOneOwner(closest.snapshots, logs)
  if (isOwn && (second === undefined || near(second) < near(closest))) return closest
  const [nearest, next] = ranked.filter(({ logFolders }) => logFolders.length === 0)
  if (next !== undefined && near(next) === near(nearest!))
    throw new InputError(
      `${logs}: these logs may belong to ${nearest!.snapshots} or to ${next.snapshots}; put each server’s dataDir and dataLogDir into one directory of its own`,
    )
  return nearest
}

/** The folder of logs that a start reads: the one that zoo.cfg names, even if it is empty, or else the newest. */
export function logsInUse({ snapshots, logFolders, isSwapped }: FolderPair, configuration: string) {
  if (isSwapped === true) return { logs: logFolders[0]!, unusedLogs: [] }
  const name = /^\s*dataLogDir\s*=.*?([^\s/\\=]+)[/\\]?\s*$/m.exec(configuration)?.[1]
  const beside =
    name === undefined ? [] : [join(dirname(dirname(snapshots)), name, versionFolder)].filter(isFolder)
  const newestIn = (folder: string) => sorted('log', readdirSync(folder)).at(-1)?.zxid ?? -1n
  const newestFirst = logFolders.toSorted((a, b) => byZxid(newestIn(b), newestIn(a)))
  const named = [...newestFirst, ...beside].find((folder) => basename(dirname(folder)) === name)
  const isInDataDir =
    name === undefined && /^\s*dataDir\s*=/m.test(configuration) && logFolders.includes(snapshots)
  const logs = isInDataDir ? snapshots : (named ?? newestFirst[0] ?? snapshots)
  return { logs, unusedLogs: newestFirst.filter((folder) => folder !== logs && newestIn(folder) >= 0n) }
}
