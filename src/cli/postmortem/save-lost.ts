/**
 * `zoospec postmortem --recover DIR`: exports the discarded transactions as a list, and each distinct tree as a backup.
 *
 * `sides` are the groups of servers in a split brain, and `parted` is the zxid at which they diverged. `source` has the tree to
 * keep. A run is a stretch of consecutive zxids in one log file. It is "unfounded" if a gap separates it from all snapshots.
 */
import { appendFileSync, existsSync, readdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { makeOwnedFolder, reserveFile } from '../../server/io/disk/file-owners.js'
import { numbered } from '../../base/text/format-numbers.js'
import { InputError } from '../../check/model/input-error.js'
import type { StoredZnode } from '../../core/tree/znode.js'
import { formatHex } from '../../core/tree/zxid.js'
import { distinctTrees, folderName } from '../../postmortem/distinct-trees.js'
import { type Segment, segmentsOf, transactionsOf, whole } from '../../postmortem/files/read-transactions.js'
import { visitLostZnodes } from '../../postmortem/files/read-writes.js'
import { allRuns, type Run, type ServerScan } from '../../postmortem/files/scan-server.js'
import { bestServer } from '../../postmortem/kept-tree.js'
import { endsWithin, unfoundedRuns } from '../../postmortem/log-traces.js'
import type { Postmortem } from '../../postmortem/postmortem.js'
import { byZxid, later, merged, overlap, totalSize } from '../../postmortem/ranges.js'
import { replay } from '../../postmortem/replay.js'
import { those } from '../../postmortem/server-names.js'
import { fileName } from '../../server/storage/names.js'
import { writeSnapshot } from '../../server/storage/snapshot/snapshot-format.js'
import type { DataFormatter } from '../arguments/stored-values.js'
import { transactionJson } from '../log/format-transaction.js'

const base64: DataFormatter = (data) => (data === null ? null : Buffer.from(data).toString('base64'))

export function requireEmpty(folder: string): void {
  if (existsSync(folder) && readdirSync(folder).length > 0)
    throw new InputError(`--recover: ${folder} has files; expected an empty or a new directory`)
}

/** @returns a line for each file */
export const saveLost = (found: Postmortem, folder: string): string[] => [...saveAll(found, folder)]

function* saveAll(found: Postmortem, folder: string): Generator<string> {
  const { report, servers, source, findings } = found
  makeOwnedFolder(folder)
  if (report.sides.length === 0) yield* [...saveMissing(found, folder), ...saveZnodes(found, folder)]
  const best = source ?? (report.sides.length === 0 ? bestServer(found) : undefined)
  if (best !== undefined) yield saveTree(found, best, folder, best === source && found.isForked)
  const parted = findings.find(({ kind }) => kind === 'conflict' || kind === 'lost')?.range.first ?? 0n
  for (const side of report.sides.filter((names) => names.length > 0)) {
    const newestFirst = those(servers, side).sort((a, b) => byZxid(b.last, a.last))
    yield* saveHistory(found, newestFirst, parted, join(folder, folderName('servers', side)))
  }
  for (const [at, { former, conflict }] of found.overwritten.entries())
    yield* saveHistory(found, former, conflict.zxid, join(folder, `overwritten-${at + 1}`))
  // A server that is only behind has nothing of its own.
  if (report.verdict === 'clean') return
  for (const { server, summary } of distinctTrees(servers, found.former, found))
    yield saveTree(found, server, join(folder, dirname(summary.file)))
  for (const server of servers)
    yield* saveTransactions(found, looseRuns(server, found).map(whole), ownFolder(folder, server))
}

const ownFolder = (folder: string, { name }: ServerScan): string => join(folder, folderName('server', [name]))

/**
 * The runs that may be in no saved tree: those that a server has set aside, and those that it can't replay on a complete tree.
 */
function looseRuns(server: ServerScan, { report: { sides }, compared, unshown }: Postmortem): Run[] {
  // Only the first conflict is known, so a server on neither side may have a third history.
  const isApart = sides.length > 0 && !sides.flat().includes(server.name)
  // After a wrong digest, a log may change znodes that no tree has.
  const state = compared.find((each) => each.server === server)
  if (isApart || state?.agreesWithLeader === false || state?.wrongDigest !== undefined) return allRuns(server)
  const older = server.runs.filter((run) => unshown.some(({ range }) => overlap(range, run)))
  return [...new Set([...server.dropped, ...older, ...unfoundedRuns(server)])]
}

/** The transactions of some servers since they parted from the others, and the tree of the first. */
function* saveHistory(found: Postmortem, servers: readonly ServerScan[], parted: bigint, folder: string) {
  const since = (server: ServerScan): Segment[] => {
    // They may have parted before their first known conflict, and no tree shows a log without its snapshot.
    const unfounded = unfoundedRuns(server)
    const runs = server.runs.filter((run) => run.last >= parted && !unfounded.includes(run))
    return [
      ...runs.map((run) => ({ ...whole(run), first: later(run.first, parted) })),
      ...unfounded.map(whole),
    ]
  }
  yield* saveTransactions(found, since(servers[0]!), folder)
  yield saveTree(found, servers[0]!, folder)
  // The other servers of this side may have diverged from the first one later.
  for (const server of servers.slice(1)) {
    const own = since(server).filter(({ run }) => !endsWithin(run, servers[0]!.runs))
    yield* saveTransactions(found, own, ownFolder(folder, server))
  }
}

function* saveTransactions({ reading }: Postmortem, segments: readonly Segment[], folder: string) {
  if (segments.length === 0) return
  makeOwnedFolder(folder)
  const file = reserveFile(join(folder, 'transactions.ndjson'))
  for (const segment of segments)
    for (const each of transactionsOf(segment, reading))
      appendFileSync(file, `${transactionJson(each, base64)}\n`)
  yield `${file}: ${numbered(totalSize(segments), 'transaction')}`
}

function* saveMissing(found: Postmortem, folder: string): Generator<string> {
  const { differences, irregular, lost, open = [] } = found.report
  const missed = differences.flatMap(({ since }) => (since === null ? [] : { first: since, last: since }))
  // Later changes of a znode that all servers lack are in no tree either.
  const [first] = differences.flatMap(({ since, states }) => (states.length === 1 ? since! : []))
  const after = first === undefined ? [] : found.history.knownBetween(first, found.target)
  const holes = irregular.filter(({ kind }) => kind === 'hole')
  const wanted = merged([...lost, ...open, ...missed, ...after, ...holes])
  const segments = wanted.flatMap((range) => segmentsOf(range, found.servers.flatMap(allRuns)))
  yield* saveTransactions(found, segments, folder)
  const gone = totalSize(wanted) - totalSize(segments)
  if (gone > 0) yield `not saved, because no log has it any more: ${numbered(gone, 'transaction')}`
}

/** Each version of the znodes that differ, and those that only an old snapshot has, with their data. */
function* saveZnodes(found: Postmortem, folder: string): Generator<string> {
  const { differences, lost, open = [] } = found.report
  const file = join(folder, 'znodes.ndjson')
  let count = 0
  const save = (path: string, node: StoredZnode, servers: readonly string[]): void => {
    const [mzxid, ephemeralOwner] = [node.mzxid, node.ephemeralOwner].map(formatHex)
    const { data, acl, version } = node
    const json = { path, servers, data: base64(data), acl, version, mzxid, ephemeralOwner }
    appendFileSync(reserveFile(file), `${JSON.stringify(json)}\n`)
    count++
  }
  const versions = differences.flatMap(({ path, states }) => states.map((state) => ({ ...state, path })))
  for (const server of found.servers) {
    const own = versions.filter(({ servers, znode }) => znode !== null && servers[0] === server.name)
    const state = own.length === 0 ? undefined : replay(server, found)
    for (const { path, servers } of own) {
      const node = typeof state === 'object' ? state.tree.get(path) : undefined
      if (node !== undefined) save(path, node, servers)
    }
  }
  for (const range of [...lost, ...open])
    visitLostZnodes(range, found.servers, found.reading, (path, node, { name }) => save(path, node, [name]))
  if (count > 0) yield `${file}: ${numbered(count, 'version')} of znodes that differ or are lost`
}

function saveTree(found: Postmortem, server: ServerScan, folder: string, isAlone = true): string {
  const whose = `${found.servers.includes(server) ? '' : 'older files of '}server ${server.name}`
  const state = replay(server, found, isAlone)
  if (typeof state === 'string') return `no backup of ${whose}: ${state}`
  const file = join(folder, fileName('snapshot', state.tree.lastProcessedZxid))
  makeOwnedFolder(folder)
  writeFileSync(reserveFile(file), '')
  for (const segment of writeSnapshot(state.tree, [...state.sessions])) appendFileSync(file, segment)
  return `${file}: a backup with the ${numbered(state.tree.size, 'znode')} of ${whose}`
}
