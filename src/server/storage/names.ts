/** The names of Apache's files: `log.<zxid>` and `snapshot.<zxid>`, the zxid in hexadecimal (FILES-11). */
import type { Zxid } from '../../../spec/vocabulary/index.js'

/** The folder below `dataDir` and `dataLogDir` that the files are in. */
export const versionFolder = 'version-2'

export type FileKind = 'log' | 'snapshot'

/** A file with the zxid that its name has. */
export interface NamedFile {
  readonly name: string
  readonly zxid: Zxid
}

/** The name of a log that starts at a zxid, or of a snapshot at one. */
export function fileName(kind: FileKind, zxid: Zxid): string {
  return `${kind}.${zxid.toString(16)}`
}

/** The zxid in a file's name; undefined when it isn't the name of such a file. */
export function zxidOf(kind: FileKind, name: string): Zxid | undefined {
  const match = /^(log|snapshot)\.([0-9a-f]{1,16})(\.gz|\.snappy)?$/i.exec(name)
  if (match === null || match[1] !== kind || (kind === 'log' && match[3] !== undefined)) return undefined
  return BigInt(`0x${match[2]!}`)
}

/** Snapshots with an unknown file extension. */
export function unknownSnapshots(names: readonly string[]): string[] {
  return names.filter((name) => /^snapshot\.[\da-f]+\./i.test(name) && zxidOf('snapshot', name) === undefined)
}

/** A folder's files of a kind with their zxids, oldest first. */
export function sorted(kind: FileKind, names: readonly string[]): NamedFile[] {
  return names
    .flatMap((name) => {
      const zxid = zxidOf(kind, name)
      return zxid === undefined ? [] : [{ name, zxid }]
    })
    .sort((a, b) => (a.zxid < b.zxid ? -1 : a.zxid > b.zxid ? 1 : 0))
}

/** The logs that may hold transactions after a snapshot: from the last that starts at or before it. */
export function logsAfter(logs: readonly NamedFile[], snapshot: Zxid): readonly NamedFile[] {
  let first = 0
  logs.forEach(({ zxid }, index) => {
    if (zxid <= snapshot + 1n) first = index
  })
  return logs.slice(first)
}

/** The folder that keeps transactions which a leader lacks, from one zxid to another. */
export function droppedFolder(first: Zxid, last: Zxid): string {
  return `dropped.${first.toString(16)}-${last.toString(16)}`
}

/** The zxid at which the folder of dropped transactions in a path begins; undefined without such a folder. */
export function firstDropped(path: string): Zxid | undefined {
  const match = /dropped\.([0-9a-f]{1,16})-/.exec(path)
  return match === null ? undefined : BigInt(`0x${match[1]!}`)
}

/** The folder that keeps the files which a restored snapshot has replaced. */
export function replacedFolder(by: Zxid): string {
  return `replaced.${by.toString(16)}`
}

/** The zxid up to which such folders keep something; undefined when it isn't the name of one. */
export function lastDropped(name: string): Zxid | undefined {
  const match = /^(?:dropped\.[0-9a-f]{1,16}-|replaced\.)([0-9a-f]{1,16})$/.exec(name)
  return match === null ? undefined : BigInt(`0x${match[1]!}`)
}
