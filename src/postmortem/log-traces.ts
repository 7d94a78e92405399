/**
 * Finds anomalies in transaction logs for the post-mortem: gaps, repeated zxids, and two different transactions with the same
 * zxid.
 *
 * A run is a stretch of consecutive zxids in one log file. Its `marks` have a hash of each transaction.
 */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { epochOf, makeZxid } from '../core/tree/zxid.js'
import type { Run, ServerScan } from './files/scan-server.js'
import type { History } from './history.js'
import { contains, later, overlap, type Range } from './ranges.js'
import { groupBy } from './group-by.js'
import { inOrder } from './server-names.js'

/** Transactions of the history that a log passes over. */
export interface Hole extends Range {
  readonly server: ServerScan
  /** `snapshot`: the server got them by SNAP, which is regular. */
  readonly cause: 'snapshot' | 'damage' | 'unknown'
  /** Whether whole files can be missing there. */
  readonly isBetweenFiles: boolean
  /** The server's last zxid before it, which may be of an earlier epoch. */
  readonly after: Zxid
}

/** Transactions that a server logged again, after later ones. */
export interface Repetition extends Range {
  readonly server: ServerScan
  readonly file: string
  /** The newest zxid that it had logged before. */
  readonly after: Zxid
}

/** Example: with runs 1–5 and 12–20 and a snapshot at 8, the hole 6–8 has the cause `snapshot`, and 9–11 is `unknown`. */
export function holesOf(server: ServerScan, history: History): Hole[] {
  const snapshots = server.snapshotFiles.map(({ zxid }) => zxid)
  const holes: Hole[] = []
  let isBetweenFiles = true
  const add = (after: Zxid, upTo: Zxid, cause: Hole['cause']): void => {
    const known = history.knownBetween(history.upTo(after), upTo)
    // BROADCAST-43: an epoch has no gaps, also where the history lacks it or doesn't know its end.
    const own = { first: later(after + 1n, makeZxid(epochOf(upTo), 1)), last: upTo }
    const isOwn = known.length === 0 && cause !== 'snapshot' && own.first <= own.last
    for (const range of isOwn ? [own] : known) holes.push({ ...range, server, cause, isBetweenFiles, after })
  }
  let logged: Zxid | undefined
  for (const [at, run] of server.runs.entries()) {
    isBetweenFiles = server.runs[at - 1]?.file !== run.file
    const snapshot = snapshots.findLast((zxid) => zxid < run.first)
    if (run.first > (logged ?? -1n) + 1n) {
      // A gap before the oldest snapshot counts as covered: a purge may have removed the snapshot that came by SNAP.
      const covered = snapshot ?? run.first - 1n
      if (logged !== undefined && covered > logged) add(logged, covered, 'snapshot')
      add(later(logged ?? 0n, covered), run.first - 1n, run.isAfterDamage ? 'damage' : 'unknown')
    }
    logged = later(logged ?? 0n, run.last)
  }
  return holes
}

/** A server's runs after the first possible gap, where a run continues neither a snapshot nor the previous run. */
export function unfoundedRuns({ runs, snapshotFiles }: ServerScan): Run[] {
  let reached = snapshotFiles[0]?.zxid ?? -1n
  for (const [at, { first, last, isAfterDamage }] of runs.entries()) {
    reached = later(reached, snapshotFiles.findLast(({ zxid }) => zxid < first)?.zxid ?? -1n)
    // Within an intact file, a jump of the zxid is taken as a new epoch. Between files, a file may be missing.
    const isCut = isAfterDamage || runs[at - 1]?.file !== runs[at]!.file
    if (reached < 0n || (first > reached + 1n && isCut)) return runs.slice(at)
    reached = later(reached, last)
  }
  return []
}

export function repetitionsOf(server: ServerScan): Repetition[] {
  const found: Repetition[] = []
  let logged = -1n
  for (const { first, last, file } of server.runs) {
    if (first <= logged)
      found.push({ server, file, first, last: last < logged ? last : logged, after: logged })
    logged = later(logged, last)
  }
  return found
}

/** The first zxid under which servers have different transactions, and the runs of each side. */
export interface Conflict {
  readonly zxid: Zxid
  readonly sides: readonly (readonly Run[])[]
}

export const sidesOf = ({ sides }: Conflict): string[][] =>
  sides.map((runs) => inOrder(runs.map(({ server }) => server.name)))

export function firstConflict(runs: readonly Run[]): Conflict | undefined {
  const ordered = runs.toSorted((a, b) => (a.first < b.first ? -1 : 1))
  let zxid: Zxid | undefined
  for (const [at, one] of ordered.entries())
    for (let next = at + 1; next < ordered.length && ordered[next]!.first <= one.last; next++) {
      const found = firstDifference(one, ordered[next]!)
      if (found !== undefined && (zxid === undefined || found < zxid)) zxid = found
    }
  if (zxid === undefined) return undefined
  const having = runs.filter((run) => contains(run, zxid))
  return { zxid, sides: groupBy(having, ({ marks, first }) => marks[Number(zxid - first)]) }
}

/** Whether other runs have the last transaction of one, and so all before it (PROOF-36). */
export const endsWithin = (run: Run, others: readonly Run[]): boolean =>
  others.some((other) => contains(other, run.last) && firstDifference(run, other) === undefined)

function firstDifference(one: Run, other: Run): Zxid | undefined {
  const both = overlap(one, other)
  if (both === undefined) return undefined
  const marksOf = ({ marks, first }: Run) =>
    marks.subarray(Number(both.first - first), Number(both.last - first) + 1)
  const [these, those] = [marksOf(one), marksOf(other)]
  for (let at = 0; at < these.length; at++) if (these[at] !== those[at]) return both.first + BigInt(at)
  return undefined
}
