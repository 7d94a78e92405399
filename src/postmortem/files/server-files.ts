/** The input of a post-mortem for one server: its folders, id, configuration and text log. The analysis only reads them. */
import type { Compression } from '../../base/platform/compression.js'
import type { Disk } from '../../server/storage/disk.js'
import { type NamedFile, sorted, zxidOf } from '../../server/storage/names.js'
import { byZxid } from '../ranges.js'
import type { ServerLog } from '../server-logs/server-log.js'

export interface ServerFiles {
  /** Its id; without a file `myid`, the name of its folder. */
  readonly name: string
  /** The content of its file `myid`. */
  readonly sid?: string | undefined
  readonly myidFile?: string | undefined
  /** Whether `myid` lies beside its logs, and not beside its snapshots. */
  readonly isSwapped?: boolean | undefined
  readonly disk: Disk
  /** The folders `version-2` of `dataDir` and `dataLogDir`. */
  readonly snapshots: string
  readonly logs: string
  /** Other folders with transaction logs of this server, which its start doesn't read. */
  readonly unusedLogs?: readonly string[] | undefined
  /** The text of its `zoo.cfg`, or of its file of members. */
  readonly configuration?: string | undefined
  readonly log?: ServerLog | undefined
}

export const unpackedName = (name: string): string => name.replace(/\.gz$/, '')

/** Oldest first. Apache ignores an extension such as `.orig`, so a log that was renamed so still counts. */
export function logsAmong(names: readonly string[]): NamedFile[] {
  const found = sorted('log', names)
  for (const name of names) {
    const zxid = zxidOf('log', name.replace(/\.(?!gz$)\w+$/, ''))
    if (zxid !== undefined && !found.some((log) => log.zxid === zxid)) found.push({ name, zxid })
  }
  return found.sort((a, b) => byZxid(a.zxid, b.zxid))
}

export interface ReadOptions {
  readonly compression: Compression
  /** Called now and then with the work that is under way, and the bytes of it that were read since the last call. */
  readonly progress: (work: string, bytes: number) => void
}
