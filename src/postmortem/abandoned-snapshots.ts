/**
 * Finds possibly lost writes that only a replaced snapshot has, for `compare-servers.ts`.
 *
 * A server with another history can join by DIFF, if its last zxid happens to fit. From then on its logs equal the others', so only
 * the digest of its snapshot shows that it had another tree. That snapshot is all that remains once a SNAP has repaired the server.
 */
import type { DataTree } from '../core/tree/data-tree.js'
import { digestOf } from '../core/tree/digest/sum.js'
import { isDigested } from '../core/tree/digest/znode-digest.js'
import type { NamedFile } from '../server/storage/names.js'
import type { AbandonedTail } from './abandoned-logs.js'
import { transactionAt } from './files/read-transactions.js'
import { visitSnapshot } from './files/read-writes.js'
import { allRuns, type ServerScan } from './files/scan-server.js'
import { statesBeforeSnaps } from './overwritten.js'
import type { ReplayPlan } from './replay.js'

export function findUnshownInSnapshots(
  tree: DataTree,
  server: ServerScan,
  plan: ReplayPlan,
): AbandonedTail[] {
  const replaced = new Set(statesBeforeSnaps(server).flatMap(({ snapshotFiles }) => snapshotFiles.slice(-1)))
  return [...replaced]
    .filter((file) => file !== server.snapshotFiles.at(-1))
    .flatMap((file) => oldestUnshown(tree, server, file, plan) ?? [])
}

function oldestUnshown(
  tree: DataTree,
  server: ServerScan,
  file: NamedFile,
  { runs, reading }: ReplayPlan,
): AbandonedTail | undefined {
  let oldest: AbandonedTail | undefined
  const own = visitSnapshot({ ...file, server }, reading, (path, { ctime, mzxid, ephemeralOwner }) => {
    const node = tree.get(path)
    if (!isDigested(path) || ephemeralOwner !== 0n || (node?.ctime === ctime && node.mzxid >= mzxid)) return
    if (mzxid <= (oldest?.range.first ?? file.zxid))
      oldest = { server, path, range: { first: mzxid, last: file.zxid } }
  })?.digest
  if (own === undefined) return undefined
  const leaders = transactionAt(own.zxid, [...allRuns(server), ...runs], reading)?.digest
  return leaders?.version === own.version && digestOf(leaders) !== own.digest ? oldest : undefined
}
