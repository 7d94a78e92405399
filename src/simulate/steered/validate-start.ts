/** The crash-recovery oracle of `steered-ensemble.ts`: a server must be able to restart from its disk (BROADCAST-80, BROADCAST-81). */
import type { SessionId, Zxid } from '../../../spec/vocabulary/index.js'
import { silent } from '../../base/platform/logger.js'
import { StorageError } from '../../server/storage/errors.js'
import { foldersOf } from '../../server/storage/folders.js'
import { logHeaderSize, recordAt } from '../../server/storage/log/log-format.js'
import { formatHex } from '../../core/tree/zxid.js'
import { sorted } from '../../server/storage/names.js'
import { recover } from '../../server/storage/recovery.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { SimulatedDisk } from '../simulated-disk.js'
import { noCompression, nothingKept, type SimulatedMember } from '../ensemble/simulated-member.js'

/** A write of a scenario. */
export interface Write {
  readonly zxid: Zxid
  readonly session: SessionId
}

const folders = foldersOf('/data', null)

/** Checks a server's disk each time that it has changed. */
export class StartOracle {
  private readonly seen = new Map<bigint, string>()

  /** @param committed in their order */
  check(member: SimulatedMember, committed: readonly Write[]): void {
    const files = [...member.disk.durableFiles(folders.logs)]
    const state = files.map(([name, file]) => `${name} ${file.durableBytes().length} ${file.cuts}`)
    const now = [committed.length, ...state].join()
    if (this.seen.get(member.sid) === now || !files.some(([name]) => name.startsWith('snapshot.'))) return
    this.seen.set(member.sid, now)
    validateStart(member, committed)
  }
}

function validateStart({ sid, disk }: SimulatedMember, committed: readonly Write[]): void {
  const fail = (rule: string, what: string): never => {
    throw new Violation(rule, `if server ${sid} started now, ${what}`)
  }
  const records = loggedOn(disk)
  const again = records.find((zxid, at) => at > 0 && zxid <= records[at - 1]!)
  if (again !== undefined) fail('BROADCAST-81', `it would find ${formatHex(again)} twice or out of order`)
  // A copy without the unsynced writes.
  const left = disk.afterCrash(nothingKept, 'ordered')
  try {
    const { tree, sessions } = recover({
      disk: left,
      compression: noCompression,
      folders,
      tree: { extendedTypes: false },
      trustEmpty: false,
      logger: silent,
    })
    const lacking = committed.find(
      ({ zxid, session }) => zxid <= tree.lastProcessedZxid && !sessions.has(session),
    )
    if (lacking !== undefined)
      fail(
        'BROADCAST-81',
        `it would have ${formatHex(tree.lastProcessedZxid)}, but lack the committed ${formatHex(lacking.zxid)}`,
      )
  } catch (error) {
    if (!(error instanceof StorageError)) throw error
    fail('BROADCAST-80', `it could not: ${error.message}`)
  }
}

/** The zxids in the logs after a crash, in the order of the files. */
function loggedOn(disk: SimulatedDisk): readonly Zxid[] {
  const files = new Map(disk.durableFiles(folders.logs))
  return sorted('log', [...files.keys()]).flatMap(({ name }) => {
    const bytes = files.get(name)!.durableBytes()
    const zxids: Zxid[] = []
    for (let at = recordAt(bytes, logHeaderSize); at.kind === 'record'; at = recordAt(bytes, at.end))
      zxids.push(at.transaction.header.zxid)
    return zxids
  })
}
