/**
 * Simulates a server's recovery up to a zxid, for the post-mortem: loads its snapshot, replays its logs as Apache does, and applies what a
 * leader would send. So servers that only lag, or have uncommitted proposals, get equal trees.
 *
 * A run is a stretch of consecutive zxids in one log file. The history "excludes" a transaction that a later epoch has discarded.
 */
import type { SessionId, Zxid } from '../../spec/vocabulary/index.js'
import { inFolder } from '../server/storage/disk.js'
import type { NamedFile } from '../server/storage/names.js'
import { readSnapshot, snapshotChunks } from '../server/storage/snapshot/read-snapshot.js'
import { DataTree, type TreeOptions } from '../core/tree/data-tree.js'
import { crc32Of } from '../core/tree/digest/crc32.js'
import { digestVersion } from '../core/tree/digest/znode-digest.js'
import { counterOf, epochOf, formatHex } from '../core/tree/zxid.js'
import { type Segment, segmentsOf, transactionsOf } from './files/read-transactions.js'
import { noteBadSnapshot, type Run, type ServerScan } from './files/scan-server.js'
import type { ReadOptions } from './files/server-files.js'
import type { History } from './history.js'
import { earlier, later, totalSize } from './ranges.js'

export interface ReplayResult {
  readonly tree: DataTree
  readonly sessions: Map<SessionId, number>
  /** The zxid of the snapshot that it began with. */
  readonly snapshot: Zxid
  /** Whether this tree matched the last digest in the logs, which is that of the leader's tree. */
  agreesWithLeader?: boolean
  /** The epochs whose first transaction has the digest of another tree. */
  readonly refuted: Set<number>
  /** The first transaction beyond the snapshot whose digest is that of another tree. */
  wrongDigest?: Zxid
  /** The version of digests that could not be compared. */
  unknownDigests?: number
  /** The newest zxid in that snapshot. It can exceed `snapshot`, because Apache's snapshots are fuzzy. */
  readonly reaches: Zxid
  /** Set if the tree ends before the target: the reason, for the report. */
  behind?: string
}

export interface ReplayPlan {
  readonly history: History
  readonly target: Zxid
  /** The runs of all servers that agree with the history. */
  readonly runs: readonly Run[]
  readonly reading: ReadOptions
}

/**
 * @param alone use only the server's own files, as its start would
 * @returns a string with the reason if the files yield no tree
 */
export function replay(server: ServerScan, plan: ReplayPlan, alone = false): ReplayResult | string {
  const { history, target, runs, reading } = plan
  const begun = load(server, plan, alone)
  if (typeof begun === 'string') return begun
  const { state, isNewest } = begun
  // A proposal stays in the log until its server joins the epoch that excludes it (BROADCAST-41).
  const end = alone
    ? server.last
    : earlier(target, hasPassed(server, server.last, history) ? server.last : history.upTo(server.last))
  if (isNewest) for (const segment of ownSegments(server, state.snapshot, end)) apply(state, segment, reading)
  if (alone) return state
  const reached = history.upTo(state.tree.lastProcessedZxid)
  const missing = history.between(reached, target)
  const segments = missing?.flatMap((range) => segmentsOf(range, runs))
  if (missing === undefined || totalSize(segments!) < totalSize(missing))
    return {
      ...state,
      behind: `it ends at ${formatHex(reached)}, and no log has all transactions from there to ${formatHex(target)}`,
    }
  for (const segment of segments!) apply(state, segment, reading)
  return state
}

/** Whether a server has joined the epoch that excludes a transaction. */
function hasPassed(server: ServerScan, zxid: Zxid, history: History): boolean {
  return server.currentEpoch >= (history.excludedBy(zxid) ?? Infinity)
}

/** From the first record after the snapshot on, Apache applies every record, also earlier ones that were logged again. */
function ownSegments({ runs }: ServerScan, snapshot: Zxid, end: Zxid): Segment[] {
  const start = runs.findIndex(({ last }) => last > snapshot)
  // No server reads on after damaged records.
  const damaged = runs.findIndex((run, at) => at >= start && run.isAfterDamage && run.first > snapshot + 1n)
  return (start === -1 ? [] : runs.slice(start, damaged === -1 ? undefined : damaged))
    .map((run, at) => ({
      run,
      first: at === 0 ? later(run.first, snapshot + 1n) : run.first,
      last: earlier(run.last, end),
    }))
    .filter(({ first, last }) => first <= last)
}

function apply(state: ReplayResult, segment: Segment, options: ReadOptions): void {
  const { tree, sessions } = state
  const digest = tree.digest!
  for (const transaction of transactionsOf(segment, options)) {
    const { header, txn } = transaction
    tree.apply(transaction, ignore)
    if (txn.op === 'createSession') sessions.set(header.clientId, txn.timeOut)
    if (txn.op === 'closeSession') sessions.delete(header.clientId)
    const expected = transaction.digest
    if (expected === undefined) continue
    if (expected.version !== digestVersion) {
      state.unknownDigests = expected.version
      continue
    }
    state.agreesWithLeader = expected.low === digest.sum.low && expected.high === digest.sum.high
    if (state.agreesWithLeader) continue
    if (counterOf(header.zxid) === 1n) state.refuted.add(epochOf(header.zxid))
    if (header.zxid > state.reaches) state.wrongDigest ??= header.zxid
  }
}

const ignore = (): void => {}

/** Loads the newest intact snapshot that isn't beyond the target. `isNewest` is false if a later one had to be passed over. */
function load(
  server: ServerScan,
  plan: ReplayPlan,
  alone: boolean,
): { state: ReplayResult; isNewest: boolean } | string {
  const { history, target, reading } = plan
  const digests = { crc32: crc32Of(reading.compression), mismatches: 0, mismatch: ignore }
  const options: TreeOptions = { extendedTypes: true, digests }
  const fits = (zxid: Zxid) =>
    alone || hasPassed(server, zxid, history) || (!history.excludes(zxid) && zxid <= target)
  let isNewest = true
  for (const file of server.snapshotFiles.toReversed()) {
    const found = fits(file.zxid) ? read(server, file, options, reading) : 'too late'
    if (found === undefined) continue
    if (found !== 'too late' && fits(found.reaches)) return { state: found, isNewest }
    isNewest = false
  }
  if (!isNewest) return `its snapshots have transactions that the others' logs lack`
  // Releases before 3.5 wrote no initial snapshot. Logs from the very first transaction on can be replayed on an empty tree.
  const isWhole =
    server.runs[0] !== undefined &&
    (alone || history.segments[0]!.first === server.runs[0].first) &&
    counterOf(server.runs[0].first) === 1n &&
    epochOf(server.runs[0].first) <= 1
  if (!isWhole)
    return server.snapshotFiles.length + server.runs.length === 0
      ? 'its directory has no data'
      : 'it has no intact snapshot'
  const tree = new DataTree(options)
  tree.lastProcessedZxid = server.runs[0]!.first - 1n
  return { state: { tree, sessions: new Map(), snapshot: 0n, reaches: 0n, refuted: new Set() }, isNewest }
}

function read(
  server: ServerScan,
  { name, zxid }: NamedFile,
  options: TreeOptions,
  readOptions: ReadOptions,
): ReplayResult | undefined {
  const path = inFolder(server.snapshots, name)
  function* segments(): Generator<Buffer> {
    for (const segment of snapshotChunks(server.disk, path, readOptions.compression)) {
      readOptions.progress(`server ${server.name}: ${name}`, segment.length)
      yield segment
    }
  }
  try {
    const { tree, sessions, trailer } = readSnapshot(segments(), options, zxid)
    const reaches = later(zxid, trailer.digest?.zxid ?? newestIn(tree))
    return { tree, sessions: new Map(sessions), snapshot: zxid, reaches, refuted: new Set() }
  } catch (error) {
    noteBadSnapshot(server, name, error)
    return undefined
  }
}

function newestIn(tree: DataTree): Zxid {
  let newest = 0n
  for (const [path, { mzxid, pzxid }] of tree.entries())
    if (!path.startsWith('/zookeeper/')) newest = later(newest, later(mzxid, pzxid))
  return newest
}
