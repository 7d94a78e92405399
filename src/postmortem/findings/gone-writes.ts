/**
 * Checks of `postmortem.ts` for lost writes that no data file shows: the servers' text logs mention zxids that their disks no
 * longer have.
 *
 * `history.excludes(zxid)` means that a later epoch has discarded that transaction. In a text log, `looking` is a vote with the
 * server's last zxid, `sync` a synchronization up to the zxid `to`, and `new log` the creation of a transaction log.
 */
import { counterOf, epochOf, makeZxid } from '../../core/tree/zxid.js'
import type { Evidence } from '../evidence.js'
import type { ServerScan } from '../files/scan-server.js'
import { logsAmong, unpackedName } from '../files/server-files.js'
import { settingIn } from '../members.js'
import { contains, later } from '../ranges.js'
import { linesOf, regressionsOf } from '../server-logs/setbacks.js'
import { groupBy } from '../group-by.js'
import { namesOf, those } from '../server-names.js'
import { type Finding, finding } from './finding.js'

export function* goneWrites(evidence: Evidence): Generator<Finding> {
  const { servers, events } = evidence
  yield* forgotten(evidence)
  for (const server of servers) yield* [...cutCommits(server, evidence), ...beyondFiles(server, evidence)]
  for (const alike of groupBy(servers, missingLog)) {
    const zxid = missingLog(alike[0])
    const isCertain = alike.every(
      (each) => each.runs.length === 0 && !settingIn(each.configuration, 'dataLogDir'),
    )
    if (zxid !== undefined) yield finding(namesOf(alike), zxid, { kind: 'missing log', isCertain })
  }
  // PROOF-34: an epoch is established only once. Lines with equal times don't count: the user may have passed one log twice.
  const leads = events.filter((event) => event.kind === 'leads')
  const twice = groupBy(leads, ({ epoch }) => epoch).find((all) => all[0].time !== all.at(-1)!.time)
  const leaders = twice?.map(({ server }) => server) ?? []
  if (twice !== undefined) yield finding(leaders, makeZxid(twice[0].epoch), { kind: 'epoch twice' })
}

const logsOf = ({ disk, logs }: ServerScan) =>
  logsAmong(disk.list(logs).map(unpackedName)).map(({ zxid }) => zxid)

/**
 * Finds writes that a quorum may have had before restarts, at which a server's last zxid fell from `had` to `has` (a regression).
 * `isUnrepaired`: no leader gave the writes back.
 */
function* forgotten({ servers, history, electorate }: Evidence): Generator<Finding> {
  const withoutTextLog = namesOf(servers.filter((server) => linesOf(server).length === 0))
  // Ignore a harmless regression: the server had served under the next leader before it, and the write has survived.
  const regressions = servers
    .flatMap(regressionsOf)
    .filter(({ had, hadMovedOn, isUnrepaired }) => !hadMovedOn || isUnrepaired || history.excludes(had))
  for (const alike of groupBy(regressions, ({ had }) => epochOf(had))) {
    const lacking = alike.find(({ had, isUnrepaired }) => isUnrepaired || history.excludes(had))
    if (lacking === undefined) continue
    const [{ had, has, log }, names] = [lacking, namesOf(alike)]
    // A missing log file was removed by hand, unless a start failed on it: a crash can leave an empty file, which has to be
    // removed.
    const isRemoved = those(servers, names).every(
      (server) => !logsOf(server).includes(had) && linesOf(server).every(({ kind }) => kind !== 'fatal'),
    )
    const isCertain =
      alike.some(({ isUnrepaired, mayBeEmpty }) => isUnrepaired && !mayBeEmpty) ||
      (isRemoved && history.excludes(had) && electorate.isQuorum(names))
    if (isCertain || electorate.isQuorum([...names, ...withoutTextLog]))
      yield finding(names, had, { kind: 'forgotten', has, log, isCertain })
  }
}

/** Finds a zxid in the text log that is newer than all data files. No election has revealed the loss yet. */
function* beyondFiles({ name, last, currentEpoch }: ServerScan, { events, history }: Evidence) {
  // `offered` is the target of the last synchronization, and is `reached` once the server follows. TRUNC and SNAP reset the
  // history.
  let [reached, offered] = [0n, 0n]
  for (const event of events.filter(({ server }) => server === name)) {
    if (event.kind === 'sync') [reached, offered] = [event.by === 'DIFF' ? reached : 0n, event.to ?? 0n]
    const zxid = event.kind === 'looking' ? event.zxid : event.kind === 'follows' ? offered : 0n
    if (zxid && counterOf(zxid) > 0n) reached = later(reached, zxid)
    if (event.kind === 'leads' && event.epoch > currentEpoch) reached = later(reached, makeZxid(event.epoch))
  }
  if (reached > later(last, history.head)) yield finding([name], reached, { kind: 'beyond files' })
}

/** The newest transaction log that the text log mentions, if that file is missing. A purge never removes the newest. */
function missingLog(server: ServerScan): bigint | undefined {
  const line = linesOf(server).findLast(
    (each) => each.kind === 'new log' || ('by' in each && each.by !== 'DIFF'),
  )
  if (line?.kind !== 'new log') return undefined
  return line.zxid > server.last && !logsOf(server).includes(line.zxid) ? line.zxid : undefined
}

/**
 * Finds a TRUNC that removed committed writes (BROADCAST-77). Standalone servers and observers log only committed writes. Apache
 * keeps no copy of what it truncates, so only the text log shows this.
 */
function* cutCommits(server: ServerScan, { events }: Evidence): Generator<Finding> {
  const syncs = events.filter((event) => event.kind === 'sync').filter((sync) => sync.server === server.name)
  // `logged` is the first zxid of the newest log file since the last synchronization; 0 if there is none.
  let [runsStandalone, isObserver, logged, loggedStandalone] = [false, false, 0n, false]
  for (const line of linesOf(server)) {
    if (line.kind === 'start') runsStandalone = line.isStandalone === true
    if (line.kind === 'looking') isObserver = line.isObserver ?? (isObserver && line.zxid === undefined)
    if (line.kind === 'new log') [logged, loggedStandalone] = [line.zxid, runsStandalone]
    if (line.kind !== 'sync') continue
    const { by, to = logged } = line
    const isCertain = loggedStandalone && logged > to && !server.dropped.some((run) => contains(run, logged))
    const hadMore =
      logged > to || syncs.some((sync) => sync.by === by && sync.to === to && (sync.from ?? 0n) > to)
    if (by === 'TRUNC' && (isCertain || (isObserver && hadMore)))
      yield finding([server.name], to + 1n, { kind: 'cut', isCertain })
    logged = 0n
  }
}
