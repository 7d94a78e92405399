/** Tells from the files of an ensemble's servers whether they agree, what was lost, and how that came about. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { adviceFor } from './advice.js'
import { ofHole, type Traces } from './causes.js'
import { ofWrongDigest, otherChanges } from './changed-folders.js'
import { type Comparison, compareServers } from './compare-servers.js'
import { discardedOf, endsOf, wasCommitted } from './discarded.js'
import { distinctTrees } from './distinct-trees.js'
import { electorateOf, newestCandidate } from './electorate.js'
import { explainAll } from './explain-differences.js'
import { failingStarts } from './failing-starts.js'
import { type Piece, transactionAt } from './files/read-transactions.js'
import { type Scanned, scanServer, type Run } from './files/scan-server.js'
import type { Reading, ServerFiles } from './files/server-files.js'
import { History } from './history.js'
import { knownBugs } from './known-bugs.js'
import { holesOf, repetitionsOf, unfoundedRuns } from './log-traces.js'
import { ofLostCommit, ofOverwritten, ofUnproven, ofUnshown } from './lost-commits.js'
import { pathsChangedBy, pathsIn } from './lost-writes.js'
import { absentMembers, currentMembers, differentLists, votersIn } from './members.js'
import { allOrphans, epochsWithoutHistory, ofConflict, ofLoss, ofOrphan } from './other-faults.js'
import { formerState, type Overwritten, setAsideOverwritten, statesBeforeSnaps } from './overwritten.js'
import { contains, later } from './ranges.js'
import type { ReplayPlan } from './replay.js'
import { type Cause, type Report, reportFormat } from './report.js'
import { eventsOf } from './server-logs/merge-events.js'
import { inOrder } from './server-names.js'
import { tellStory } from './tell-story.js'
import { epochsOf } from './time-line.js'
import { rank, unknownsOf, verdictOf } from './verdict.js'

/** The report, and what is needed to read the files again. */
export interface Postmortem {
  readonly report: Report
  readonly servers: readonly Scanned[]
  /** Servers with the files that they had before they lost writes. */
  readonly former: readonly Scanned[]
  readonly overwritten: readonly Overwritten[]
  /** Parts of logs that the trees may not show. */
  readonly loose: readonly Piece[]
  readonly plan: ReplayPlan
}

const mostSuspects = 10_000

/** @param path a znode whose story is wanted */
export function postmortem(files: readonly ServerFiles[], reading: Reading, path?: string): Postmortem {
  const servers = files.map((each) => scanServer(each, reading))
  const { conflict, overwritten } = setAsideOverwritten(servers)
  const split = conflict?.sides.map((runs) => inOrder(runs.map(({ server }) => server.name)))
  const repetitions = servers.flatMap(repetitionsOf)
  // If every server has replayed a repetition, or got such a tree, they agree and are wrong.
  const replayedLast = repetitions.filter(({ last, after }) => last < after)
  const suspects = new Set(replayedLast.flatMap((each) => pathsIn(each, servers, reading, mostSuspects)))
  const wanted = [...(path === undefined ? [] : [path]), ...[...suspects].slice(0, mostSuspects)]
  const { plan, comparison } = settleHistory(servers, new Set(split?.flat()), reading, wanted)
  const { history } = plan
  const { compared, uncompared, differing, asked, unshown } = comparison
  const events = eventsOf(servers)
  const members = currentMembers(history.newest, servers, comparison.members)
  const electorate = electorateOf(members, servers)
  const traces: Traces = {
    servers,
    compared,
    history,
    electorate,
    storedMembers: comparison.members,
    events,
    conflict: conflict && ofConflict(conflict, servers, overwritten, comparison.members),
    holes: conflict === undefined ? servers.flatMap((server) => holesOf(server, history)) : [],
    repetitions,
  }
  const discarded = conflict === undefined ? discardedOf({ servers, history, events, members, reading }) : []
  const lacking = discarded
    // The servers' own logs name the ends of an overwritten history too, which has a cause of its own.
    .filter(
      ({ isDead, last }) =>
        isDead !== true && !overwritten.some(({ former }) => endsOf(former[0]!).includes(last)),
    )
    .map((each) => ({ ...each, paths: pathsChangedBy(each, servers, reading) }))
  const lost = lacking.filter(wasCommitted)
  const open = lacking.filter((each) => !wasCommitted(each) && each.paths.length > 0)
  const losses = new Map(lost.map((each) => [each, ofLostCommit(each, traces) ?? ofLoss(each, traces)]))
  const replaced = new Map(overwritten.map((each) => [ofOverwritten(each, traces), each]))

  const explained = explainAll(comparison, suspects, traces, reading).map((each) => {
    // A server that has kept committed writes is not the wrong one.
    const [, loss] = [...losses].find(([range]) => each.since !== null && contains(range, each.since)) ?? []
    const isExplained =
      loss !== undefined && (loss.act !== undefined || each.cause.bugs[0] === knownBugs.earlySnapshot)
    return isExplained ? { ...each, wrong: [], cause: loss } : each
  })
  const orphans = allOrphans(comparison)
  const replayedHoles = traces.holes.filter(
    ({ cause, server, first }) =>
      cause !== 'snapshot' && compared.some((each) => each.server === server && each.snapshot < first),
  )
  const found = [
    ...replaced.keys(),
    ...explained.map(({ cause }) => cause),
    ...(traces.conflict === undefined ? epochsWithoutHistory(traces, votersIn(members)) : [traces.conflict]),
    // A loss whose znodes are known tells more.
    ...[...losses]
      .sort(([a], [b]) => Number(a.paths.length === 0) - Number(b.paths.length === 0))
      .map(([, cause]) => cause),
    ...replayedHoles.map((hole) => ofHole(hole, traces)),
    ...failingStarts(traces),
    ...otherChanges(traces, reading),
    ...open
      .filter((range) => !explained.some(({ since }) => since !== null && contains(range, since)))
      .map((each) => ofUnproven(each, traces)),
    ...ofUnshown(unshown, traces),
    ...(differing.size === 0 && replayedHoles.length === 0 ? ofWrongDigest(traces) : []),
    ...orphans
      .filter((orphan) => !differing.has(orphan.path))
      .slice(0, 1)
      .map((orphan) => ofOrphan(orphan, plan.target)),
  ]
  const causes = rank(found, servers)
  const places = new Map(causes.map(({ trace }, at) => [trace, at]))
  const differences = explained.map((each) => ({ ...each, cause: places.get(each.cause.trace)! }))
  const absent = absentMembers(servers, members)
  const sides = split ?? sidesOf(causes, servers)
  const former = [
    ...overwritten.map((each) => each.former[0]!),
    // Only the first conflict is known, so no history tells what older files have of their own.
    ...(conflict === undefined ? [] : servers.flatMap(statesBeforeSnaps)),
    ...unshown.map(({ server, pieces }) => formerState(server, pieces.at(-1)!.last)),
    ...[...lost, ...open].flatMap(({ servers: names, last }) =>
      servers
        .filter((server) => names.includes(server.name) && endsOf(server).includes(last))
        .map((server) => formerState(server, last)),
    ),
    // A leader has had its server drop them, so they may have what no later tree has.
    ...servers.flatMap((server) => server.droppedSnapshots.map(({ zxid }) => formerState(server, zxid))),
  ]
  const written = ({ trace, zxid }: Cause): string | undefined => {
    const [, older] = [...replaced].find(([cause]) => cause.trace === trace) ?? []
    const range = older && { first: zxid, last: older.former[0]!.last }
    return (
      range ? pathsIn(range, older.former, reading, 1) : lost.find(({ first }) => first === zxid)?.paths
    )?.[0]
  }
  const results = { causes, differences, lost, open, orphans, absent, sides }
  const { steps, needsChoice } = adviceFor(results, { servers, history, compared, electorate })
  const firstToStart = steps.length > 0 ? newestCandidate(servers, history, electorate)?.name : undefined
  const report: Report = {
    format: reportFormat,
    ...verdictOf(results, comparison, written, firstToStart),
    unknowns: unknownsOf(servers, compared, absent),
    servers: servers.map(({ name, snapshots, last, currentEpoch, log }) => ({
      name,
      folder: snapshots,
      last,
      currentEpoch,
      releases: [...(log?.releases ?? [])],
      uncompared: uncompared.find(({ server }) => server === name)?.why ?? null,
    })),
    zxid: plan.target,
    znodes: comparison.znodes,
    isCut: comparison.isCut,
    ...results,
    trees: needsChoice ? distinctTrees(servers, former, plan) : [],
    irregular: [
      ...traces.holes
        .filter(({ cause }) => cause !== 'snapshot')
        .map((hole) => ({ ...hole, kind: 'hole' as const })),
      ...traces.repetitions.map((each) => ({ ...each, kind: 'repetition' as const })),
    ].map(({ kind, first, last, server }) => ({ kind, first, last, server: server.name })),
    epochs: epochsOf(traces, discarded, causes),
    advice: steps,
    ...(path === undefined ? {} : { story: tellStory(path, asked.get(path)!, split ?? [], traces, reading) }),
    problems: servers.flatMap(({ problems }) => problems),
  }
  const loose = servers.flatMap((server) => looseLogs(server, report, comparison))
  return { report, servers, former, overwritten, loose, plan }
}

/** Servers that have lost writes to another list of members may still serve as an ensemble of their own. */
function sidesOf(causes: readonly Cause[], servers: readonly Scanned[]): Report['sides'] {
  const hasLists = differentLists(servers).length > 0
  const apart = causes.find(
    ({ bugs, rule, doubt }) =>
      bugs[0] === knownBugs.forgottenMembers || (hasLists && rule === 'PROOF-41' && doubt === undefined),
  )?.servers
  const others = servers.map(({ name }) => name).filter((name) => apart?.includes(name) === false)
  return apart === undefined ? [] : [others, apart]
}

/** Transactions that no saved tree need show: those that a server has set aside, and those that it can't apply to a whole tree. */
function looseLogs(server: Scanned, report: Report, comparison: Comparison): Piece[] {
  if (report.verdict === 'clean') return []
  const whole = [...server.dropped, ...doubtfulRuns(server, report, comparison)]
  const unshown = comparison.unshown.flatMap(({ pieces }) => pieces)
  return [
    ...whole.map((run) => ({ run, first: run.first, last: run.last })),
    ...unshown.filter(({ run }) => run.server === server && !whole.includes(run)),
  ]
}

function doubtfulRuns(server: Scanned, { sides, causes }: Report, { compared }: Comparison): readonly Run[] {
  // Only the first conflict is known, so a server on neither side may have a third history.
  const isApart = sides.length > 0 && !sides.flat().includes(server.name)
  // After a wrong digest or a break, a log may change znodes that no tree has.
  const hasWrongDigest = compared.some(
    (each) => each.server === server && (each.agreesWithLeader === false || each.wrongDigest !== undefined),
  )
  const hasBreak = causes.some(
    ({ rule, zxid }) => rule === 'PROOF-38' && server.runs.some(({ first }) => first === zxid),
  )
  return isApart || hasWrongDigest || hasBreak ? server.runs : unfoundedRuns(server)
}

/**
 * Finds the history and the zxid at which most servers can be compared, and compares them there.
 * @param apart servers with a history of their own @param wanted znodes whose states are asked for
 */
function settleHistory(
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
