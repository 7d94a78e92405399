/** Traces that the protocol can't have left, so that somebody must have changed a folder. The rules are the lemmas of `spec/proof`. */
import { counterOf, epochOf, formatHex, makeZxid } from '../core/tree/zxid.js'
import { fileName } from '../server/storage/names.js'
import type { Traces } from './causes.js'
import { signOfCommit } from './commit-evidence.js'
import type { Discarded } from './discarded.js'
import type { Scanned } from './files/scan-server.js'
import type { Reading } from './files/server-files.js'
import { differentLists, isMajority } from './members.js'
import {
  actOfRegressions,
  evidentAct,
  formatLists,
  ranStandalone,
  regressionsOf,
  rolledBack,
} from './operator-acts.js'
import type { Overwritten } from './overwritten.js'
import { byZxid, formatRange, later } from './ranges.js'
import type { Cause } from './report.js'
import { doing, inOrder, named } from './server-names.js'

const namesOf = (servers: readonly Scanned[]): string[] => servers.map(({ name }) => name)
const those = ({ servers }: Traces, names: readonly string[]) =>
  servers.filter(({ name }) => names.includes(name))
const othersOf = ({ servers }: Traces, names: readonly string[]) =>
  namesOf(servers).filter((name) => !names.includes(name))
const byOperator = { bugs: [], isLikely: false, needsChoice: true } as const
const copyAgain = 'copies of running servers can look the same, so stop them and copy again'

/** A server that rejoins is truncated, or gets a snapshot. */
function warningFor(holders: readonly Scanned[], epoch: number): Pick<Cause, 'warning'> {
  const waiting = namesOf(holders.filter(({ currentEpoch }) => currentEpoch < epoch))
  return waiting.length === 0
    ? {}
    : { warning: `Keep ${named(waiting)} away from the others: joining them erases what they lack.` }
}

/** PROOF-41: a later epoch has each committed write. Undefined if a bug is likelier than an operator. */
export function ofLostCommit(lost: Discarded, traces: Traces): Cause | undefined {
  const holders = those(traces, lost.servers)
  const others = othersOf(traces, lost.servers)
  const act =
    evidentAct(holders, traces.servers) ??
    (lost.isOnQuorum ? undefined : rolledBack(others.length > 0 ? others : lost.servers))
  if (act === undefined) return undefined
  const sign = lost.sign === undefined ? '' : ` (${lost.sign})`
  return {
    trace: `epoch ${lost.epoch} began without ${formatRange(lost)}, which ${named(lost.servers)} had committed${sign}`,
    ...{ ...byOperator, rule: 'PROOF-41', servers: lost.servers, zxid: lost.first, act },
    ...warningFor(holders, lost.epoch),
  }
}

/** Proposals that too few servers have look the same as committed writes that the other servers have lost. */
export function ofUnproven(open: Discarded, traces: Traces): Cause {
  const holders = those(traces, open.servers)
  const others = othersOf(traces, open.servers)
  const act = evidentAct(holders, traces.servers)
  return {
    trace: `${traces.history.excludes(open.last) ? `epoch ${open.epoch}` : 'a later epoch'} began without ${formatRange(open)}, which ${doing(open.servers, 'has', 'have')}`,
    ...{ ...byOperator, rule: 'PROOF-41', servers: open.servers, zxid: open.first },
    doubt: `no client was told of that, unless ${act ?? (others.length > 0 ? rolledBack(others) : 'folders were changed')}`,
    wanted:
      'whether a folder was changed; the other servers’ own logs at level INFO (--log) show if they ran throughout',
    ...warningFor(holders, open.epoch),
  }
}

/** PROOF-34: an epoch has one leader, and so a zxid one transaction. */
export function ofOverwritten({ conflict, former }: Overwritten, { servers }: Traces): Cause {
  const names = inOrder(namesOf(former))
  const others = namesOf(servers).filter((name) => !names.includes(name))
  return {
    trace: `another history has replaced that of ${named(names)}, which only older files have, from ${formatHex(conflict.zxid)} to ${formatHex(former[0]!.last)}`,
    ...{ ...byOperator, rule: 'PROOF-34', servers: names, zxid: conflict.zxid },
    act: evidentAct(former, servers, true) ?? rolledBack(others.length > 0 ? others : names),
    warning: 'Stop all purging: it deletes those older files.',
  }
}

/** The traces that need no lost transaction in a file. */
export function otherChanges(traces: Traces, voters: readonly string[], reading: Reading): Cause[] {
  return [
    ...ofRegressions(traces),
    ...ofMissingLogs(traces),
    ...ofStandalone(traces),
    ...ofMinority(traces, voters, reading),
    ...ofUnconfirmed(traces),
    ...ofLists(traces),
  ]
}

function ofRegressions({ servers }: Traces): Cause[] {
  const found = servers.flatMap(regressionsOf).filter(({ isUnrepaired }) => isUnrepaired)
  const [first] = found
  if (first === undefined) return []
  const { server, had, has } = first
  return [
    {
      trace: `by its log, server ${server} had ${formatHex(had)}, started again with ${has === 0n ? 'nothing' : formatHex(has)}, and no leader gave it back`,
      ...{ ...byOperator, rule: 'PROOF-38', servers: inOrder(found.map((each) => each.server)), zxid: had },
      act: actOfRegressions(found)!,
    },
  ]
}

/** A purge keeps the logs from the newest snapshot on. */
function ofMissingLogs({ servers }: Traces): Cause[] {
  const missing = servers.flatMap((server) => {
    const lines = server.log?.lines.toSorted((a, b) => a.time - b.time) ?? []
    const last = lines.findLast(
      (line) => line.kind === 'new log' || (line.kind === 'sync' && line.by !== 'DIFF'),
    )
    if (
      last?.kind !== 'new log' ||
      last.zxid <= server.last ||
      server.problems.some((each) => each.includes(fileName('log', last.zxid)))
    )
      return []
    return [{ server, zxid: last.zxid }]
  })
  const about = { bugs: [], isLikely: false, rule: 'PROOF-38' }
  const warning =
    'A server that still runs may have these writes in memory only. Save its tree first, from its admin server (docs/backup.md) or with a client.'
  const act = 'the files were deleted, or dataLogDir is not among these folders'
  const [first] = missing
  if (first === undefined) {
    const isLogless = servers.every(({ runs }) => runs.length === 0)
    const [newest] = servers
      .filter(({ last }) => last === 0n || counterOf(last) !== 0n)
      .sort((a, b) => byZxid(b.last, a.last))
    if (!isLogless || newest === undefined || newest.snapshotFiles.length === 0) return []
    const trace = `no folder has a transaction log after the snapshot ${formatHex(newest.last)}`
    return [
      {
        ...about,
        trace,
        servers: namesOf(servers),
        zxid: newest.last,
        doubt: `no client has written since, or ${act}`,
        warning,
      },
    ]
  }
  const alike = missing.filter(({ zxid }) => zxid === first.zxid).map(({ server }) => server)
  const isCertain = alike.every(
    ({ runs, configuration }) => runs.length === 0 && !/^\s*dataLogDir/m.test(configuration ?? ''),
  )
  return [
    {
      trace: `${fileName('log', first.zxid)} is missing, which ${named(namesOf(alike))} created`,
      ...{ ...about, servers: namesOf(alike), zxid: first.zxid, warning },
      ...(isCertain ? { act } : { doubt: `${act}; or the folder was copied before the server’s own log` }),
    },
  ]
}

/** Members have no transactions of epoch 0, unless they began as one server. Then all have them. */
function ofStandalone({ servers, history }: Traces): Cause[] {
  const alone = servers
    .filter(({ configuration }) => configuration !== undefined)
    .filter((server) => ranStandalone({ ...server, log: undefined, runs: [] }))
  if (alone.length === 0 || alone.length === servers.length) return []
  return [
    {
      trace: `the zoo.cfg of ${named(namesOf(alone))} lists no members, so it runs standalone and joins no leader`,
      ...{ rule: 'BROADCAST-85', servers: namesOf(alone), zxid: history.head, bugs: [], isLikely: false },
      repair: {
        text: `Give ${named(namesOf(alone))} the lines server.N of the other servers.`,
        commands: [],
      },
    },
  ]
}

/** PROOF-41: a quorum has each committed write. */
function ofMinority(traces: Traces, voters: readonly string[], reading: Reading): Cause[] {
  const { servers, history, conflict } = traces
  const behindFirst = servers
    .filter(({ name }) => voters.includes(name))
    .sort((a, b) => byZxid(history.upTo(a.last), history.upTo(b.last)))
  const lacking = behindFirst.slice(0, Math.floor(voters.length / 2) + 1)
  if (conflict !== undefined || !isMajority(namesOf(lacking), voters)) return []
  const reached = history.upTo(lacking.at(-1)!.last)
  const holders = servers.filter(({ last }) => history.upTo(last) > reached)
  const tail = history.segments
    .map(({ first, last }) => ({ first: later(first, reached + 1n), last }))
    .filter(({ first, last }) => first <= last)
  if (tail.length === 0) return []
  const isEmpty = reached === 0n && history.head > makeZxid(1, 1)
  const sign =
    tail.length > 1 || isEmpty || signOfCommit(tail[0]!, holders, () => true, reading) !== undefined
  if (!sign) return []
  const names = namesOf(lacking)
  const act =
    evidentAct(holders, servers) ?? (isEmpty ? `${doing(names, 'was', 'were')} emptied` : rolledBack(names))
  return [
    {
      trace: `${doing(names, 'is', 'are')} a quorum without the committed writes after ${formatHex(reached)}, which ${doing(namesOf(holders), 'has', 'have')}`,
      ...{ bugs: [], isLikely: false, rule: 'PROOF-41', servers: names, zxid: tail[0]!.first },
      doubt: `${act}; ${copyAgain}`,
      warning: `Don't let ${named(names)} elect a leader without server ${history.newest.name}: epoch ${epochOf(history.head)} would be lost.`,
      repair: {
        text: `Stop all servers. Start server ${history.newest.name} first, and then the others, each when the one before it runs. Once a quorum runs, wait until it serves.`,
        commands: [],
      },
    },
  ]
}

function ofUnconfirmed(traces: Traces): Cause[] {
  return traces.compared.flatMap(({ server, unconfirmed }): Cause[] => {
    if (unconfirmed === undefined) return []
    const act = evidentAct([server], traces.servers)
    return [
      {
        trace: `server ${server.name} is behind, and the others show no trace of its change of ${unconfirmed}`,
        ...{ ...byOperator, rule: 'PROOF-41', servers: [server.name], zxid: server.last },
        doubt: act ?? 'later writes may have undone it, and the logs that would tell are purged',
        ...warningFor([server], Infinity),
      },
    ]
  })
}

function ofLists({ servers, history }: Traces): Cause[] {
  const lists = differentLists(servers)
  if (lists.length === 0) return []
  return [
    {
      trace: formatLists(lists),
      ...{
        rule: 'RECONFIGURATION-84',
        servers: namesOf(servers),
        zxid: history.head,
        bugs: [],
        isLikely: false,
      },
      doubt: 'that is safe only during a rolling change in which any two quorums share a server',
      repair: { text: 'Give all servers one list of members.', commands: [] },
    },
  ]
}
