/**
 * `zoospec backup DIR --before`: builds an earlier tree from an older snapshot and the logs. It only reads.
 *
 * `cut` is the first zxid that the tree must not contain. A run is a stretch of consecutive zxids in one log file.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { utcTime } from '../../base/text/utc-time.js'
import { InputError } from '../../check/model/input-error.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import type { Transaction } from '../../core/tree/txn.js'
import { counterOf, epochOf, formatHex } from '../../core/tree/zxid.js'
import { segmentsOf, transactionsOf } from '../../postmortem/files/read-transactions.js'
import { type ServerScan, scanServer } from '../../postmortem/files/scan-server.js'
import type { ReadOptions } from '../../postmortem/files/server-files.js'
import { History } from '../../postmortem/history.js'
import { contains, later, merged } from '../../postmortem/ranges.js'
import { replay, type ReplayResult } from '../../postmortem/replay.js'
import { partsOf } from '../../postmortem/znode-stories.js'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { nodeCompression } from '../../server/io/disk/node-compression.js'
import type { StoppedData } from '../../server/io/disk/stopped-data.js'
import { foldersToBackUp } from '../../server/storage/stopped-folders.js'
import { readId } from '../arguments/stored-values.js'
import { unexpected } from '../usage.js'

/** A zxid, or milliseconds since 1970. */
export type Cutoff = Zxid | number

const reading: ReadOptions = { compression: nodeCompression, progress() {} }

export function readBefore(text: string, name: string): Cutoff {
  if (/^(0x[\da-f]+|\d+)$/i.test(text)) return readId(text, name)
  const [, day, clock, zone = 'Z'] =
    /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?)(Z|[+-]\d\d:\d\d)?$/.exec(text) ?? []
  const time = day === undefined ? NaN : Date.parse(`${day}T${clock}${zone}`)
  // The parser would take February 30 for a day in March.
  if (!Number.isNaN(time) && utcTime(Date.parse(day!)).startsWith(day!)) return time
  return unexpected(name, text, 'a zxid such as 0x500000012, or a time such as "2026-12-22 14:44:20" (UTC)')
}

/** Throws an {@link InputError} or a StorageError if the files don't have that tree. */
export function buildTreeBefore(data: StoppedData, isAll: boolean, cutoff: Cutoff): ReplayResult {
  const disk = new FileDisk()
  const server = scanServer({ name: data.dataDir, disk, ...foldersToBackUp(disk, data, isAll) }, reading)
  const refusal = (why: string) =>
    new InputError(
      `${data.dataDir}: no tree before ${typeof cutoff === 'number' ? `${utcTime(cutoff)} UTC` : formatHex(cutoff)}: ${why}`,
    )
  const elsewhere = 'Try the directory of another server, or an older copy'
  const [oldest, newest] = [server.runs[0], server.runs.at(-1)]
  if (oldest === undefined || newest === undefined) throw refusal(`it has no transaction logs. ${elsewhere}`)
  const cut = typeof cutoff === 'number' ? firstSince(cutoff, server) : cutoff
  if (cut === undefined || !server.runs.some((run) => contains(run, cut)))
    throw refusal(
      `its logs don't cover that point. They run from ${formatHex(oldest.first)} (${utcTime(oldest.firstTime)}) to ${formatHex(newest.last)} (${utcTime(newest.lastTime)})`,
    )
  // Later records may repeat earlier transactions (ZOOKEEPER-4712).
  const runs = server.runs.slice(0, server.runs.findIndex((run) => contains(run, cut)) + 1)
  const plan = { history: new History([server]), target: cut - 1n, runs, reading }
  // Try the snapshots from the newest to the oldest. If all fail, report why the newest did.
  let why: string | undefined
  for (const file of server.snapshotFiles.filter(({ zxid }) => zxid < cut).toReversed()) {
    const state = reaches(server, file.zxid, cut)
      ? replay({ ...server, runs, snapshotFiles: [file], last: cut - 1n }, plan, true)
      : undefined
    if (state === undefined) why ??= `the logs from ${file.name} on are incomplete`
    else if (typeof state === 'string') why ??= `${file.name} is damaged`
    else if (hasLaterWrites(state.tree, cut, server))
      why ??= `${file.name} has later writes, because its server was busy`
    else if (state.agreesWithLeader === false)
      why ??= `${file.name} and the logs give another digest than the leader had`
    else return state
  }
  throw refusal(
    `${why === undefined ? 'all of its snapshots are later' : `${why}, and no older snapshot helps`}. ${elsewhere}`,
  )
}

function* transactionsFrom(first: Zxid, { runs }: ServerScan): Generator<Transaction> {
  for (const range of merged(runs))
    for (const segment of segmentsOf({ first: later(range.first, first), last: range.last }, runs))
      yield* transactionsOf(segment, reading)
}

/** The first transaction at a time or later; undefined if there is none, or if the logs may lack it. */
function firstSince(time: number, server: ServerScan): Zxid | undefined {
  const at = server.runs.findIndex(({ lastTime }) => lastTime >= time)
  const [previous, run] = [server.runs[at - 1], server.runs[at]]
  if (run === undefined) return undefined
  if (run.firstTime >= time)
    return previous !== undefined && reaches(server, previous.last, run.first) ? run.first : undefined
  for (const { header } of transactionsFrom(run.first, server)) if (header.time >= time) return header.zxid
  return undefined
}

/** Whether the logs have each transaction between two zxids, once. */
function reaches({ runs, snapshotFiles }: ServerScan, after: Zxid, cut: Zxid): boolean {
  let reached = after
  for (const [at, run] of runs.slice(runs.findIndex(({ last }) => last > after)).entries()) {
    // The zxid may jump to the start of a new epoch, unless a snapshot lies in between: that may be a SNAP in place of
    // transactions.
    const beginsEpoch =
      counterOf(run.first) === 1n &&
      epochOf(run.first) > epochOf(reached) &&
      !run.isAfterDamage &&
      !snapshotFiles.some(({ zxid }) => zxid > reached && zxid < run.first)
    if (!beginsEpoch && (at === 0 ? run.first > reached + 1n : run.first !== reached + 1n)) return false
    if (run.last >= cut) return true
    reached = run.last
  }
  return false
}

/**
 * Whether the tree has a write from `cut` on. Apache's snapshots are fuzzy: they may contain writes after the zxid in their name.
 * A deletion or a new ACL may leave no zxid in the tree, so those are looked up in the log.
 */
function hasLaterWrites(tree: DataTree, cut: Zxid, server: ServerScan): boolean {
  for (const [path, { czxid, mzxid, pzxid }] of tree.entries())
    if (!path.startsWith('/zookeeper/') && later(czxid, later(mzxid, pzxid)) >= cut) return true
  const created = new Set<string>()
  for (const { txn } of transactionsFrom(cut, server))
    for (const part of partsOf(txn)) {
      if (!('path' in part) || created.has(part.path)) continue
      const node = tree.get(part.path)
      if (part.op.startsWith('create')) created.add(part.path)
      if (part.op.startsWith('delete') && node === undefined) return true
      if (part.op === 'setACL' && node !== undefined && node.aversion >= part.version) return true
    }
  return false
}
