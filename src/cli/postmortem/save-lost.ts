/** `--recover DIR`: the transactions that the history lacks as a list, and each distinct tree as a backup. */
import { appendFileSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { InputError } from '../../check/model/input-error.js'
import { wrongServers } from '../../postmortem/advice.js'
import { distinctTrees, identityOf } from '../../postmortem/distinct-trees.js'
import { type Piece, piecesOf, transactionsOf } from '../../postmortem/files/read-transactions.js'
import type { Scanned } from '../../postmortem/files/scan-server.js'
import { endsWithin, unfoundedRuns } from '../../postmortem/log-traces.js'
import { visitLostZnodes } from '../../postmortem/lost-writes.js'
import type { Overwritten } from '../../postmortem/overwritten.js'
import type { Postmortem } from '../../postmortem/postmortem.js'
import { later, merged, type Range, sizeOf } from '../../postmortem/ranges.js'
import { replay, type Replayed } from '../../postmortem/replay.js'
import { named } from '../../postmortem/server-names.js'
import { fileName } from '../../server/storage/names.js'
import { writeSnapshot } from '../../server/storage/snapshot/snapshot-format.js'
import { numbered } from '../../base/text/format-numbers.js'
import type { StoredZnode } from '../../core/tree/znode.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { ShowData } from '../arguments/stored-values.js'
import { transactionJson } from '../log/format-transaction.js'

const base64: ShowData = (data) => (data === null ? null : Buffer.from(data).toString('base64'))

export function requireEmpty(folder: string): void {
  if (existsSync(folder) && readdirSync(folder).length > 0)
    throw new InputError(`--recover: ${folder} has files; expected an empty or a new folder`)
}

/** @returns a line for each file */
export function saveLost(found: Postmortem, folder: string): string[] {
  mkdirSync(folder, { recursive: true })
  const { sides, causes } = found.report
  const saved = new Set<string>()
  const parted = causes.find(({ rule }) => ['BROADCAST-70', 'BROADCAST-77', 'PROOF-41'].includes(rule))?.zxid
  const main =
    sides.length === 0
      ? [...saveMissing(found, folder), ...saveZnodes(found, folder), ...saveBestTree(found, folder, saved)]
      : sides.flatMap((side) =>
          saveSide(found, side, parted!, join(folder, folderName('servers', side)), saved),
        )
  return [
    ...main,
    ...found.overwritten.flatMap((each, at) =>
      saveOverwritten(found, each, join(folder, `overwritten-${at + 1}`), saved),
    ),
    ...saveOtherTrees(found, folder, saved),
    ...saveLooseLogs(found, folder),
  ]
}

/** The trees that are saved. */
type Saved = Set<string>

/** Equal trees can be at different zxids, and people look for the backup with the zxid that the report names. */
const keyOf = ({ tree }: Replayed): string => `${identityOf(tree)} ${tree.lastProcessedZxid}`

const folderName = (kind: string, names: readonly string[]): string =>
  `${kind}-${names.join('-').replace(/[^\w-]/g, '_')}`

const since = ({ runs }: Scanned, parted: bigint): Piece[] =>
  runs
    .filter(({ last }) => last >= parted)
    .map((run) => ({ run, first: later(run.first, parted), last: run.last }))

/** The histories may have parted before their first known conflict, and no tree shows a log without its snapshot. */
function overwrittenOf(server: Scanned, conflict: bigint): Piece[] {
  const whole = unfoundedRuns(server)
  return [
    ...since(server, conflict).filter(({ run }) => !whole.includes(run)),
    ...whole.map((run) => ({ run, first: run.first, last: run.last })),
  ]
}

function saveOverwritten(
  found: Postmortem,
  { conflict, former }: Overwritten,
  folder: string,
  saved: Saved,
): string[] {
  const newest = former[0]!
  mkdirSync(folder)
  return [
    ...saveTransactions(found, overwrittenOf(newest, conflict.zxid), folder),
    ...saveTree(replay(newest, found.plan, true), folder, `older files of server ${newest.name}`, saved),
    // The others may have parted from it again.
    ...former.slice(1).flatMap((server) => {
      const pieces = overwrittenOf(server, conflict.zxid).filter(({ run }) => !endsWithin(run, newest.runs))
      return saveOwn(found, server, pieces, folder)
    }),
  ]
}

/** A server that is only behind has nothing of its own, so a clean report has no other trees. */
function saveOtherTrees(
  { report, servers, former, plan }: Postmortem,
  folder: string,
  saved: Saved,
): string[] {
  const lines: string[] = []
  if (report.verdict === 'clean') return lines
  distinctTrees(servers, former, plan, (state, { name }, isFormer) => {
    if (saved.has(keyOf(state))) return
    const own = join(folder, folderName(isFormer ? 'former' : 'server', [name]))
    mkdirSync(own, { recursive: true })
    lines.push(...saveTree(state, own, `${isFormer ? 'older files of ' : ''}server ${name}`, saved))
  })
  return lines
}

function saveLooseLogs(found: Postmortem, folder: string): string[] {
  return found.servers.flatMap((server) => {
    const pieces = found.loose.filter(({ run }) => run.server.name === server.name)
    return saveOwn(found, server, pieces, folder)
  })
}

function saveOwn(found: Postmortem, { name }: Scanned, pieces: readonly Piece[], folder: string): string[] {
  if (pieces.length === 0) return []
  const own = join(folder, folderName('server', [name]))
  mkdirSync(own, { recursive: true })
  return saveTransactions(found, pieces, own)
}

/** What one of several ensembles has written since they parted, and its tree. */
function saveSide(
  found: Postmortem,
  side: readonly string[],
  parted: bigint,
  folder: string,
  saved: Saved,
): string[] {
  const [newest] = found.servers
    .filter(({ name }) => side.includes(name))
    .sort((a, b) => (a.last > b.last ? -1 : 1))
  if (newest === undefined) return []
  mkdirSync(folder)
  return [
    ...saveTransactions(found, since(newest, parted), folder),
    ...saveTree(replay(newest, found.plan, true), folder, named(side), saved),
  ]
}

function writeLines(file: string, lines: Iterable<string>): number {
  let count = 0
  for (const line of lines) {
    appendFileSync(file, `${line}\n`)
    count++
  }
  return count
}

function saveTransactions({ plan }: Postmortem, pieces: readonly Piece[], folder: string): string[] {
  function* lines(): Generator<string> {
    for (const piece of pieces)
      for (const each of transactionsOf(piece, plan.reading)) yield transactionJson(each, base64)
  }
  const file = join(folder, 'transactions.ndjson')
  const count = writeLines(file, lines())
  return count === 0 ? [] : [`${file}: ${numbered(count, 'transaction')}`]
}

function saveMissing(found: Postmortem, folder: string): string[] {
  const { report, servers } = found
  const runs = servers.flatMap((server) => [...server.runs, ...server.dropped])
  const missed = report.differences.flatMap(({ since }) =>
    since === null ? [] : [{ first: since, last: since }],
  )
  const holes = report.irregular.filter(({ kind }) => kind === 'hole')
  const wanted: Range[] = merged([...report.lost, ...(report.open ?? []), ...missed, ...holes])
  const pieces = wanted.flatMap((range) => piecesOf(range, runs))
  const gone = [...wanted.map(sizeOf), ...pieces.map((piece) => -sizeOf(piece))].reduce(
    (sum, each) => sum + each,
    0,
  )
  return [
    ...saveTransactions(found, pieces, folder),
    ...(gone > 0 ? [`not saved, because no log has it any more: ${numbered(gone, 'transaction')}`] : []),
  ]
}

function znodeJson(
  path: string,
  servers: readonly string[],
  { data, acl, version, mzxid, ephemeralOwner }: StoredZnode,
): string {
  return JSON.stringify({
    path,
    servers,
    data: base64(data),
    acl,
    version,
    mzxid: formatHex(mzxid),
    ephemeralOwner: formatHex(ephemeralOwner),
  })
}

/** Each version of the znodes that differ, and those that only an old snapshot has, with their data. */
function saveZnodes({ report, servers, plan }: Postmortem, folder: string): string[] {
  function* lines(): Generator<string> {
    for (const server of servers) {
      const own = report.differences.flatMap(({ path, states }) =>
        states
          .filter(({ servers: names, znode }) => znode !== null && names[0] === server.name)
          .map(({ servers: names }) => ({ path, names })),
      )
      const state = own.length === 0 ? undefined : replay(server, plan)
      for (const { path, names } of own) {
        const node = typeof state === 'object' ? state.tree.get(path) : undefined
        if (node !== undefined) yield znodeJson(path, names, node)
      }
    }
    for (const lost of [...report.lost, ...(report.open ?? [])]) {
      const found: string[] = []
      visitLostZnodes(lost, servers, plan.reading, (path, node, { name }) =>
        found.push(znodeJson(path, [name], node)),
      )
      yield* found
    }
  }
  const file = join(folder, 'znodes.ndjson')
  const count = writeLines(file, lines())
  return count === 0 ? [] : [`${file}: ${numbered(count, 'version')} of znodes that differ or are lost`]
}

function saveBestTree(found: Postmortem, folder: string, saved: Saved): string[] {
  const { report, servers, plan } = found
  const wrong = wrongServers(report)
  const faults = (name: string) =>
    report.differences.filter((each) => each.wrong.includes(name)).length + (wrong.has(name) ? 1 : 0)
  const compared = servers.filter(({ name }) =>
    report.servers.some((each) => each.name === name && each.uncompared === null),
  )
  const ranked = compared.toSorted(
    (a, b) =>
      faults(a.name) - faults(b.name) ||
      Number(b === plan.history.newest) - Number(a === plan.history.newest),
  )
  for (const server of ranked) {
    const state = replay(server, plan)
    if (typeof state === 'object' && state.behind !== undefined) continue
    return saveTree(
      state,
      folder,
      `server ${server.name}${wrong.has(server.name) ? ', which has faults too' : ''}`,
      saved,
    )
  }
  return ['no backup: no server has a whole tree']
}

function saveTree(state: Replayed | string, folder: string, whose: string, saved: Saved): string[] {
  if (typeof state === 'string') return [`no backup of ${whose}: ${state}`]
  saved.add(keyOf(state))
  const file = join(folder, fileName('snapshot', state.tree.lastProcessedZxid))
  writeFileSync(file, '')
  for (const piece of writeSnapshot(state.tree, [...state.sessions])) appendFileSync(file, piece)
  return [`${file}: a backup with the ${numbered(state.tree.size, 'znode')} of ${whose}`]
}
