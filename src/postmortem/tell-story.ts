/** Builds the audit trail ("story") of one znode for `postmortem.ts`: each change, its session and address, and the servers that have logged it. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { numbered } from '../base/text/format-numbers.js'
import { shellWord } from '../base/text/shell-word.js'
import { formatHex } from '../core/tree/zxid.js'
import { groupsOf } from './compare-servers.js'
import type { Evidence } from './evidence.js'
import { segmentsOf, transactionsOf } from './files/read-transactions.js'
import { allRuns, type ServerScan } from './files/scan-server.js'
import type { ReadOptions } from './files/server-files.js'
import { sidesOf } from './log-traces.js'
import { byZxid, contains, earlier, merged } from './ranges.js'
import type { Step, StoryLine, ZnodeStory } from './report.js'
import { inOrder } from './server-names.js'
import { type Change, partsOf, storiesOf } from './znode-stories.js'

const maxChanges = 10_000

export function tellStory(path: string, evidence: Evidence): ZnodeStory {
  const { servers, history, repetitions, conflict, asked, reading } = evidence
  // In a split brain (`conflict`), a zxid means another transaction on each side, so each side's logs are read separately.
  const sides = conflict === undefined ? [] : sidesOf(conflict)
  const runs = servers.flatMap(allRuns)
  const histories =
    sides.length === 0 ? [runs] : sides.map((side) => runs.filter(({ server }) => side.includes(server.name)))
  const holders = new Map<string, { change: Change; names: string[] }>()
  let omitted = 0
  for (const own of histories) {
    const story = storiesOf([path], own, { max: maxChanges, wanted: new Set() }, reading).get(path)!
    omitted = Math.max(omitted, story.omitted)
    for (const change of story.changes) {
      const key = Object.values(change).join()
      const names = own.filter((run) => contains(run, change.zxid)).map(({ server }) => server.name)
      holders.set(key, { change, names: [...(holders.get(key)?.names ?? []), ...names] })
    }
  }
  const lines = [...holders.values()].sort((a, b) => byZxid(a.change.zxid, b.change.zxid))
  const changes = lines.map(({ change }) => change)
  const lineOf = ({ change, names }: (typeof lines)[number]): StoryLine => {
    const { zxid, session } = change
    // A repeated record matters only if the znode changed between the original and the repetition.
    const again = repetitions.find(
      (each) =>
        contains(each, zxid) && changes.some((next) => next.zxid > each.last && next.zxid <= each.after),
    )
    const epoch = sides.length === 0 ? history.excludedBy(zxid) : undefined
    return {
      ...change,
      address:
        servers.map(({ log }) => log?.addresses.get(session)).find((each) => each !== undefined) ?? null,
      servers: inOrder(names),
      remark:
        epoch !== undefined
          ? `discarded by epoch ${epoch}`
          : again !== undefined
            ? `server ${again.server.name} logged it a second time, so that a start replays it after the later changes`
            : null,
    }
  }
  const logsBegin = runs.map(({ first }) => first).sort(byZxid)[0] ?? null
  // The last deletion that a client requested (no `by`), and that no later epoch has discarded.
  const deletion = changes.findLast(
    ({ op, by, zxid }) =>
      op === 'delete' && by === undefined && (sides.length > 0 || !history.excludes(zxid)),
  )
  const undo = deletion && undoOf(path, deletion, evidence)
  return {
    path,
    changes: lines.map(lineOf),
    omitted,
    logsBegin,
    states: groupsOf(asked),
    ...(undo && { undo }),
  }
}

/** The command that saves the tree before a deletion; undefined if no snapshot is old enough. */
function undoOf(path: string, deletion: Change, { servers, reading }: Evidence): Step | undefined {
  // The server whose snapshots reach back furthest.
  const [server] = servers
    .filter(
      ({ runs, snapshotFiles }) =>
        snapshotFiles.length > 0 && runs.some((run) => contains(run, deletion.zxid)),
    )
    .sort((a, b) => byZxid(a.snapshotFiles[0]!.zxid, b.snapshotFiles[0]!.zxid))
  if (server === undefined) return undefined
  const { first, below } = beginningOf(deletion, path, server, reading)
  if (server.snapshotFiles[0]!.zxid >= first) return undefined
  const folder = (version: string) => shellWord(version.replace(/(?<=.)[/\\]version-2$/, ''))
  const logs = server.logs === server.snapshots ? '' : ` --log-dir ${folder(server.logs)}`
  return {
    text: `To save the tree as it was before ${path}${below === 0 ? ' was' : ` and ${numbered(below, 'znode')} below it were`} deleted:`,
    commands: [`npx zoospec backup ${folder(server.snapshots)}${logs} --before ${formatHex(first)}`],
  }
}

/** Milliseconds without a deletion after which the next one is no part of the same `deleteall`. */
const maxPause = 60_000

/**
 * Finds where a recursive deletion began, and counts the znodes `below`. `deleteall` deletes the znode itself last, so this looks
 * for the same session's unbroken series of deletions in its subtree.
 */
function beginningOf(deletion: Change, path: string, { runs }: ServerScan, options: ReadOptions) {
  let series: { first: Zxid; below: number; time: number } | undefined
  for (const range of merged(runs))
    for (const segment of segmentsOf({ first: range.first, last: earlier(range.last, deletion.zxid) }, runs))
      for (const { header, txn } of transactionsOf(segment, options)) {
        if (header.clientId !== deletion.session) continue
        if (series !== undefined && header.time - series.time > maxPause) series = undefined
        for (const part of partsOf(txn)) {
          if (!('path' in part) || part.op === 'check' || !`${part.path}/`.startsWith(`${path}/`)) continue
          if (part.op !== 'delete') series = undefined
          else if (part.path !== path)
            series = {
              first: series?.first ?? header.zxid,
              below: (series?.below ?? 0) + 1,
              time: header.time,
            }
        }
      }
  return series ?? { first: deletion.zxid, below: 0 }
}
