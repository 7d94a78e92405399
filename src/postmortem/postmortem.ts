/** Tells from the files of an ensemble's servers whether they agree, what was lost, and how that came about. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { adviceFor } from './advice.js'
import { ofHole, type Traces } from './causes.js'
import { type Comparison, compareServers } from './compare-servers.js'
import { discardedOf, votersIn } from './discarded.js'
import { explain, type Explained } from './explain-differences.js'
import { type Scanned, scanServer } from './files/scan-server.js'
import type { Reading, ServerFiles } from './files/server-files.js'
import { History } from './history.js'
import { knownBugs, possibleIn } from './known-bugs.js'
import { firstConflict, holesOf, repetitionsOf } from './log-traces.js'
import { pathsChangedBy, pathsIn } from './lost-writes.js'
import { epochsWithoutHistory, failingStarts, ofConflict, ofLoss, ofOrphan } from './other-faults.js'
import { byZxid, later } from './ranges.js'
import type { ReplayPlan } from './replay.js'
import { type Report, reportFormat } from './report.js'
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
  readonly plan: ReplayPlan
}

const mostSuspects = 10_000

/** @param path a znode whose story is wanted */
export function postmortem(files: readonly ServerFiles[], reading: Reading, path?: string): Postmortem {
  const servers = files.map((each) => scanServer(each, reading))
  const allRuns = servers.flatMap(({ runs, dropped }) => [...runs, ...dropped])
  const conflict = firstConflict(allRuns)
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
    ...{ servers, compared, history, events, conflict: conflict && ofConflict(conflict) },
    holes: conflict === undefined ? servers.flatMap((server) => holesOf(server, history)) : [],
    repetitions,
  }
  const members = [comparison.members, history.newest.configuration].find((text) =>
    /^\s*server\./m.test(text ?? ''),
  )
  const discarded = conflict === undefined ? discardedOf({ servers, history, events, members, reading }) : []
  const lost = discarded
    .filter(({ isOnQuorum }) => isOnQuorum)
    .map((each) => ({ ...each, paths: pathsChangedBy(each, servers, reading) }))

  const looked = new Map(
    [...asked].filter(([at]) => suspects.has(at) && compared.length > 0).concat([...differing]),
  )
  const shown = [...looked.values()].flatMap((states) =>
    [...states.values()].flatMap((znode) => (znode ? [znode.czxid, znode.mzxid] : [])),
  )
  const stories = storiesOf(looked.keys(), allRuns, { most: 20, wanted: new Set(shown) }, reading)
  const explained = [...looked]
    .map(([at, states]) => explain(at, states, stories.get(at)!, traces))
    .filter(
      (each) =>
        differing.has(each.path) || (each.cause.isLikely && each.cause.bugs[0] === knownBugs.logThread),
    )
    .sort(mostTellingFirst)
  const orphans = orphansOf(comparison)
  const replayedHoles = traces.holes.filter(
    ({ cause, server, first }) =>
      cause !== 'snapshot' && compared.some((each) => each.server === server && each.snapshot < first),
  )
  const found = [
    ...explained.map(({ cause }) => cause),
    ...(traces.conflict === undefined ? epochsWithoutHistory(traces, votersIn(members)) : [traces.conflict]),
    ...lost.map((each) => ofLoss(each, traces)),
    ...replayedHoles.map((hole) => ofHole(hole, traces)),
    ...failingStarts(traces),
    ...orphans
      .filter((orphan) => !differing.has(orphan.path))
      .slice(0, 1)
      .map((orphan) => ofOrphan(orphan, plan.target)),
  ]
  // The first sentence has the first cause.
  found.sort((a, b) => Number(a.doubt !== undefined) - Number(b.doubt !== undefined))
  const releases = servers.flatMap(({ log }) => [...(log?.releases ?? [])])
  const causes = [
    ...new Map(
      found.map((cause) => [cause.trace, { ...cause, bugs: possibleIn(releases, cause.bugs) }]),
    ).values(),
  ]
  const places = new Map(causes.map(({ trace }, at) => [trace, at]))
  const differences = explained.map((each) => ({ ...each, cause: places.get(each.cause.trace)! }))
  const absent = absentOf(servers, members)
  const forgotten = causes.find(({ bugs }) => bugs[0] === knownBugs.forgottenMembers)?.servers
  const others = servers.map(({ name }) => name).filter((name) => forgotten?.includes(name) === false)
  const sides = split ?? (forgotten === undefined ? [] : [others, forgotten])
  const results = { causes, differences, lost, orphans, absent, sides }
  const report: Report = {
    format: reportFormat,
    ...verdictOf(results, comparison),
    unknowns: unknownsOf(servers, absent),
    servers: servers.map(({ name, snapshots, last, currentEpoch, log }) => ({
      ...{ name, folder: snapshots, last, currentEpoch, releases: [...(log?.releases ?? [])] },
      uncompared: uncompared.find(({ server }) => server === name)?.why ?? null,
    })),
    ...{ zxid: plan.target, znodes: comparison.znodes, isCut: comparison.isCut, ...results },
    irregular: [
      ...traces.holes
        .filter(({ cause }) => cause !== 'snapshot')
        .map((hole) => ({ ...hole, kind: 'hole' as const })),
      ...traces.repetitions.map((each) => ({ ...each, kind: 'repetition' as const })),
    ].map(({ kind, first, last, server }) => ({ kind, first, last, server: server.name })),
    epochs: epochsOf(traces, discarded, causes),
    advice: adviceFor(results, { servers, history, compared: compared.map(({ server }) => server) }),
    ...(path === undefined ? {} : { story: tellStory(path, asked.get(path)!, split ?? [], traces, reading) }),
    problems: servers.flatMap(({ problems }) => problems),
  }
  return { report, servers, plan }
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
  const history = new History(servers)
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
  if (best.comparison.differing.size === 0 || leaders.length === 0) return best
  const byLeader = new History(servers, leaders)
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

/** Members that have no folder here. Without ids, the folders can only be counted. */
function absentOf(servers: readonly Scanned[], members = ''): string[] {
  const sids = [...members.matchAll(/^\s*server\.(\d+)\s*[=:]/gm)].map(([, sid]) => sid!)
  const absent = sids.filter((sid) => !servers.some(({ name }) => name === sid))
  const unknown = servers.filter(({ name }) => !/^\d+$/.test(name)).length
  return unknown >= absent.length ? [] : inOrder(absent)
}
