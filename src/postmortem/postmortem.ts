/** Tells from the files of an ensemble's servers whether they agree, what was lost, and how that came about. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { adviceFor } from './advice.js'
import { ofHole, type Traces } from './causes.js'
import { ofLostCommit, ofOverwritten, ofUnproven, otherChanges } from './changed-folders.js'
import { type Comparison, compareServers } from './compare-servers.js'
import { discardedOf, endsOf, wasCommitted } from './discarded.js'
import { distinctTrees } from './distinct-trees.js'
import { explain, type Explained } from './explain-differences.js'
import { failingStarts } from './failing-starts.js'
import { transactionAt } from './files/read-transactions.js'
import { type Scanned, scanServer } from './files/scan-server.js'
import type { Reading, ServerFiles } from './files/server-files.js'
import { History } from './history.js'
import { knownBugs, possibleIn } from './known-bugs.js'
import { holesOf, repetitionsOf } from './log-traces.js'
import { pathsChangedBy, pathsIn } from './lost-writes.js'
import { absentMembers, currentMembers, differentLists, votersIn } from './members.js'
import { epochsWithoutHistory, ofConflict, ofLoss, ofOrphan } from './other-faults.js'
import { formerState, type Overwritten, setAsideOverwritten } from './overwritten.js'
import { byZxid, contains, later } from './ranges.js'
import type { ReplayPlan } from './replay.js'
import { type Cause, type Report, reportFormat } from './report.js'
import { eventsOf } from './server-logs/merge-events.js'
import { inOrder } from './server-names.js'
import { tellStory } from './tell-story.js'
import { epochsOf } from './time-line.js'
import { unknownsOf, verdictOf } from './verdict.js'
import { storiesOf } from './znode-stories.js'

/** The report, and what is needed to read the files again. */
export interface Postmortem {
  readonly report: Report
  readonly servers: readonly Scanned[]
  /** Servers with the files that they had before they lost writes. */
  readonly former: readonly Scanned[]
  readonly overwritten: readonly Overwritten[]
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
  const { plan, comparison } = compare(servers, new Set(split?.flat()), reading, wanted)
  const { history } = plan
  const { compared, uncompared, differing, asked } = comparison
  const events = eventsOf(servers)
  const traces: Traces = {
    ...{ servers, compared, history, events, conflict: conflict && ofConflict(conflict, servers) },
    holes: conflict === undefined ? servers.flatMap((server) => holesOf(server, history)) : [],
    repetitions,
  }
  const members = currentMembers(history.newest, servers, comparison.members)
  const discarded = conflict === undefined ? discardedOf({ servers, history, events, members, reading }) : []
  const lacking = discarded
    .filter(({ isDead }) => isDead !== true)
    .map((each) => ({ ...each, paths: pathsChangedBy(each, servers, reading) }))
  const lost = lacking.filter(wasCommitted)
  const open = lacking.filter((each) => !wasCommitted(each) && each.paths.length > 0)
  const losses = new Map(lost.map((each) => [each, ofLostCommit(each, traces) ?? ofLoss(each, traces)]))
  const replaced = new Map(overwritten.map((each) => [ofOverwritten(each, traces), each]))

  const explained = explainAll(comparison, suspects, traces, reading).map((each) => {
    // A server that has kept committed writes is not the wrong one.
    const [, loss] = [...losses].find(([range]) => each.since !== null && contains(range, each.since)) ?? []
    return loss?.act === undefined ? each : { ...each, wrong: [], cause: loss }
  })
  const orphans = orphansOf(comparison)
  const replayedHoles = traces.holes.filter(
    ({ cause, server, first }) =>
      cause !== 'snapshot' && compared.some((each) => each.server === server && each.snapshot < first),
  )
  const voters = votersIn(members)
  const found = [
    ...replaced.keys(),
    ...explained.map(({ cause }) => cause),
    ...(traces.conflict === undefined ? epochsWithoutHistory(traces, voters) : [traces.conflict]),
    // A loss whose znodes are known tells more.
    ...[...losses]
      .sort(([a], [b]) => Number(a.paths.length === 0) - Number(b.paths.length === 0))
      .map(([, cause]) => cause),
    ...replayedHoles.map((hole) => ofHole(hole, traces)),
    ...failingStarts(traces),
    ...otherChanges(traces, voters ?? servers.map(({ name }) => name), reading),
    ...open
      .filter((range) => !explained.some(({ since }) => since !== null && contains(range, since)))
      .map((each) => ofUnproven(each, traces)),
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
    ...[...lost, ...open].flatMap(({ servers: names, last }) =>
      servers
        .filter((server) => names.includes(server.name) && endsOf(server).includes(last))
        .map((server) => formerState(server, last)),
    ),
  ]
  const written = ({ trace, zxid }: Cause): string | undefined => {
    const [, older] = [...replaced].find(([cause]) => cause.trace === trace) ?? []
    const range = older && { first: zxid, last: older.former[0]!.last }
    return (
      range ? pathsIn(range, older.former, reading, 1) : lost.find(({ first }) => first === zxid)?.paths
    )?.[0]
  }
  const results = { causes, differences, lost, open, orphans, absent, sides }
  const { steps, needsChoice } = adviceFor(results, { servers, history, compared })
  const report: Report = {
    format: reportFormat,
    ...verdictOf(results, comparison, written),
    unknowns: unknownsOf(servers, absent),
    servers: servers.map(({ name, snapshots, last, currentEpoch, log }) => ({
      ...{ name, folder: snapshots, last, currentEpoch, releases: [...(log?.releases ?? [])] },
      uncompared: uncompared.find(({ server }) => server === name)?.why ?? null,
    })),
    ...{ zxid: plan.target, znodes: comparison.znodes, isCut: comparison.isCut, ...results },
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
  return { report, servers, former, overwritten, plan }
}

/** The znodes that differ, and those that a repetition has damaged on all servers. */
function explainAll(
  { asked, differing, compared }: Comparison,
  suspects: ReadonlySet<string>,
  traces: Traces,
  reading: Reading,
): Explained[] {
  const looked = new Map(
    [...asked].filter(([at]) => suspects.has(at) && compared.length > 0).concat([...differing]),
  )
  const shown = [...looked.values()].flatMap((states) =>
    [...states.values()].flatMap((znode) => (znode ? [znode.czxid, znode.mzxid] : [])),
  )
  const runs = traces.servers.flatMap(({ runs, dropped }) => [...runs, ...dropped])
  const stories = storiesOf(looked.keys(), runs, { most: 20, wanted: new Set(shown) }, reading)
  return [...looked]
    .map(([at, states]) => explain(at, states, stories.get(at)!, traces))
    .filter(
      (each) =>
        differing.has(each.path) || (each.cause.isLikely && each.cause.bugs[0] === knownBugs.logThread),
    )
    .sort(mostTellingFirst)
}

/** The first sentence has the first cause: certain ones come first, and of those an operator's acts. Each trace stands once. */
function rank(found: readonly Cause[], servers: readonly Scanned[]): Cause[] {
  const place = ({ doubt, act, warning, needsChoice }: Cause) =>
    doubt === undefined ? Number(act === undefined) : warning !== undefined || needsChoice === true ? 2 : 3
  const releases = servers.flatMap(({ log }) => [...(log?.releases ?? [])])
  const ranked = found.toSorted((a, b) => place(a) - place(b))
  return [
    ...new Map(
      ranked.map((cause) => [cause.trace, { ...cause, bugs: possibleIn(releases, cause.bugs) }]),
    ).values(),
  ]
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

function compare(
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

/** Znodes with a likely cause, then those that exist on one side only, then the earliest. */
function mostTellingFirst(one: Explained, other: Explained): number {
  const rank = ({ cause, states }: Explained) =>
    (cause.isLikely ? 0 : 2) + (states.some(({ znode }) => znode === null) ? 0 : 1)
  return rank(one) - rank(other) || byZxid(one.since ?? 0n, other.since ?? 0n)
}

function orphansOf({ compared }: Comparison): Report['orphans'] {
  const orphans = new Map<string, Report['orphans'][number]>()
  for (const { server, orphans: own } of compared)
    for (const orphan of own)
      orphans.set(orphan.path, {
        ...orphan,
        servers: inOrder([...(orphans.get(orphan.path)?.servers ?? []), server.name]),
      })
  return [...orphans.values()]
}
