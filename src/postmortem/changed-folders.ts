/** Traces that the protocol can't have left, so that somebody must have changed a folder. The rules are the lemmas of `spec/proof`. */
import { counterOf, epochOf, formatHex, makeZxid } from '../core/tree/zxid.js'
import { fileName } from '../server/storage/names.js'
import { givingOneList } from './advice.js'
import { hasFiles, type Scanned } from './files/scan-server.js'
import type { Traces } from './causes.js'
import { outlastsSyncLimit, signOfCommit } from './commit-evidence.js'
import { ofCutCommits } from './cut-commits.js'
import { newestCandidate } from './electorate.js'
import type { Reading } from './files/server-files.js'
import { differentLists } from './members.js'
import {
  actOfRegressions,
  evidentAct,
  formatLists,
  ranStandalone,
  regressionsOf,
  rolledBack,
} from './operator-acts.js'
import { ofUnconfirmed } from './lost-commits.js'
import { byZxid, contains, later } from './ranges.js'
import type { Cause } from './report.js'
import { doing, inOrder, named, namesOf } from './server-names.js'

const copyAgain = 'copies of running servers can look the same, so stop them and copy again'

/** The traces that need no lost transaction in a file. */
export function otherChanges(traces: Traces, reading: Reading): Cause[] {
  return [
    ...ofCutCommits(traces),
    ...ofRegressions(traces),
    ...ofMissingLogs(traces),
    ...traces.servers.flatMap(ofRecreatedLog),
    ...ofStandalone(traces),
    ...ofMinority(traces, reading),
    ...ofUnconfirmed(traces),
    ...ofLists(traces),
    ...ofTwoLeaders(traces),
    ...ofEmpty(traces),
  ]
}

function ofRegressions({ servers }: Traces): Cause[] {
  const all = servers.flatMap(regressionsOf)
  const found = all.filter(({ isUnrepaired }) => isUnrepaired)
  const [first] = found
  if (first === undefined) return []
  const { server, had, has } = first
  // The others may have lost as much, though the leader had more than they.
  const alike = all.filter((each) => each.has !== 0n && epochOf(each.had) === epochOf(had))
  return [
    {
      trace: `by its log, server ${server} had ${formatHex(had)}, started again with ${has === 0n ? 'nothing' : formatHex(has)}, and never got it back`,
      bugs: [],
      isLikely: false,
      needsChoice: true,
      rule: 'PROOF-38',
      zxid: had,
      servers: inOrder(found.map((each) => each.server)),
      act: actOfRegressions([...found, ...alike])!,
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
  const all = missing.map(({ server }) => server)
  const others = namesOf(all.filter((server) => !alike.includes(server)))
  const more = others.length === 0 ? '' : `, and so is the newest log of ${named(others)}`
  // A server has its epoch on disk before it logs a transaction of it.
  const wentBack = missing.every(({ server, zxid }) => server.currentEpoch < epochOf(zxid))
  const likely = !all.some(hasFiles)
    ? `${doing(namesOf(all), 'was', 'were')} emptied, or dataDir is not among these folders`
    : wentBack
      ? `${doing(namesOf(all), 'was', 'were')} rolled back, or restored from a backup`
      : act
  return [
    {
      trace: `${fileName('log', first.zxid)} is missing, which ${named(namesOf(alike))} created${more}`,
      ...about,
      servers: namesOf(all),
      zxid: first.zxid,
      warning,
      ...(isCertain
        ? { act: likely }
        : { doubt: `${likely}; or the folder was copied before the server’s own log` }),
    },
  ]
}

/** The trees can agree though all servers have lost the same writes. The digest in a transaction shows its leader's tree. */
export function ofWrongDigest({ compared }: Traces): Cause[] {
  const zxid = compared.find(({ wrongDigest }) => wrongDigest !== undefined)?.wrongDigest
  if (zxid === undefined) return []
  const alike = compared.filter(({ wrongDigest }) => wrongDigest === zxid).map(({ server }) => server)
  const names = namesOf(alike)
  const beginsLog = alike.some(({ runs }) => runs.some(({ first }) => first === zxid))
  return [
    {
      trace: `by the digest in ${formatHex(zxid)}, the leader had another tree than the files of ${named(names)} give`,
      rule: 'PROOF-38',
      servers: names,
      zxid,
      bugs: [],
      isLikely: false,
      ...(beginsLog
        ? {
            doubt: 'earlier files were deleted or replaced, or are missing from this copy',
            warning: 'Look for those files in your backups.',
          }
        : { doubt: 'a snapshot was replaced or lacks writes, or the leader’s own tree was wrong' }),
    },
  ]
}

/** A standalone server has no leader that would send it the transactions of a lost log again. */
function ofRecreatedLog({ name, log }: Scanned): Cause[] {
  const lines =
    log?.lines.filter(({ kind }) => kind === 'start' || kind === 'new log').sort((a, b) => a.time - b.time) ??
    []
  let [newest, isRestartedAlone] = [-1n, false]
  for (const line of lines) {
    if (line.kind === 'new log' && isRestartedAlone && line.zxid === newest)
      return [
        {
          trace: `by its log, server ${name} created ${fileName('log', newest)} again after a restart`,
          rule: 'PROOF-38',
          servers: [name],
          zxid: newest,
          bugs: [],
          isLikely: false,
          doubt: 'the first file was deleted with its writes, unless a crash had left it empty',
          warning: 'Look for that file in your backups.',
        },
      ]
    if (line.kind === 'new log') newest = line.zxid
    isRestartedAlone = line.kind === 'start' && line.isStandalone === true
  }
  return []
}

/** Members have no transactions of epoch 0, unless they began as one server. Then all have them. */
function ofStandalone({ servers, history }: Traces): Cause[] {
  const alone = servers
    .filter(({ configuration }) => configuration !== undefined)
    .filter((server) => ranStandalone({ ...server, log: undefined, runs: [] }))
  if (alone.length === 0 || alone.length === servers.length) return []
  // It writes with zxids that the ensemble uses too. A leader can't tell, so a member's log has to show the same transaction.
  const runs = servers.filter((server) => !alone.includes(server)).flatMap((server) => server.runs)
  const needsChoice = alone.some(
    ({ last }) => counterOf(last) !== 0n && !runs.some((run) => contains(run, last)),
  )
  return [
    {
      trace: `the zoo.cfg of ${named(namesOf(alone))} lists no members, so it runs standalone and joins no leader`,
      rule: 'BROADCAST-85',
      servers: namesOf(alone),
      zxid: history.head,
      bugs: [],
      isLikely: false,
      ...(needsChoice ? { needsChoice } : {}),
      repair: {
        text: `Stop ${named(namesOf(alone))}, and add the lines server.N of the other servers.`,
        commands: [],
      },
    },
  ]
}

/** PROOF-41: a quorum has each committed write. */
function ofMinority(traces: Traces, reading: Reading): Cause[] {
  const { servers, history, conflict, electorate } = traces
  const behindFirst = servers
    .filter(({ name }) => electorate.mayLead(name))
    .sort((a, b) => byZxid(history.upTo(a.last), history.upTo(b.last)))
  const lacking = behindFirst
    .map((_, at) => behindFirst.slice(0, at + 1))
    .find((some) => electorate.isQuorum(namesOf(some)))
  if (conflict !== undefined || lacking === undefined) return []
  const reached = history.upTo(lacking.at(-1)!.last)
  const holders = servers.filter(({ last }) => history.upTo(last) > reached)
  const tail = history.segments
    .map(({ first, last }) => ({ first: later(first, reached + 1n), last }))
    .filter(({ first, last }) => first <= last)
  if (tail.length === 0) return []
  const isEmpty = reached === 0n && history.head > makeZxid(1, 1)
  // A server's logs reach its own snapshots. After a SNAP, zoospec's server has only that one.
  const lacksLogs = lacking.some(
    ({ runs, snapshotFiles, last }) =>
      snapshotFiles.length > 1 && counterOf(last) !== 0n && runs.every((run) => run.last < last),
  )
  const voter = newestCandidate(servers, history, electorate)
  const sign =
    tail.length > 1 ||
    // No election brings them back, and an observer is told of committed writes only.
    voter === undefined ||
    isEmpty ||
    lacksLogs ||
    outlastsSyncLimit(tail[0]!, history.newest, reading) ||
    signOfCommit(tail[0]!, holders, () => true, reading) !== undefined
  if (!sign) return []
  const names = namesOf(behindFirst.filter(({ last }) => history.upTo(last) <= reached))
  const emptied = isEmpty ? names : namesOf(lacking.filter((server) => !hasFiles(server)))
  const act =
    evidentAct(holders, servers) ??
    (emptied.length > 0 ? `${doing(emptied, 'was', 'were')} emptied` : rolledBack(names))
  return [
    {
      trace: `${doing(names, 'is', 'are')} a quorum without the committed writes after ${formatHex(reached)}, which ${doing(namesOf(holders), 'has', 'have')}`,
      bugs: [],
      isLikely: false,
      rule: 'PROOF-41',
      servers: names,
      zxid: tail[0]!.first,
      doubt: `${act}; ${copyAgain}`,
      warning: `Don't let ${named(names)} elect a leader${voter === undefined ? '' : ` without server ${voter.name}`}: epoch ${epochOf(history.head)} would be lost.`,
      repair: { text: 'Stop all servers.', commands: [] },
    },
  ]
}

function ofLists({ servers, history }: Traces): Cause[] {
  const lists = differentLists(servers)
  if (lists.length === 0) return []
  return [
    {
      trace: formatLists(lists),
      rule: 'RECONFIGURATION-84',
      servers: namesOf(servers),
      zxid: history.head,
      bugs: [],
      isLikely: false,
      doubt: 'that is safe only during a rolling change in which any two quorums share a server',
      repair: givingOneList,
    },
  ]
}

/** PROOF-34: an epoch has one leader, and only once. */
function ofTwoLeaders({ servers, events }: Traces): Cause[] {
  const leads = events.flatMap((event) => (event.kind === 'leads' ? [event] : []))
  const firsts = new Map(leads.toReversed().map((event) => [event.epoch, event]))
  // A log may be given twice.
  const second = leads.find(({ epoch, time }) => firsts.get(epoch)!.time !== time)
  if (second === undefined) return []
  const first = firsts.get(second.epoch)!
  const names = inOrder([first.server, second.server])
  const act = evidentAct(
    servers.filter(({ name }) => name === first.server),
    servers,
    true,
  )
  return [
    {
      trace: `by the servers’ logs, epoch ${second.epoch} began twice, led by ${named(names)}`,
      rule: 'PROOF-34',
      servers: names,
      zxid: makeZxid(second.epoch),
      bugs: [],
      isLikely: false,
      doubt: `${act ?? 'a quorum was emptied or rolled back'}, so writes of the first time may be gone`,
    },
  ]
}

/** An empty server votes for any other, so it must not meet one that is behind. */
function ofEmpty({ servers, history }: Traces): Cause[] {
  const names = namesOf(servers.filter((server) => !hasFiles(server)))
  if (names.length === 0 || history.head === 0n) return []
  return [
    {
      trace: `${doing(names, 'has', 'have')} no data`,
      rule: 'PROOF-41',
      servers: names,
      zxid: history.head,
      bugs: [],
      isLikely: false,
      doubt: 'that is right for a new member; an emptied one has forgotten what it acknowledged',
    },
  ]
}
