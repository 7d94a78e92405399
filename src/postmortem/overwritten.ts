/**
 * Untangles forked histories that use the same zxids (PROOF-34), for `evidence.ts`. A server that SNAP has overwritten still has its fork in
 * older files, which are then excluded from the analysis. A `Run` is a stretch of consecutive zxids in one log file.
 *
 * Example: servers 1 and 2 both wrote 0x200000005, with different content. Server 2 later got a SNAP from server 1. Its old log
 * still has the other write, which is reported as overwritten, and not as a present split brain.
 */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { counterOf, epochOf, makeZxid } from '../core/tree/zxid.js'
import { allRuns, droppedEnds, keptEnds, type Run, type ServerScan } from './files/scan-server.js'
import { type Conflict, firstConflict } from './log-traces.js'
import { byZxid, contains, later } from './ranges.js'

/** A history that only older files have. */
export interface OverwrittenHistory {
  readonly conflict: Conflict
  /** Its servers with the files that they had then, the newest first. */
  readonly former: readonly ServerScan[]
}

/** Runs of one server that follow each other without a SNAP in between. */
interface Chain {
  readonly server: ServerScan
  readonly runs: readonly Run[]
  readonly last: Zxid
  /** Whether the server still has this history. */
  readonly isCurrent: boolean
}

/** Removes overwritten forks from the servers' lists of files, in place. `conflict` is the first that remains unresolved. */
export function setAsideOverwritten(servers: readonly ServerScan[]) {
  const overwritten: OverwrittenHistory[] = []
  for (;;) {
    const conflict = firstConflict(servers.flatMap(allRuns))
    const [, ...others] = conflict?.sides.map((runs) => runs.map(chainOf)).sort(likeliestFirst) ?? []
    const ended = others
      .map((side) => side.filter(({ isCurrent }) => !isCurrent))
      .filter((side) => side.length > 0)
    if (ended.length === 0) return { overwritten, conflict }
    for (const side of ended) {
      const former = side.map((chain) => setAside(chain, conflict!.zxid))
      overwritten.push({ conflict: conflict!, former: former.sort((a, b) => byZxid(b.last, a.last)) })
    }
  }
}

/** The side that prevailed comes first: one that a server still has, or else the one that got furthest. */
function likeliestFirst(one: readonly Chain[], other: readonly Chain[]): number {
  const isCurrent = (side: readonly Chain[]) => Number(side.some((chain) => chain.isCurrent))
  const reach = (side: readonly Chain[]) => side.map(({ last }) => last).reduce(later)
  return isCurrent(other) - isCurrent(one) || byZxid(reach(other), reach(one))
}

function chainOf(run: Run): Chain {
  const { server } = run
  const isDropped = !server.runs.includes(run)
  const all = isDropped ? server.dropped : server.runs
  // A snapshot in a gap of the logs came by SNAP. One named for the start of the next epoch is exempt: it adds no transaction.
  const hasSnapBetween = (after: Zxid, before: Zxid) =>
    server.snapshotFiles.some(
      ({ zxid }) => zxid > after && zxid < before && zxid !== makeZxid(epochOf(after) + 1),
    )
  const continues = ({ last }: Run, { first }: Run) =>
    first <= last + 1n || (counterOf(first) === 1n && !hasSnapBetween(last, first))
  let end = all.indexOf(run) + 1
  while (end < all.length && continues(all[end - 1]!, all[end]!)) end++
  const { last } = all[end - 1]!
  const isCurrent = !isDropped && end === all.length && !hasSnapBetween(last, server.last + 1n)
  return { server, runs: all.slice(0, end), last, isCurrent }
}

/** Removes the chain's files from `parted` on. Returns the server as it was at the chain's end. */
function setAside({ server, runs, last }: Chain, parted: Zxid): ServerScan {
  const earlier = server.runs.filter((run) => !runs.includes(run) && run.last < runs[0]!.first)
  const snapshotFiles = snapshotsUpTo(server, last, server.dropped.includes(runs[0]!))
  const isKept = (run: Run) => run.last < parted || !runs.includes(run)
  const isOutside = ({ zxid }: { zxid: Zxid }) => zxid < parted || zxid > last
  server.runs = server.runs.filter(isKept)
  server.dropped = server.dropped.filter(isKept)
  server.droppedSnapshots = server.droppedSnapshots.filter(isOutside)
  // The newest snapshot always stays: it belongs to the prevailing history, even if its zxid lies in the fork's range.
  const newest = server.snapshotFiles.at(-1)
  server.snapshotFiles = server.snapshotFiles.filter((file) => file === newest || isOutside(file))
  return { ...server, runs: [...earlier, ...runs], snapshotFiles, dropped: [], last }
}

/**
 * The snapshots of a history that ends at `last`. A server drops snapshots together with their transactions, so a current
 * snapshot within a dropped range belongs to a later history, and is left out.
 */
function snapshotsUpTo(server: ServerScan, last: Zxid, isDropped: boolean) {
  const { snapshotFiles, dropped, droppedSnapshots } = server
  let kept = last
  if (isDropped)
    for (const run of dropped.toSorted((a, b) => byZxid(b.first, a.first)))
      if (contains(run, kept)) kept = run.first - 1n
  return [
    ...snapshotFiles.filter(({ zxid }) => zxid <= kept),
    ...droppedSnapshots.filter(({ zxid }) => zxid <= last),
  ].sort((a, b) => byZxid(a.zxid, b.zxid))
}

/** A server with the files that it had when `last` was its newest transaction, also those that it has dropped since. */
export function formerState(server: ServerScan, last: Zxid): ServerScan {
  const runs = allRuns(server).filter(({ first }) => first <= last)
  return {
    ...server,
    runs: runs.sort((a, b) => byZxid(a.first, b.first)),
    snapshotFiles: snapshotsUpTo(server, last, !server.runs.some((run) => run.last === last)),
    last,
  }
}

/** A server's former states that its logs don't continue: before each SNAP, and at the end of each dropped range. */
export function statesBeforeSnaps(server: ServerScan): ServerScan[] {
  const { runs, dropped, snapshotFiles } = server
  const ends = keptEnds(server).sort(byZxid)
  const beforeSnaps = snapshotFiles
    .slice(1)
    .filter(({ zxid }) => !runs.some((run) => contains(run, zxid)))
    .flatMap(({ zxid }) => ends.findLast((end) => end < zxid && end > 0n) ?? [])
  const cuts = droppedEnds(server).filter(
    (end) => end > 0n && !dropped.some((run) => contains(run, end + 1n)),
  )
  return [...new Set([...beforeSnaps, ...cuts])].map((end) => formerState(server, end))
}
