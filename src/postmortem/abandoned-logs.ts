/**
 * Finds possibly lost writes in logs that a server no longer replays, for `compare-servers.ts`: logs in a former dataLogDir, and
 * logs from before a SNAP. A `Run` is a stretch of consecutive zxids in one log file.
 */
import type { Zxid } from '../../spec/vocabulary/index.js'
import type { DataTree } from '../core/tree/data-tree.js'
import { isDigested } from '../core/tree/digest/znode-digest.js'
import { counterOf } from '../core/tree/zxid.js'
import { type Segment, whole } from './files/read-transactions.js'
import { writesIn } from './files/read-writes.js'
import type { Run, ServerScan } from './files/scan-server.js'
import { endsWithin } from './log-traces.js'
import { contains, type Range } from './ranges.js'
import type { ReplayPlan } from './replay.js'

/** The tail of a server's old logs, from the first write that the tree lacks. The known history can't tell whether it was committed. */
export interface AbandonedTail {
  readonly server: ServerScan
  /** Undefined if no persistent znode or data has changed. */
  readonly path: string | undefined
  readonly range: Range
}

export function findUnshown(
  tree: DataTree,
  server: ServerScan,
  { history, runs, reading }: ReplayPlan,
): AbandonedTail[] {
  const isUnknown = ({ last }: Range) => history.knownBetween(last - 1n, last).length === 0
  // A former dataLogDir may have another history under known zxids, unless a current log confirms it.
  const unused = server.dropped.filter(({ file }) =>
    server.unusedLogs?.some((folder) => file.startsWith(folder)),
  )
  const isConfirmed = unused.some((run) => endsWithin(run, runs))
  const segments = [
    ...unused.filter((run) => !isConfirmed || isUnknown(run)).map(whole),
    ...[...runsBeforeSnap(server).map(whole), ...droppedCommits(server)].filter(isUnknown),
  ].filter(({ last }) => !history.excludes(last))
  const lacking = new Map<string, Zxid>()
  for (const { op, path, zxid, isEphemeral } of writesIn(segments, reading)) {
    if (op === 'setACL' || isEphemeral === true || !isDigested(path)) continue
    const changed = op === 'setData' ? tree.get(path)?.mzxid : tree.get(path)?.czxid
    // If the tree shows this very write, it descends from this log, and the earlier writes were superseded.
    if (changed === zxid) lacking.clear()
    else if (op === 'delete' && changed === undefined) lacking.delete(path)
    else if ((changed ?? 0n) < zxid) lacking.set(path, lacking.get(path) ?? zxid)
  }
  const [[path, first = history.head + 1n] = []] = lacking
  const last = segments.findLast((segment) => segment.last >= first)?.last
  return last === undefined ? [] : [{ server, path, range: { first, last } }]
}

/** The runs before the last SNAP, which Apache keeps. A SNAP shows as a snapshot whose zxid lies in a gap of the logs. */
function runsBeforeSnap({ runs, snapshotFiles }: ServerScan): Run[] {
  const beforeSnap = runs.findLastIndex(({ last }, at) => {
    const next = runs[at + 1]?.first
    return snapshotFiles.some(
      ({ zxid }) => zxid > last && (next === undefined || zxid < next) && counterOf(zxid) !== 0n,
    )
  })
  return runs.slice(0, beforeSnap + 1)
}

/** At a SNAP, zoospec's server sets its last epoch's files aside (`dropped`). Their writes up to a snapshot were committed. */
function droppedCommits({ dropped, droppedSnapshots }: ServerScan): Segment[] {
  return dropped.flatMap((run) => {
    const snapshot = droppedSnapshots.findLast(({ zxid }) => contains(run, zxid))
    return snapshot === undefined ? [] : [{ run, first: run.first, last: snapshot.zxid }]
  })
}
