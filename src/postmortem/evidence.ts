/** The first phase of `postmortem.ts`: scans the files, reconstructs the committed history, and compares the trees. All findings use its result. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { compareServers } from './compare-servers.js'
import { electorateOf } from './electorate.js'
import { transactionAt } from './files/read-transactions.js'
import { visitSnapshot } from './files/read-writes.js'
import { type ServerScan, scanServer } from './files/scan-server.js'
import type { ReadOptions, ServerFiles } from './files/server-files.js'
import { History } from './history.js'
import { holesOf, repetitionsOf, sidesOf } from './log-traces.js'
import { currentMembers } from './members.js'
import { setAsideOverwritten } from './overwritten.js'
import { contains, later, type Range } from './ranges.js'
import type { ReplayPlan } from './replay.js'
import { eventsOf } from './server-logs/merge-events.js'

export type Evidence = Readonly<ReturnType<typeof gatherEvidence>>

export function gatherEvidence(
  files: readonly ServerFiles[],
  options: ReadOptions,
  path: string | undefined,
) {
  const servers = files.map((each) => scanServer(each, options))
  // A `conflict` is a zxid with different transactions on different servers. With one, there is no common history to have holes
  // in.
  const { conflict, overwritten } = setAsideOverwritten(servers)
  const apart = new Set(conflict && sidesOf(conflict).flat())
  const { plan, comparison } = settleHistory(servers, apart, options, path)
  const members = currentMembers(plan.history.newest, servers, comparison.storedMembers)
  const holes = conflict === undefined ? servers.flatMap((server) => holesOf(server, plan.history)) : []
  const traces = { conflict, overwritten, holes, repetitions: servers.flatMap(repetitionsOf) }
  const electorate = electorateOf(members, servers)
  return { ...plan, ...comparison, ...traces, servers, members, electorate, events: eventsOf(servers) }
}

/**
 * Finds the history and the zxid at which most servers can be compared, and compares them there.
 * @param apart servers with a history of their own @param wanted a znode whose states are asked for
 */
function settleHistory(
  servers: readonly ServerScan[],
  apart: Set<string>,
  reading: ReadOptions,
  wanted?: string,
) {
  const attempt = (history: History, target: Zxid) => {
    const ordered = [history.newest, ...servers.filter((server) => server !== history.newest)]
    const plan: ReplayPlan = { history, target, runs: ordered.flatMap(({ runs }) => runs), reading }
    return { plan, comparison: compareServers(ordered, plan, apart, wanted) }
  }
  // Whether `next` directly followed `last`, with no SNAP in between: a TRUNC to `last` or equal digests show that.
  const isUnbroken = (server: ServerScan, last: Zxid, next: Zxid): boolean => {
    if (server.log?.lines.some((line) => line.kind === 'sync' && line.by === 'TRUNC' && line.to === last))
      return true
    // An epoch often begins with a session's transaction, which leaves the tree's digest as it is.
    const [before, after] = [last, next].map((zxid) => transactionAt(zxid, server.runs, reading)?.digest)
    return before !== undefined && before.low === after?.low && before.high === after.high
  }
  // Whether the server's next snapshot has a write from this range.
  const hasChange = (server: ServerScan, range: Range): boolean => {
    const file = server.snapshotFiles.find(({ zxid }) => zxid > range.last)
    let isFound = false
    if (file !== undefined)
      visitSnapshot({ ...file, server }, reading, (_, { mzxid }) => (isFound ||= contains(range, mzxid)))
    return isFound
  }
  const history = new History(servers, { isUnbroken, hasChange })
  let best = attempt(history, history.head)
  // A copy of a running server can have a snapshot beyond all logs, which the others can't reach. Then try the logs' end instead.
  const logged = best.plan.runs.reduce(
    (max, { last }) => (last <= history.head ? later(max, history.upTo(last)) : max),
    0n,
  )
  if (best.comparison.uncompared.length > 0 && logged > 0n && logged < history.head) {
    const other = attempt(history, logged)
    if (other.comparison.compared.length > best.comparison.compared.length) best = other
  }
  // If trees differ, the majority may be wrong. Rebuild the history, trusting the servers that match the leader's digests.
  const likeLeader = best.comparison.compared
    .filter(({ agreesWithLeader }) => agreesWithLeader === true)
    .map(({ server }) => server)
  if (best.comparison.differing.size === 0) return best
  const isRefuted = (server: ServerScan, epoch: number) =>
    best.comparison.compared.some((each) => each.server === server && each.refuted.has(epoch))
  const byLeader = new History(servers, { trusted: likeLeader, isRefuted, isUnbroken, hasChange })
  const ends = ({ segments }: History) => segments.map(({ last }) => last).join()
  return ends(byLeader) === ends(history) ? best : attempt(byLeader, best.plan.target)
}
