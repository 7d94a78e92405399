/**
 * Invariant checks of `postmortem.ts`: finds files that contradict the reconstructed history, or the lemmas of `spec/proof` about
 * disks.
 *
 * `fault` builds a certain finding, and `finding` a suspicion. `history.head` is the ensemble's newest zxid, and
 * `history.upTo(last)` a server's newest without discarded transactions. `unshown` is a write in one server's files that the
 * newest tree doesn't show.
 */
import { counterOf, epochOf, makeZxid } from '../../core/tree/zxid.js'
import { outlastsSyncLimit, signOfCommit, timeOf, winningVote } from '../commit-evidence.js'
import type { ComparedServer } from '../compare-servers.js'
import { newestCandidate } from '../electorate.js'
import type { Evidence } from '../evidence.js'
import { hasFiles, type ServerScan } from '../files/scan-server.js'
import { sidesOf } from '../log-traces.js'
import { byZxid, overlap } from '../ranges.js'
import { groupBy } from '../group-by.js'
import { namesOf } from '../server-names.js'
import { fault, type Finding, finding } from './finding.js'

export function* brokenHistory(evidence: Evidence): Generator<Finding> {
  const { servers, history, conflict, compared, runs } = evidence
  for (const { former, conflict } of evidence.overwritten)
    yield fault(
      namesOf(former),
      { first: conflict.zxid, last: former[0]!.last },
      { kind: 'overwritten', former },
    )
  if (conflict === undefined) yield* [...epochsWithoutHistory(evidence), ...minority(evidence)]
  else yield fault(sidesOf(conflict).flat(), conflict.zxid, { kind: 'conflict', sides: sidesOf(conflict) })
  for (const { server, unconfirmed: path } of compared)
    if (path !== undefined) yield finding([server.name], server.last, { kind: 'unshown', path })
  for (const { server, path, range } of evidence.unshown) {
    // The write is in a former dataLogDir and newer than the whole history, so no later write can have undone it.
    const isCertain = range.first > history.head && (server.unusedLogs ?? []).length > 0
    yield finding([server.name], range, { kind: 'unshown', path, isCertain })
  }
  const empty = namesOf(servers.filter((server) => !hasFiles(server)))
  if (empty.length > 0 && history.head > 0n) yield finding(empty, history.head, { kind: 'empty' })
  // Without any log, only a snapshot from the very start of an epoch (counter 0) is unsuspicious.
  const logless = servers.find((each) => hasFiles(each) && (each.last === 0n || counterOf(each.last) > 0n))
  if (runs.length === 0 && logless) yield finding(namesOf(servers), history.head, { kind: 'no logs' })
}

/**
 * Finds servers whose tree contradicts the digest in a transaction, which is that of the leader's tree. A server is excused if
 * the leader had the same history but a bad tree: the leader is among `wrong`, or has since got a SNAP.
 * @param wrong the servers whose trees are already known to be wrong
 */
export function* wrongDigests(wrong: readonly string[], evidence: Evidence): Generator<Finding> {
  const { compared, events, history } = evidence
  const isSuspect = ({ server, wrongDigest }: ComparedServer): boolean => {
    if (wrongDigest === undefined || wrong.includes(server.name)) return false
    const vote = winningVote(epochOf(wrongDigest), events)
    if (vote?.zxid === undefined || vote.zxid >= wrongDigest || history.excludes(vote.zxid)) return true
    const since = events.filter((event) => event.server === vote.server && event.time > vote.time)
    return (
      !wrong.includes(vote.server) && !since.some((event) => event.kind === 'sync' && event.by === 'SNAP')
    )
  }
  for (const alike of groupBy(compared.filter(isSuspect), ({ wrongDigest }) => wrongDigest))
    yield finding(namesOf(alike.map(({ server }) => server)), alike[0].wrongDigest!, { kind: 'digest' })
}

/** BROADCAST-47: a voter that has joined an epoch has that epoch's history on disk. */
function* epochsWithoutHistory({ servers, history, electorate }: Evidence): Generator<Finding> {
  for (const { name, last, currentEpoch: epoch } of servers) {
    if (epoch <= epochOf(last) || last === 0n || !electorate.mayLead(name)) continue
    // The history before an epoch is certain only if the epoch has transactions, or the newest server has joined it.
    const hasWrites = history.segments.some((each) => each.epoch === epoch && each.first <= each.last)
    const [missing] = history.between(history.upTo(last), makeZxid(epoch)) ?? []
    if (missing !== undefined && (hasWrites || history.newest.currentEpoch === epoch))
      yield finding([name], missing, { kind: 'epoch without history', epoch })
  }
}

/**
 * Finds committed writes that a quorum lacks, against PROOF-41. Folders that were merely copied earlier look the same. So a
 * finding needs another sign: an empty quorum, an old epoch, missing logs, or activity after the write.
 */
function* minority({ servers, history, electorate, events, reading }: Evidence): Generator<Finding> {
  const upTo = (zxid: bigint) => servers.filter(({ last }) => history.upTo(last) <= zxid)
  const ends = servers.map(({ last }) => history.upTo(last)).sort(byZxid)
  // `reached` is the lowest zxid that a whole quorum hasn't passed, and `tail` the history right after it.
  const reached = ends.find((end) => electorate.isQuorum(namesOf(upTo(end)))) ?? history.head
  const [tail] = history.segments.flatMap(
    (each) => overlap(each, { first: reached + 1n, last: each.last }) ?? [],
  )
  if (tail === undefined) return
  const lacking = upTo(reached).filter(({ name }) => electorate.mayLead(name))
  const holders = servers.filter(({ last }) => history.upTo(last) > reached)
  // A server's logs normally reach its newest snapshot. A single snapshot is exempt: that is what a SNAP leaves on zoospec's
  // server.
  const lacksLogs = ({ runs, snapshotFiles, last }: ServerScan) =>
    snapshotFiles.length > 1 && counterOf(last) !== 0n && runs.every((run) => run.last < last)
  const written = timeOf(tail, holders, reading) ?? Infinity
  const isLater = (server: ServerScan) =>
    !hasFiles(server) || events.some((event) => event.server === server.name && event.time > written)
  const isCommitted = () =>
    newestCandidate(servers, history, electorate) === undefined ||
    outlastsSyncLimit(tail, history.newest, reading) ||
    signOfCommit(tail, holders, () => true, reading) !== undefined
  const lacksEpoch = lacking.every(({ currentEpoch }) => currentEpoch < epochOf(history.head))
  const isEmpty = reached === 0n && history.head > makeZxid(1, 1)
  if (isEmpty || lacksEpoch || lacking.some(lacksLogs) || (lacking.some(isLater) && isCommitted()))
    yield finding(namesOf(lacking), tail.first, { kind: 'minority', holders: namesOf(holders) })
}
