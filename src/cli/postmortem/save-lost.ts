/** `--recover DIR`: the transactions that the history lacks as a list, and a right tree as a backup. */
import { appendFileSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { InputError } from '../../check/model/input-error.js'
import { wrongServers } from '../../postmortem/advice.js'
import { type Piece, piecesOf, transactionsOf } from '../../postmortem/files/read-transactions.js'
import { firstConflict } from '../../postmortem/log-traces.js'
import { visitLostZnodes } from '../../postmortem/lost-writes.js'
import type { Postmortem } from '../../postmortem/postmortem.js'
import { later, merged, type Range, sizeOf } from '../../postmortem/ranges.js'
import { replay } from '../../postmortem/replay.js'
import { fileName } from '../../storage/names.js'
import { writeSnapshot } from '../../storage/snapshot-format.js'
import { numbered } from '../../text/format-numbers.js'
import type { StoredZnode } from '../../tree/znode.js'
import { formatHex } from '../../tree/zxid.js'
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
  return [...saveTransactions(found, folder), ...saveZnodes(found, folder), ...saveBackup(found, folder)]
}

function writeLines(file: string, lines: Iterable<string>): number {
  let count = 0
  for (const line of lines) {
    appendFileSync(file, `${line}\n`)
    count++
  }
  return count
}

function saveTransactions({ report, servers, plan }: Postmortem, folder: string): string[] {
  const runs = servers.flatMap((server) => [...server.runs, ...server.dropped])
  const save = (name: string, pieces: readonly Piece[]): string[] => {
    function* lines(): Generator<string> {
      for (const piece of pieces)
        for (const each of transactionsOf(piece, plan.reading)) yield transactionJson(each, base64)
    }
    const count = writeLines(join(folder, name), lines())
    return count === 0 ? [] : [`${join(folder, name)}: ${numbered(count, 'transaction')}`]
  }
  const conflict = firstConflict(runs)
  if (conflict !== undefined)
    return conflict.sides.flatMap((side, at) => {
      const { server } = side.toSorted((a, b) => (a.server.last > b.server.last ? -1 : 1))[0]!
      const after = server.runs.filter(({ last }) => last >= conflict.zxid)
      return save(
        `side-${at + 1}.ndjson`,
        after.map((run) => ({ run, first: later(run.first, conflict.zxid), last: run.last })),
      )
    })
  const missed = report.differences.flatMap(({ since }) =>
    since === null ? [] : [{ first: since, last: since }],
  )
  const wanted: Range[] = merged([...report.lost, ...missed])
  const pieces = wanted.flatMap((range) => piecesOf(range, runs))
  const gone = [...wanted.map(sizeOf), ...pieces.map((piece) => -sizeOf(piece))].reduce(
    (sum, each) => sum + each,
    0,
  )
  return [
    ...save('transactions.ndjson', pieces),
    ...(gone > 0 ? [`no log has ${numbered(gone, 'other transaction')} any more`] : []),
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
  const isSplit = report.causes.some(({ rule }) => rule === 'BROADCAST-70')
  function* lines(): Generator<string> {
    for (const server of servers) {
      const own = report.differences.flatMap(({ path, states }) =>
        states
          .filter(({ servers: names, znode }) => znode !== null && names[0] === server.name)
          .map(({ servers: names }) => ({ path, names })),
      )
      const state = own.length === 0 ? undefined : replay(server, plan, isSplit)
      for (const { path, names } of own) {
        const node = typeof state === 'object' ? state.tree.get(path) : undefined
        if (node !== undefined) yield znodeJson(path, names, node)
      }
    }
    for (const lost of report.lost) {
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

function saveBackup({ report, servers, plan }: Postmortem, folder: string): string[] {
  const wrong = wrongServers(report)
  const faults = (name: string) =>
    report.differences.filter((each) => each.wrong.includes(name)).length + (wrong.has(name) ? 1 : 0)
  const compared = servers.filter(({ name }) =>
    report.servers.some((each) => each.name === name && each.uncompared === null),
  )
  const [best] = compared.toSorted(
    (a, b) =>
      faults(a.name) - faults(b.name) ||
      Number(b === plan.history.newest) - Number(a === plan.history.newest),
  )
  const state =
    best &&
    replay(
      best,
      plan,
      report.causes.some(({ rule }) => rule === 'BROADCAST-70'),
    )
  if (typeof state !== 'object') return ['no backup: no server has a whole tree']
  const file = join(folder, fileName('snapshot', state.tree.lastProcessedZxid))
  writeFileSync(file, '')
  for (const piece of writeSnapshot(state.tree, [...state.sessions])) appendFileSync(file, piece)
  const flaw = wrong.has(best!.name) ? ', which has faults too' : ''
  return [`${file}: a backup with the ${numbered(state.tree.size, 'znode')} of server ${best!.name}${flaw}`]
}
