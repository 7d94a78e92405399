/** Finds the servers in folders: their snapshots and logs, ids, configurations and own logs. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { InputError } from '../../check/model/input-error.js'
import type { ServerFiles } from '../../postmortem/files/server-files.js'
import { byZxid } from '../../postmortem/ranges.js'
import { inOrder } from '../../postmortem/server-names.js'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { lastDropped, sorted, versionFolder } from '../../server/storage/names.js'
import { decodeLeniently } from '../../base/text/decode-text.js'

export interface FoundServer extends ServerFiles {
  /** Its own logs that lie beside its data. */
  readonly logFiles: readonly string[]
}

/** How deep below a given folder data is looked for. */
const deepest = 8
const disk = new FileDisk()

interface DataFolder {
  readonly path: string
  readonly hasSnapshots: boolean
  readonly hasLogs: boolean
}

interface Paired {
  readonly snapshots: string
  readonly logs: string
  /** Other folders of logs beside them. */
  readonly more: string[]
}

/** Throws {@link InputError}. */
export function findServers(folders: readonly string[]): FoundServer[] {
  const seen = new Set<string>()
  const found = folders.flatMap((folder) => {
    const below = dataFolders(join(folder, '.'), deepest, seen)
    if (below.length > 0) return below
    if (dataFolders(folder, deepest, new Set()).length > 0) return [] // It was named before.
    throw new InputError(
      `${folder}: no files snapshot.ZXID or log.ZXID in or below this folder; expected a server’s dataDir, or a folder with one for each server`,
    )
  })
  const servers = paired(found)
  const homes = servers.map((server) => homeOf(server.snapshots, servers, folders))
  const ids = servers.map(({ snapshots }) =>
    [snapshots, dirname(snapshots)]
      .map((at) => textOf(join(at, 'myid'))?.trim())
      .find((id) => /^\d+$/.test(id ?? '')),
  )
  const names = ids.map((id, at) =>
    id !== undefined && ids.indexOf(id) === ids.lastIndexOf(id)
      ? id
      : nameOf(servers.length === 1 ? [dirname(resolve(servers[0]!.snapshots))] : homes, at),
  )
  const all = servers.map((server, at): FoundServer => {
    const beside = filesBelow(homes[at]!, 3)
    const configurations = beside.filter((file) =>
      /^zoo.*\.cfg(\.dynamic(\.[\da-f]+)?)?$/.test(basename(file)),
    )
    const texts = configurations.sort().reverse().map(textOf)
    return {
      ...{ ...server, ...logsInUse(server, texts.join('\n')), name: names[at]!, sid: ids[at], disk },
      configuration: texts.find((text) => /^\s*server\./m.test(text ?? '')) ?? texts[0],
      logFiles: beside.filter((file) => /\.(log|out)([.-][\w.-]+)?$/.test(basename(file))),
    }
  })
  return inOrder(names).map((name) => all.find((server) => server.name === name)!)
}

/** A server whose `dataLogDir` was changed has two folders of logs. Its zoo.cfg names the one in use; otherwise it is the newest. */
function logsInUse({ snapshots, logs, more }: Paired, configuration: string) {
  const name = /^\s*dataLogDir\s*=.*?([^\s/\\=]+)[/\\]?\s*$/m.exec(configuration)?.[1]
  const named = join(dirname(dirname(snapshots)), name ?? '', versionFolder)
  const all = [...new Set([logs, ...more, ...(name !== undefined && isFolder(named) ? [named] : [])])]
  const logsOf = (folder: string) => sorted('log', readdirSync(folder))
  const newestFirst = all.sort((a, b) => byZxid(logsOf(b).at(-1)?.zxid ?? 0n, logsOf(a).at(-1)?.zxid ?? 0n))
  const used = newestFirst.find((folder) => basename(dirname(folder)) === name) ?? newestFirst[0]!
  return { logs: used, unusedLogs: all.filter((folder) => folder !== used && logsOf(folder).length > 0) }
}

const textOf = (file: string): string | undefined =>
  existsSync(file) ? decodeLeniently(readFileSync(file)) : undefined

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true

function dataFolders(path: string, depth: number, seen: Set<string>): DataFolder[] {
  const real = realpathSync(path)
  if (seen.has(real)) return []
  seen.add(real)
  const names = readdirSync(path)
  const [hasSnapshots, hasLogs] = [sorted('snapshot', names).length > 0, sorted('log', names).length > 0]
  if (hasSnapshots || hasLogs) return [{ path, hasSnapshots, hasLogs }]
  // What an operator has moved away is no server.
  const inside = names.filter(
    (name) =>
      lastDropped(name) === undefined && !name.startsWith(`${versionFolder}.`) && name !== 'lost+found',
  )
  const below =
    depth === 0
      ? []
      : inside
          .map((name) => join(path, name))
          .filter(isFolder)
          .flatMap((folder) => dataFolders(folder, depth - 1, seen))
  // A server whose data is gone still counts.
  return below.length === 0 && names.includes('myid') ? [{ path, hasSnapshots: true, hasLogs: true }] : below
}

const partsOf = (path: string): string[] => resolve(path).split(sep)

function sharedParts(one: string, other: string): number {
  const [these, those] = [partsOf(one), partsOf(other)]
  const at = these.findIndex((part, i) => part !== those[i])
  return at === -1 ? these.length : at
}

/** A folder with logs alone is the `dataLogDir` of the nearest one with snapshots alone. */
function paired(folders: readonly DataFolder[]): Paired[] {
  const servers = folders
    .filter(({ hasSnapshots }) => hasSnapshots)
    .map(({ path, hasLogs }) => ({ snapshots: path, logs: path, hasLogs, more: [] as string[] }))
  for (const { path } of folders.filter(({ hasSnapshots }) => !hasSnapshots)) {
    // Of equally near ones, such as data/1 and data/2 for datalog/1, the one that ends alike.
    const tail = (folder: string) =>
      partsOf(folder)
        .reverse()
        .findIndex((part, at) => part !== partsOf(path).at(-1 - at))
    const nearness = ({ snapshots }: { snapshots: string }) =>
      100 * sharedParts(snapshots, path) + tail(snapshots)
    const [closest, second] = servers.toSorted(
      (a, b) => sharedParts(b.snapshots, path) - sharedParts(a.snapshots, path),
    )
    const isSibling =
      closest !== undefined && sharedParts(closest.snapshots, path) >= partsOf(path).length - 2
    const isOnlyOne =
      second === undefined
        ? folders.filter(({ hasSnapshots }) => hasSnapshots).length === 1
        : sharedParts(second.snapshots, path) < sharedParts(closest!.snapshots, path)
    if (isSibling && isOnlyOne && closest.hasLogs && !existsSync(join(dirname(path), 'myid'))) {
      closest.more.push(path)
      continue
    }
    const [nearest, next] = servers
      .filter(({ hasLogs }) => !hasLogs)
      .sort((a, b) => nearness(b) - nearness(a))
    if (next !== undefined && nearness(next) === nearness(nearest!))
      throw new InputError(
        `${path}: these logs may belong to ${nearest!.snapshots} or to ${next.snapshots}; put each server’s dataDir and dataLogDir into one folder of its own`,
      )
    if (nearest === undefined) servers.push({ snapshots: path, logs: path, hasLogs: true, more: [] })
    else Object.assign(nearest, { logs: path, hasLogs: true })
  }
  return servers.map(({ snapshots, logs, more }) => ({ snapshots, logs, more }))
}

/** The highest folder that has this server alone: a given one, its `dataDir`, or one with its `zoo.cfg`. */
function homeOf(
  snapshots: string,
  servers: readonly { snapshots: string }[],
  given: readonly string[],
): string {
  const isWithin = (path: string, folder: string) => sharedParts(path, folder) === partsOf(folder).length
  let home = snapshots
  for (;;) {
    const parent = dirname(home)
    const isAlone = servers.every(
      (other) => other.snapshots === snapshots || !isWithin(other.snapshots, parent),
    )
    const isOwn =
      given.some((folder) => isWithin(parent, folder)) ||
      basename(home) === versionFolder ||
      existsSync(join(parent, 'zoo.cfg'))
    if (parent === home || !isAlone || !isOwn) return home
    home = parent
  }
}

/** The part of its folder's path that tells it from the others. */
function nameOf(homes: readonly string[], at: number): string {
  const common = Math.min(
    ...homes.map((home) => sharedParts(home, homes[at]!)),
    partsOf(homes[at]!).length - 1,
  )
  const name = relative(partsOf(homes[at]!).slice(0, common).join(sep) || sep, resolve(homes[at]!))
  const shorter = name.replace(/^server[-_. ]?(?=\d+$)/, '')
  return homes.some((home) => basename(home) === shorter && home !== homes[at]) ? name : shorter
}

function filesBelow(folder: string, depth: number): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.isFile()) return [path]
    return entry.isDirectory() &&
      depth > 0 &&
      !entry.name.startsWith(versionFolder) &&
      entry.name !== 'lost+found'
      ? filesBelow(path, depth - 1)
      : []
  })
}
