/** Tells from the traces in files how servers came to lack a transaction, or to have one too many. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { epochOf, formatHex } from '../core/tree/zxid.js'
import { fileName } from '../server/storage/names.js'
import type { Compared, ZnodeState } from './compare-servers.js'
import type { Electorate } from './electorate.js'
import type { Scanned } from './files/scan-server.js'
import type { History } from './history.js'
import { knownBugs as bugs } from './known-bugs.js'
import type { Hole, Repetition } from './log-traces.js'
import { settingIn } from './members.js'
import { startFromDamage } from './operator-acts.js'
import { contains, formatRange } from './ranges.js'
import type { Cause } from './report.js'
import type { ServerEvent } from './server-logs/server-log.js'
import { doing, named, namesOf } from './server-names.js'
import type { Change } from './znode-stories.js'

export interface Traces {
  readonly servers: readonly Scanned[]
  readonly compared: readonly Compared[]
  readonly history: History
  readonly electorate: Electorate
  /** The text of `/zookeeper/config`. */
  readonly storedMembers: string
  readonly holes: readonly Hole[]
  readonly repetitions: readonly Repetition[]
  readonly events: readonly ServerEvent[]
  /** Two transactions under one zxid explain all differences. */
  readonly conflict: Cause | undefined
}

/** Servers whose znode lacks a transaction of the history, or shows one that the history lacks. */
export interface Deviation {
  readonly kind: 'missed' | 'extra'
  readonly servers: readonly string[]
  readonly znode: ZnodeState | null
  readonly zxid: Zxid
  readonly op: Change['op']
}

const serverLogs = 'the servers’ own logs (--log)'

export function causeOf(deviation: Deviation, traces: Traces): Cause {
  if (deviation.kind === 'extra') return ofExtra(deviation, traces)
  const { servers, zxid } = deviation
  const repetition = traces.repetitions.find((each) => undoes(each, deviation))
  if (repetition !== undefined) return ofRepetition(repetition)
  const holes = traces.holes.filter((hole) => contains(hole, zxid) && servers.includes(hole.server.name))
  // A server that got its tree by SNAP has the fault from another one.
  const hole = holes.find(({ cause }) => cause !== 'snapshot')
  if (hole !== undefined) return ofHole(hole, traces)
  const logging = withZxid(traces, servers, zxid)
  if (logging.length > 0)
    return {
      trace: `${named(logging)} logged ${formatHex(zxid)}, but a later snapshot lacks it`,
      rule: 'BROADCAST-63',
      servers: logging,
      zxid,
      bugs: [bugs.logThread, bugs.keptInLog, bugs.partialSnap],
      isLikely: false,
      wanted: serverLogs,
    }
  const trusting = traces.servers.filter(
    ({ name, configuration }) =>
      servers.includes(name) && settingIn(configuration, 'snapshot.trust.empty') === 'true',
  )
  return {
    trace: `a snapshot of ${named(servers)} lacks ${formatHex(zxid)}`,
    rule: 'BROADCAST-74',
    servers,
    zxid,
    bugs: [],
    isLikely: false,
    wanted: `the transaction logs of ${named(servers)} around ${formatHex(zxid)}, and ${serverLogs}`,
    ...(trusting.length === 0
      ? {}
      : { act: `${named(namesOf(trusting))} started without a snapshot, as snapshot.trust.empty allows` }),
  }
}

/** Whether a repetition, replayed at a start, brings back what a znode was before the transaction that it lacks. */
function undoes(repetition: Repetition, { znode, zxid }: Deviation): boolean {
  if (zxid <= repetition.last || zxid > repetition.after) return false
  return znode === null || contains(repetition, znode.czxid) || contains(repetition, znode.mzxid)
}

function ofRepetition(repetition: Repetition): Cause {
  const { name } = repetition.server
  return {
    trace: `server ${name} logged ${formatRange(repetition)} a second time`,
    rule: 'BROADCAST-63',
    servers: [name],
    zxid: repetition.last,
    bugs: [bugs.logThread],
    isLikely: true,
  }
}

export function ofHole(hole: Hole, { holes, events }: Pick<Traces, 'holes' | 'events'>): Cause {
  const { first: zxid, server } = hole
  const alike = holes.filter((each) => contains(each, zxid))
  const servers = alike.filter(({ cause }) => cause === hole.cause).map((each) => each.server.name)
  const lack = `the ${servers.length === 1 ? 'log' : 'logs'} of ${doing(servers, 'lacks', 'lack')} ${formatRange(hole)}`
  const about = { servers, zxid, isLikely: true }
  if (hole.cause === 'damage')
    return {
      ...about,
      trace: `${lack}, where the file is damaged`,
      rule: 'SERVICE-71',
      bugs: [],
      doubt: 'a power loss can do that, and the server will refuse to start',
    }
  const deleted = server.log?.lines.find((line) => line.kind === 'new log' && contains(hole, line.zxid))
  const byOperator = { ...about, trace: lack, rule: 'PROOF-38', bugs: [], isLikely: false }
  const act = startFromDamage(zxid, holes)
  if (act !== undefined) return { ...byOperator, act }
  const [unused] = server.unusedLogs ?? []
  if (unused !== undefined)
    return { ...byOperator, act: `dataLogDir was changed, and the logs stayed in ${unused}` }
  if (
    deleted?.kind === 'new log' &&
    hole.isBetweenFiles &&
    !events.some((event) => event.server === server.name && event.kind === 'sync' && event.by === 'TRUNC')
  )
    return { ...byOperator, act: `${fileName('log', deleted.zxid)} was deleted` }
  // Its leader was lost before NEWLEADER, and it claimed them in its next synchronization: so it had them in memory.
  const own = events.filter(
    ({ server: name, kind }) => name === server.name && (kind === 'sync' || kind === 'follows'),
  )
  const unfinished = own.find((event, at) => {
    const next = own[at + 1]
    return (
      event.kind === 'sync' &&
      event.by !== 'DIFF' &&
      next?.kind === 'sync' &&
      contains(hole, next.from ?? -1n)
    )
  })
  if (unfinished?.kind === 'sync')
    return {
      ...about,
      trace: `${lack}, which came after ${unfinished.by} and stayed in memory`,
      rule: 'BROADCAST-64',
      bugs: [unfinished.by === 'TRUNC' ? bugs.keptAfterTrunc : bugs.keptAfterSnap],
    }
  const cutter = leaderThatCutItsOwn(events, zxid)
  if (cutter !== undefined)
    return {
      ...about,
      trace: `${lack}, which leader ${cutter} had itself and cut off`,
      rule: 'BROADCAST-16',
      bugs: [bugs.committedLog],
    }
  const bySnap = alike.find(({ cause }) => cause === 'snapshot')
  const isLogged = alike.some(
    (each) => each.cause === 'snapshot' && each.server.runs.some(({ last }) => last < zxid),
  )
  if (bySnap !== undefined && (isLogged || !hole.isBetweenFiles))
    return {
      ...about,
      trace: `${lack}, as does that of server ${bySnap.server.name}, which got them by SNAP`,
      rule: 'BROADCAST-34',
      bugs: [bugs.logWithoutSnap],
    }
  if (hole.isBetweenFiles)
    return {
      ...byOperator,
      act: 'log files were deleted, or are missing from this copy',
      bugs: [bugs.lostLogThread, bugs.diskError, bugs.committedLog],
      wanted: serverLogs,
    }
  if (servers.length > 1) return { ...about, trace: lack, rule: 'BROADCAST-16', bugs: [bugs.committedLog] }
  return {
    ...about,
    trace: lack,
    rule: 'BROADCAST-43',
    isLikely: false,
    wanted: serverLogs,
    bugs: [bugs.keptAfterTrunc, bugs.committedLog, bugs.diskError, bugs.lostLogThread, bugs.keptAfterSnap],
  }
}

/** A leader that has a transaction from an earlier epoch, and still has learners cut it off. Its proposer may do that (BROADCAST-32). */
export function leaderThatCutItsOwn(events: readonly ServerEvent[], zxid: Zxid): string | undefined {
  const has = new Set<string>()
  const leads = new Map<string, number>()
  for (const event of events) {
    if (event.kind === 'leads') leads.set(event.server, event.epoch)
    if (event.kind !== 'sync' || event.leader === undefined || event.to === undefined) continue
    const { leader, server, by, from = -1n, to } = event
    if (to >= zxid && epochOf(to) === epochOf(zxid)) has.add(leader)
    if (by !== 'TRUNC' || from < zxid || to >= zxid) continue
    if (has.has(leader) && (leads.get(leader) ?? 0) > epochOf(zxid)) return leader
    has.delete(server)
  }
  return undefined
}

function ofExtra({ servers, zxid }: Deviation, traces: Traces): Cause {
  const epoch = traces.history.excludedBy(zxid)!
  const logging = withZxid(traces, servers, zxid)
  const without = `${formatHex(zxid)}, although epoch ${epoch} began without it`
  if (logging.length === 0)
    return {
      trace: `a snapshot of ${named(servers)} has ${without}`,
      rule: 'BROADCAST-58',
      servers,
      zxid,
      bugs: [bugs.earlySnapshot],
      isLikely: true,
    }
  const isCut = traces.events.some(
    (event) =>
      event.kind === 'sync' && event.by === 'TRUNC' && logging.includes(event.server) && event.to! < zxid,
  )
  return {
    trace: `the log of ${named(logging)} keeps ${without}`,
    rule: isCut ? 'BROADCAST-35' : 'BROADCAST-63',
    servers: logging,
    zxid,
    isLikely: false,
    bugs: isCut
      ? [bugs.truncKeepsOne, bugs.logThread]
      : [bugs.logThread, bugs.keptInLog, bugs.truncKeepsOne, bugs.committedLog],
    ...(traces.events.length === 0 ? { wanted: serverLogs } : {}),
  }
}

/** Those of some servers whose logs have a zxid. */
function withZxid({ servers }: Traces, names: readonly string[], zxid: Zxid): string[] {
  return servers
    .filter(({ name, runs }) => names.includes(name) && runs.some((run) => contains(run, zxid)))
    .map(({ name }) => name)
}
