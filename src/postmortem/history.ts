/**
 * Reconstructs an ensemble's transaction history from all servers' files, for `evidence.ts`. An epoch has no gaps (BROADCAST-43), so it is
 * enough to find where each ends: at the transaction that servers logged right before the next epoch's first.
 *
 * Example, as epoch:counter: two servers logged 1:7 and then 2:1, and a third ends at 1:9. So epoch 1 ends at 1:7, and the
 * history "excludes" 1:8 and 1:9. A run is a stretch of consecutive zxids in one log file.
 */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { counterOf, epochOf, makeZxid } from '../core/tree/zxid.js'
import { keptEnds, type ServerScan } from './files/scan-server.js'
import { byZxid, later, overlap, type Range } from './ranges.js'

/** The transactions of one epoch. `last` is before `first` if it has none. */
interface Segment extends Range {
  readonly epoch: number
  /** Whether files show that it follows the segment before it. If not, epochs may be missing in between. */
  readonly isJoined: boolean
}

/** Evidence on which servers to believe where their logs differ. Without it, the majority decides. */
export interface Witnesses {
  readonly trusted?: readonly ServerScan[]
  /** Whether a server had another tree than the leader when an epoch began. */
  readonly isRefuted?: (server: ServerScan, epoch: number) => boolean
  /** Whether nothing came between two transactions that a server logged in a row. */
  readonly isUnbroken?: (server: ServerScan, last: Zxid, next: Zxid) => boolean
  /** Whether a server's later tree has a change within a range. */
  readonly hasChange?: (server: ServerScan, range: Range) => boolean
}

export class History {
  /** Oldest first. */
  readonly segments: readonly Segment[]
  /** The server that would win an election (ELECTION-13). */
  readonly newest: ServerScan
  /** The last zxid of the history. */
  readonly head: Zxid
  /** The latest epoch that was surely established. */
  private readonly epoch: number

  constructor(
    servers: readonly ServerScan[],
    { trusted = [], isRefuted, isUnbroken, hasChange }: Witnesses = {},
  ) {
    const epochAt = (server: ServerScan) => establishedEpoch(server, servers)
    this.newest = servers.toSorted((a, b) => epochAt(b) - epochAt(a) || byZxid(b.last, a.last))[0]!
    this.epoch = epochAt(this.newest)
    this.head = this.newest.last
    const segments: Segment[] = []
    for (let last: Zxid | undefined = this.head; last !== undefined;) {
      const epoch: number = epochOf(last)
      const isCredible = (server: ServerScan) => isRefuted?.(server, epoch) !== true
      // A snapshot marks the previous epoch's end only if no later write is known. Otherwise the logs after it are merely gone.
      const isUncut = (server: ServerScan) => {
        const found = before(server, makeZxid(epoch, 1))
        return (
          found?.kind === 'snapshot' &&
          hasChange?.(server, { first: found.zxid + 1n, last: makeZxid(epoch) }) !== true
        )
      }
      // The previous epoch's last zxid, by the most reliable evidence that exists.
      const shown =
        endBefore(epoch, trusted.filter(isCredible), 'log') ??
        endBefore(epoch, servers.filter(isCredible), 'log') ??
        endDespiteSnapshot(epoch, servers.filter(isCredible), isUnbroken) ??
        endBefore(epoch, servers.filter(isCredible).filter(isUncut), 'snapshot') ??
        endBefore(epoch, servers, 'log') ??
        endBefore(epoch, servers.filter(isUncut), 'snapshot')
      segments.unshift({ epoch, first: makeZxid(epoch, 1), last, isJoined: shown !== undefined })
      last = shown ?? latestBefore(epoch, servers)
    }
    this.segments = segments
  }

  /** Whether a later epoch has certainly discarded a transaction. */
  excludes(zxid: Zxid): boolean {
    return this.excludedBy(zxid) !== undefined
  }

  /** The epoch that has discarded a transaction. */
  excludedBy(zxid: Zxid): number | undefined {
    if (counterOf(zxid) === 0n) return undefined
    if (zxid > this.head) return this.epoch > epochOf(zxid) ? this.epoch : undefined
    const next = this.segments.find(({ last }) => last >= zxid)!
    return next.epoch > epochOf(zxid) && next.isJoined ? next.epoch : undefined
  }

  /** The newest zxid of the history that is not later than another. */
  upTo(zxid: Zxid): Zxid {
    if (!this.excludes(zxid)) return zxid
    return this.segments.findLast(({ last }) => last < zxid)?.last ?? 0n
  }

  /** The ranges after one zxid and up to another; undefined if they aren't known. */
  between(after: Zxid, upTo: Zxid): Range[] | undefined {
    const ranges: Range[] = []
    for (const segment of this.segments) {
      if (segment.last <= after || makeZxid(segment.epoch) > upTo) continue
      if (segment.epoch > epochOf(after) && !segment.isJoined) return undefined
      const part = overlap(segment, { first: after + 1n, last: upTo })
      if (part !== undefined) ranges.push(part)
    }
    return ranges
  }

  /** The same, as far as the ranges are known. An epoch's end is known if the next one is joined to it. */
  knownBetween(after: Zxid, upTo: Zxid): Range[] {
    const ended = this.segments.filter((_, at) => this.segments[at + 1]?.isJoined ?? true)
    return ended.flatMap((segment) => overlap(segment, { first: after + 1n, last: upTo }) ?? [])
  }
}

/**
 * A server's epoch without a transaction counts only if most servers have it. One alone doesn't show where the epoch before ended: it may
 * be an observer, or its log may have been copied earlier.
 */
function establishedEpoch({ currentEpoch, last }: ServerScan, servers: readonly ServerScan[]): number {
  const joined = servers.filter((other) => other.currentEpoch >= currentEpoch)
  return 2 * joined.length > servers.length ? currentEpoch : epochOf(last)
}

/** The zxid that most servers have right before an epoch's first transaction. The later one wins a tie. */
function endBefore(
  epoch: number,
  servers: readonly ServerScan[],
  kind: 'log' | 'snapshot',
): Zxid | undefined {
  const votes = new Map<Zxid, number>()
  for (const server of servers) {
    const found = before(server, makeZxid(epoch, 1))
    if (found?.kind === kind) votes.set(found.zxid, (votes.get(found.zxid) ?? 0) + 1)
  }
  return [...votes].sort(([a, forA], [b, forB]) => forB - forA || byZxid(b, a))[0]?.[0]
}

/**
 * Apache keeps a snapshot whose transactions TRUNC has cut, which then looks like a SNAP. This trusts the log if `isUnbroken`.
 */
function endDespiteSnapshot(
  epoch: number,
  servers: readonly ServerScan[],
  isUnbroken: Witnesses['isUnbroken'],
) {
  const next = makeZxid(epoch, 1)
  for (const server of servers) {
    const last = server.runs.find((_, at) => server.runs[at + 1]?.first === next)?.last
    if (last === undefined || last >= next || before(server, next)?.kind !== 'snapshot') continue
    if (isUnbroken?.(server, last, next) === true) return last
  }
  return undefined
}

/** The zxid that a server had right before it logged `first`, and the kind of file that shows it; undefined if unknown. */
function before(
  { runs, snapshotFiles }: ServerScan,
  first: Zxid,
): { zxid: Zxid; kind: 'log' | 'snapshot' } | undefined {
  const at = runs.findIndex((run) => run.first === first)
  const snapshot = snapshotFiles.findLast(({ zxid }) => zxid < first)?.zxid
  // Before the oldest snapshot, a purge may have removed one that came by SNAP in place of transactions.
  if (at === -1 || snapshot === undefined || runs[at]!.isAfterDamage) return undefined
  const logged = runs.slice(0, at).reduce((max, { last }) => (last < first ? later(max, last) : max), -1n)
  if (logged >= snapshot) return { zxid: logged, kind: 'log' }
  return epochOf(snapshot) < epochOf(first) ? { zxid: snapshot, kind: 'snapshot' } : undefined
}

function latestBefore(epoch: number, servers: readonly ServerScan[]): Zxid | undefined {
  const ends = servers.flatMap(keptEnds).sort(byZxid)
  return ends.findLast((zxid) => epochOf(zxid) < epoch)
}
