/** Infers operator actions ("acts") for the post-mortem, such as deleted files or a standalone start, from settings, folders and text logs. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { epochOf, makeZxid } from '../../core/tree/zxid.js'
import { fileName } from '../../server/storage/names.js'
import { skew } from '../commit-evidence.js'
import type { Evidence } from '../evidence.js'
import { allRuns, type ServerScan } from '../files/scan-server.js'
import type { Finding } from '../findings/finding.js'
import { differentLists, isStandalone, settingIn } from '../members.js'
import { contains } from '../ranges.js'
import { fellBack, linesOf, regressionsOf } from '../server-logs/setbacks.js'
import { doing, named, namesOf, those } from '../server-names.js'

const words = {
  standalone: (names) => `${named(names)} ran standalone, without the other members`,
  'small quorum': (names) => `${named(names)} formed a quorum alone, with another list of members`,
  lists: () => 'the servers had different lists of members',
  dataLogDir: (_, folder) => `dataLogDir was changed, and the logs stayed in ${folder}`,
  emptied: (names) => `${doing(names, 'was', 'were')} emptied, or lost all transaction logs`,
  'set back': (names) => `the newest files of ${named(names)} were removed, or replaced by older ones`,
  origin: (names) =>
    `${doing(names, 'was', 'were')} emptied, or one side got the directory of another ensemble`,
  'old snapshot': (names) => `${named(names)} started from an old snapshot, and the logs after it were gone`,
  'deleted log': (_, file) => `${file} was deleted`,
  damage: (names) => `${named(names)} started from a log that is damaged there`,
  forceSync: (names) => `a power cut hit ${named(names)}, where forceSync=no acknowledges unsaved writes`,
  'trust empty': (names) => `${named(names)} started without a snapshot, as snapshot.trust.empty allows`,
} satisfies Record<string, (names: readonly string[], file?: string) => string>

export interface Act {
  readonly kind: keyof typeof words
  readonly servers: readonly string[]
  readonly file?: string | undefined
}

export const formatAct = ({ kind, servers, file }: Act): string => words[kind](servers, file)

/**
 * These kinds stay guesses: a setting only makes a loss possible, and two histories (`origin`) don't show which one is foreign.
 */
export const isProven = ({ kind }: Act): boolean => !['forceSync', 'trust empty', 'origin'].includes(kind)

/** A list of one act, or an empty list if no server is concerned. */
const act = (kind: Act['kind'], servers: readonly { name: string }[], file?: string): Act[] =>
  servers.length === 0 ? [] : [{ kind, servers: namesOf(servers), file }]

const withSetting = (servers: readonly ServerScan[], key: string, value: string) =>
  servers.filter(({ configuration }) => settingIn(configuration, key) === value)

/** The recorded acts after which a server's tree lacks a part of its own history. */
export function actsOfDamage({ kind, servers: names, range }: Finding, evidence: Evidence): Act[] {
  const servers = those(evidence.servers, names)
  // `older` are the finding's servers that started from an old snapshot. `alike` are any servers with a gap for the same reason.
  const older = servers.filter((server) => fellBack(server, range.first))
  const gaps = evidence.holes.filter(({ cause }) => cause === 'unknown')
  const alike = gaps.flatMap(({ server, first }) => (fellBack(server, first) ? server : []))
  // A purge removes the logs before a snapshot. If that snapshot is gone too, nobody need have deleted a log.
  const lines = servers.flatMap(linesOf).filter((line) => 'zxid' in line && (line.zxid ?? 0n) >= range.first)
  const isPurged = lines.some((line) => line.kind === 'takes snapshot' && line.zxid <= range.last)
  const log = lines.find((line) => line.kind === 'new log' && line.zxid === range.first)
  const isDeleted = kind === 'hole' && log !== undefined && !isPurged && older.length === 0
  const isCut = servers.flatMap(linesOf).some((line) => line.kind === 'sync' && line.by === 'TRUNC')
  return [
    ...actsOnLogs(servers, range.first, evidence),
    ...act('old snapshot', older.length > 0 ? [...older, ...alike] : []),
    ...act('deleted log', isDeleted && !isCut ? servers : [], fileName('log', range.first)),
    ...act('trust empty', withSetting(servers, 'snapshot.trust.empty', 'true')),
  ]
}

/** The recorded acts after which an ensemble continues without some writes. */
export function actsOfLoss(finding: Finding, evidence: Evidence): Act[] {
  const { servers, events, electorate, history } = evidence
  const { first, last } = finding.range
  const holders = finding.kind === 'overwritten' ? finding.former : those(servers, finding.servers)
  const others = servers.filter(({ name }) => !finding.servers.includes(name))
  const alone = holders.filter((server) => servers.length > 1 && ranStandalone(server, first))
  // The supporters of a leader without a quorum, in the epoch that made the writes or in the one that discarded them.
  const small = events
    .filter((event) => event.kind === 'leads')
    .filter(({ epoch }) => electorate.isListed && [epochOf(first), history.excludedBy(last)].includes(epoch))
    .flatMap(({ supporters = [] }) => (electorate.isQuorum(supporters) ? [] : supporters))
  const hasLists = differentLists(servers).length > 0
  const onLogs = actsOnLogs(holders, first, evidence)
  // Restarts at which a server's last zxid fell from `had` to `has`, across the lost range. An act on the logs explains them
  // already.
  const regressions = (onLogs.length > 0 ? [] : servers.flatMap(regressionsOf))
    .filter(({ has, had, isUnrepaired }) => has < last && (isUnrepaired || epochOf(had) === epochOf(last)))
    .filter(({ had, has, mayBeEmpty }) => (had >= first || has === 0n) && (!mayBeEmpty || finding.isCertain))
  const emptied = regressions.filter(({ has }) => has === 0n)
  const origin = act('origin', emptied.length > 0 ? [] : begunLater([...holders, ...others]))
  return [
    ...act('standalone', alone),
    ...(hasLists ? act('lists', servers) : act('small quorum', those(servers, small))),
    ...onLogs,
    ...origin,
    ...(emptied.length > 0 ? act('emptied', emptied) : act('set back', regressions)),
    ...act('forceSync', withSetting(others.length > 0 ? others : holders, 'forceSync', 'no')),
  ]
}

/** Acts that hid a logged transaction from a start: a changed dataLogDir, or a damaged log. */
function actsOnLogs(servers: readonly ServerScan[], zxid: Zxid, { holes }: Evidence): Act[] {
  const moved = servers.filter(({ unusedLogs = [], dropped }) =>
    dropped.some(({ file, last }) => last >= zxid && unusedLogs.some((folder) => file.startsWith(folder))),
  )
  // Apache reads zeroed bytes as the end of a log, and starts. A later epoch shows that the server did run again.
  const damaged = holes
    .filter((hole) => hole.cause === 'damage' && contains(hole, zxid))
    .flatMap(({ server }) => (server.currentEpoch > epochOf(zxid) ? server : []))
  return [...act('dataLogDir', moved, moved[0]?.unusedLogs?.[0]), ...act('damage', damaged)]
}

/** Whether a server can have written a transaction without the others, by its zoo.cfg, its own log or the epoch. */
export function ranStandalone(server: ServerScan, zxid: Zxid): boolean {
  let isAlone = false
  for (const line of linesOf(server)) {
    if (line.kind === 'start' && line.isStandalone === true) isAlone = true
    if (!isAlone || line.kind !== 'looking' || line.zxid === undefined) continue
    if (line.zxid >= zxid && epochOf(line.zxid) === epochOf(zxid)) return true
    isAlone = false
  }
  // An ensemble's epochs begin at 1.
  const isEpochless = epochOf(zxid) === 0 && allRuns(server).some((run) => contains(run, zxid))
  return isAlone || isEpochless || isStandalone(server)
}

/**
 * The servers whose history began (zxid 0x100000001) after another server already had a transaction. `skew` allows for clocks.
 */
export function begunLater(servers: readonly ServerScan[]): ServerScan[] {
  const originOf = ({ runs }: ServerScan) => runs.find(({ first }) => first === makeZxid(1, 1))?.firstTime
  const begins = servers.map((each) => originOf(each) ?? (each.runs[0]?.firstTime ?? Infinity) + skew)
  return servers.filter((server) => (originOf(server) ?? 0) > Math.min(...begins))
}
