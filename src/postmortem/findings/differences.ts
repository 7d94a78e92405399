/**
 * Explains each divergent or missing znode for `postmortem.ts`: which servers are wrong, and at which transaction they left the
 * history.
 *
 * `history.excludes(zxid)` means that a later epoch has discarded that transaction. A `Hole` is a range of zxids that a server's
 * log skips, which is harmless if it came in a snapshot. A repetition is a range that was logged again after later zxids.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { groupsOf } from '../compare-servers.js'
import type { Evidence } from '../evidence.js'
import { allRuns } from '../files/scan-server.js'
import type { Hole } from '../log-traces.js'
import { byZxid, contains, later } from '../ranges.js'
import type { Difference } from '../report.js'
import { fellBack } from '../server-logs/setbacks.js'
import { groupBy } from '../group-by.js'
import { inOrder, named, namesOf } from '../server-names.js'
import { type Change, storiesOf } from '../znode-stories.js'
import { fault, type Finding, finding } from './finding.js'

/** Servers that have the same state of a znode. `znode` is null if they lack it. */
type Group = Difference['states'][number]

/** A transaction of the history that a znode lacks, or an extra one that it shows. */
type Deviation = Pick<Change, 'op' | 'zxid'> & { readonly isExtra?: boolean }

/** `state`: such as `missing on server 3`. */
export type DifferenceDescription = Omit<Difference, 'cause' | 'symptom'> & {
  readonly state: string
  finding: Finding
}

/** @param known the findings so far, which may explain a difference @returns also the further findings */
export function explainDifferences(known: readonly Finding[], evidence: Evidence) {
  const { differing, servers, reading, compared } = evidence
  const znodes = [...differing.values()].flatMap((states) => [...states.values()])
  const wanted = new Set(znodes.flatMap((znode) => (znode ? [znode.czxid, znode.mzxid] : [])))
  const stories = storiesOf(differing.keys(), servers.flatMap(allRuns), { max: 20, wanted }, reading)
  const explained = [...stories].map(([path, { changes }]) => explain(path, changes, known, evidence))
  explained.sort((a, b) => byZxid(a.since ?? 0n, b.since ?? 0n))
  // A hole matters only if a start replays across it, from an older snapshot.
  const isReplayed = ({ server, first }: Hole) =>
    compared.some((each) => each.server === server && each.snapshot < first) || fellBack(server, first)
  const holes = evidence.holes.filter((hole) => hole.cause !== 'snapshot' && isReplayed(hole))
  const all = [...explained, ...holes.map((hole) => ({ finding: ofHole(hole, evidence) }))]
  const further = all.filter((each) => !known.includes(each.finding))
  // Servers that lack many transactions in the same way have one fault.
  const findings = groupBy(further, ({ finding }) => identityOf(finding)).map((alike) => {
    const last = alike.map((each) => each.finding.range.last).reduce(later)
    const joined = { ...alike[0].finding, range: { first: alike[0].finding.range.first, last } }
    for (const each of alike) each.finding = joined
    return joined
  })
  return { explained, findings }
}

const identityOf = ({ kind, servers, range }: Finding): string =>
  [kind, ...servers, kind === 'hole' || kind === 'repetition' ? range.first : ''].join()

function explain(
  path: string,
  changes: Change[],
  known: readonly Finding[],
  evidence: Evidence,
): DifferenceDescription {
  const states = groupsOf(evidence.differing.get(path)!)
  const deviations = states.flatMap((group) => {
    // With a single group all servers agree, and all lack a committed write ("unserved").
    const unserved: Deviation | undefined = states.length === 1 ? evidence.unserved.get(path) : undefined
    const found = unserved ?? byLogs(group, changes, evidence) ?? byHoles(group, states, evidence)
    return found === undefined || evidence.conflict !== undefined ? [] : { ...found, ...group }
  })
  const [first] = deviations
  if (first === undefined) {
    const having = states.filter(({ znode }) => znode !== null)
    const sides = having.map(({ servers }) => named(servers)).join(' as on ')
    const state = `${having.length === 1 ? 'only' : 'not the same'} on ${sides}`
    const unexplained = fault([], having[0]?.znode?.mzxid ?? 0n, { kind: 'unexplained' })
    const finding = known.find(({ kind }) => kind === 'conflict') ?? unexplained
    return { path, state, wrong: [], since: null, isServed: true, states, finding }
  }
  // Clients already see the difference if a snapshot has it. A repetition after the snapshot takes effect only at the next start.
  const isServed = evidence.compared.some(
    ({ server, snapshot }) =>
      first.servers.includes(server.name) &&
      snapshot >= first.zxid &&
      !evidence.repetitions.some((each) => each.server === server && each.after > snapshot),
  )
  // A server that has kept committed writes is not the wrong one.
  const loss = known.find(({ kind, range }) => kind === 'lost' && contains(range, first.zxid))
  const wrong = loss === undefined ? inOrder(deviations.flatMap(({ servers }) => servers)) : []
  const finding = loss ?? ofDeviation(first, evidence)
  return { path, state: formatState(first), wrong, since: first.zxid, isServed, states, finding }
}

/** Compares a group's znode with its logged changes: it may show a discarded change, or lack a committed one. */
function byLogs({ znode }: Group, changes: readonly Change[], { history }: Evidence): Deviation | undefined {
  const committed = changes.filter(({ zxid }) => !history.excludes(zxid))
  const isDeleted = committed.at(-1)?.op === 'delete'
  if (znode === null) {
    const last = changes.findLast(({ op, zxid }) => op === (history.excludes(zxid) ? 'delete' : 'create'))
    return isDeleted ? undefined : last && { ...last, isExtra: last.op === 'delete' }
  }
  const { czxid, mzxid } = znode
  if (history.excludes(czxid)) return { op: 'create', zxid: czxid, isExtra: true }
  if (history.excludes(mzxid)) return { op: 'setData', zxid: mzxid, isExtra: true }
  return (
    committed.find(({ op, zxid }) => op === 'delete' && (zxid > czxid || (zxid === czxid && isDeleted))) ??
    committed.find(({ op, zxid }) => op !== 'setACL' && zxid > mzxid)
  )
}

const holesOf = ({ servers }: Group, { holes }: Evidence): Hole[] =>
  holes.filter(({ server, cause }) => servers.includes(server.name) && cause !== 'snapshot')

/** No log has the change, but these servers' logs have a hole, and another server's znode shows a change in it. */
function byHoles(group: Group, groups: readonly Group[], evidence: Evidence): Deviation | undefined {
  const skips = (some: Group, zxid: Zxid) =>
    holesOf(some, evidence).some(({ after, last }) => after < zxid && zxid <= last)
  for (const other of groups.filter((each) => each !== group)) {
    const [own, theirs] = [group.znode, other.znode]
    if (theirs !== null) {
      const op = own?.czxid === theirs.czxid ? 'setData' : 'create'
      const zxid = op === 'create' ? theirs.czxid : theirs.mzxid
      if (zxid > (own?.mzxid ?? 0n) && skips(group, zxid)) return { op, zxid }
    } else if (own!.czxid <= evidence.loggedAfter && !skips(other, own!.czxid)) {
      // Only this group has the znode, and the logs don't reach back to its creation. Its deletion may be in a hole.
      const hole = holesOf(group, evidence).find(({ last }) => last > own!.czxid)
      if (hole !== undefined) return { op: 'delete', zxid: hole.last }
    }
  }
  return undefined
}

function ofDeviation(deviation: Deviation & Group, evidence: Evidence): Finding {
  const { servers, znode, zxid, isExtra } = deviation
  const { runs, history, repetitions } = evidence
  const isLogged = runs.some((run) => servers.includes(run.server.name) && contains(run, zxid))
  if (isExtra) return fault(servers, zxid, { kind: 'extra', isLogged, epoch: history.excludedBy(zxid)! })
  // A start replays the repeated transactions after the later ones, which reverts the znode.
  const repetition = repetitions
    .filter(({ last, after }) => last < zxid && zxid <= after)
    .find((each) => znode === null || contains(each, znode.czxid) || contains(each, znode.mzxid))
  if (repetition !== undefined) return fault([repetition.server.name], repetition, { kind: 'repetition' })
  // An earlier hole also explains a missing znode: later writes fail if the hole has the creation of that znode or its parent.
  const holes = holesOf(deviation, evidence).filter(({ after }) => after < zxid)
  const hole = holes.find(({ last }) => zxid <= last) ?? (znode === null ? holes[0] : undefined)
  if (hole !== undefined) return { ...ofHole(hole, evidence), isCertain: true }
  return fault(servers, zxid, { kind: 'missed', isLogged })
}

function ofHole(hole: Hole, { holes }: Evidence): Finding {
  const { first, last, cause, isBetweenFiles } = hole
  const alike = holes.filter((each) => each.first === first && each.last === last && each.cause === cause)
  const names = namesOf(alike.map(({ server }) => server))
  return finding(names, hole, { kind: 'hole', isBetweenFiles, isCertain: cause !== 'damage' })
}

function formatState({ isExtra, op, servers }: Deviation & Group): string {
  const on = `on ${named(servers)}`
  if (op === 'create') return isExtra ? `only ${on}` : `missing ${on}`
  if (op === 'delete') return isExtra ? `deleted only ${on}` : `back ${on} after its deletion`
  return isExtra ? `changed only ${on}` : `outdated ${on}`
}
