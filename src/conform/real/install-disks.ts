/** Writes a counterexample's initial disks in Apache's file format for `run-scenario.ts`, on top of the history that all real servers share. */
import type { Disk as Left, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { counterOf, epochOf } from '../../../spec/broadcast/zxid.js'
import { OpCode, openAcl } from '../../../spec/vocabulary/index.js'
import { silent } from '../../base/platform/logger.js'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { nodeCompression } from '../../server/io/disk/node-compression.js'
import type { ProxiedEnsemble } from '../io/proxied-ensemble.js'
import { inFolder } from '../../server/storage/disk.js'
import { StorageError } from '../../server/storage/errors.js'
import { foldersOf } from '../../server/storage/folders.js'
import { leaveFiles } from '../../server/storage/left-files.js'
import { zxidOf } from '../../server/storage/names.js'
import { type RecoveryResult, recover } from '../../server/storage/recovery.js'
import { historyFileNames } from '../../server/storage/stored-history.js'
import type { Transaction } from '../../core/tree/txn.js'
import { makeZxid } from '../../core/tree/zxid.js'
import { UnusableTarget } from '../io/unusable-target.js'
import type { Write } from './shared-zxids.js'
import { dataOf, pathOf, type ScenarioWriters } from './writers.js'

const disk = new FileDisk()
const time = 1_600_000_000_000

/**
 * @param disks of servers 1, 2, ...
 * @param epochsAhead how much later the servers' epochs are than the scenario's
 */
export function installDisks(
  ensemble: ProxiedEnsemble,
  writers: ScenarioWriters,
  disks: readonly Left[],
  epochsAhead: number,
): void {
  const transactionOf = ({ zxid, request }: Txn): Transaction => ({
    header: {
      clientId: writers.sessionOf(request),
      cxid: 1,
      zxid: realZxid(zxid, epochsAhead),
      time,
      type: OpCode.create,
    },
    txn: {
      op: 'create',
      path: pathOf(request),
      data: dataOf(request),
      acl: openAcl,
      ephemeral: false,
      // -1 makes the server increment the parent's cversion.
      parentCVersion: -1,
    },
  })
  disks.forEach(({ acceptedEpoch, currentEpoch, snapshot, log }, at) => {
    const { dataFolder } = ensemble.server(at + 1)
    const { snapshots: folder } = foldersOf(dataFolder, null)
    const saved = snapshot.txns.map(transactionOf)
    const found = recoveredFrom(at + 1, dataFolder)
    if (saved.length > 0) {
      for (const transaction of saved) found.tree.apply(transaction, () => {})
      found.tree.lastProcessedZxid = realZxid(snapshot.zxid, epochsAhead)
      // The scenario's log begins after its snapshot.
      for (const name of disk.list(folder))
        if (zxidOf('log', name) !== undefined || zxidOf('snapshot', name) !== undefined)
          disk.remove(inFolder(folder, name))
    }
    for (const name of disk.list(folder))
      if (historyFileNames.includes(name)) disk.remove(inFolder(folder, name))
    leaveFiles(disk, folder, {
      acceptedEpoch: acceptedEpoch + epochsAhead,
      currentEpoch: currentEpoch + epochsAhead,
      snapshot: saved.length > 0 ? { tree: found.tree, sessions: [...found.sessions] } : undefined,
      log: log.map(transactionOf),
    })
  })
}

/** The zxids of the scenario's writes on the servers' disks. */
export function writesOf(txns: readonly Txn[], epochsAhead: number): readonly Write[] {
  return txns.map(({ zxid, request }) => ({ number: request, zxid: realZxid(zxid, epochsAhead) }))
}

/** A server's history, from its files. */
function recoveredFrom(name: number, dataFolder: string): RecoveryResult {
  const folders = foldersOf(dataFolder, null)
  const refuse = (why: string): never => {
    throw new UnusableTarget(
      `this scenario begins with disks that earlier epochs have left, which are written as Apache's files into ${folders.snapshots}; server ${name} ${why}`,
    )
  }
  if (!disk.list(dataFolder).includes('version-2')) return refuse('keeps its data elsewhere')
  try {
    const tree = { extendedTypes: false }
    const found = recover({
      disk,
      compression: nodeCompression,
      folders,
      tree,
      trustEmpty: true,
      logger: silent,
    })
    return found.isFresh ? refuse('has neither a snapshot nor a log there') : found
  } catch (error) {
    if (!(error instanceof StorageError)) throw error
    return refuse(`has others there: ${error.message}`)
  }
}

function realZxid(zxid: number, epochsAhead: number): bigint {
  return makeZxid(epochOf(zxid) + epochsAhead, counterOf(zxid))
}
