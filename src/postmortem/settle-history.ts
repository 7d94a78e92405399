/** Finds the history and the zxid at which most servers can be compared, and compares them there. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { compareServers } from './compare-servers.js'
import { transactionAt } from './files/read-transactions.js'
import type { Scanned } from './files/scan-server.js'
import type { Reading } from './files/server-files.js'
import { History } from './history.js'
import { later } from './ranges.js'
import type { ReplayPlan } from './replay.js'

/** @param apart servers with a history of their own @param wanted znodes whose states are asked for */
export function settleHistory(
  servers: readonly Scanned[],
  apart: ReadonlySet<string>,
  reading: Reading,
  wanted: readonly string[],
) {
  const attempt = (history: History, target: Zxid) => {
    const ordered = [history.newest, ...servers.filter((server) => server !== history.newest)]
    const plan: ReplayPlan = { history, target, runs: ordered.flatMap(({ runs }) => runs), reading }
    return { plan, comparison: compareServers(ordered, plan, apart, wanted) }
  }
  const isUnbroken = (server: Scanned, last: Zxid, next: Zxid): boolean => {
    if (server.log?.lines.some((line) => line.kind === 'sync' && line.by === 'TRUNC' && line.to === last))
      return true
    // An epoch often begins with a session's transaction, which leaves the tree's digest as it is.
    const [before, after] = [last, next].map((zxid) => transactionAt(zxid, server.runs, reading)?.digest)
    return before !== undefined && before.low === after?.low && before.high === after.high
  }
  const history = new History(servers, { isUnbroken })
  let best = attempt(history, history.head)
  // A copy of a running server can have a snapshot that is later than all logs.
  const logged = best.plan.runs.reduce(
    (most, { last }) => (last <= history.head ? later(most, history.upTo(last)) : most),
    0n,
  )
  if (best.comparison.uncompared.length > 0 && logged > 0n && logged < history.head) {
    const other = attempt(history, logged)
    if (other.comparison.compared.length > best.comparison.compared.length) best = other
  }
  // Where logs differ, the digests of later transactions show which of them the leader had.
  const leaders = best.comparison.compared
    .filter(({ agreesWithLeader }) => agreesWithLeader === true)
    .map(({ server }) => server)
  if (best.comparison.differing.size === 0) return best
  const isRefuted = (server: Scanned, epoch: number) =>
    best.comparison.compared.some((each) => each.server === server && each.refuted.has(epoch))
  const byLeader = new History(servers, { trusted: leaders, isRefuted, isUnbroken })
  const ends = ({ segments }: History) => segments.map(({ last }) => last).join()
  return ends(byLeader) === ends(history) ? best : attempt(byLeader, best.plan.target)
}
