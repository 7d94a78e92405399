/**
 * Decides whose data survives a repair. `advice.ts` tells the operator to move away the data of every server that is not
 * `sound`, and to refill it from the `source`. A wrong choice would lose writes, so a tree is replaced only by one that
 * contains it.
 *
 * If all servers share one history, a damaged server only lacks writes of that history. The most complete tree then replaces it
 * without loss.
 *
 * If histories have forked, a higher zxid proves nothing: each side can have writes of its own. Each tree is then built from
 * its server's files alone, and compared with the other trees by content. If none contains all others, there is no source, and
 * the operator must choose.
 */
import type { DataTree } from '../core/tree/data-tree.js'
import { compareBehind, hasSkipped } from './behind.js'
import type { Diagnosis } from './causes/explain.js'
import { differingPaths } from './compare-servers.js'
import { distinctTrees, type TreeSummary } from './distinct-trees.js'
import type { Evidence } from './evidence.js'
import { whole } from './files/read-transactions.js'
import { writesIn } from './files/read-writes.js'
import { keptEnds, type ServerScan } from './files/scan-server.js'
import type { DifferenceDescription } from './findings/differences.js'
import { baseSnapshot } from './ledger.js'
import { endsWithin, firstConflict } from './log-traces.js'
import { replay } from './replay.js'

export interface DiagnosedEvidence extends Evidence {
  readonly findings: readonly Diagnosis[]
  /** The znodes that differ between servers. Each has its `states`, and the servers that the logs show to be `wrong`. */
  readonly explained: readonly DifferenceDescription[]
  /** Servers with the files that they had before they lost writes. */
  readonly former: readonly ServerScan[]
}

export interface TreeChoice {
  /** The files of the tree to keep; undefined if no tree contains all others. */
  readonly source: ServerScan | undefined
  /** Whether those files count alone, without the transactions in the others' logs. */
  readonly isForked: boolean
  readonly zxid: bigint
  /** The servers that keep their data. They have that tree or an earlier state of it, so normal synchronization completes them. */
  readonly sound: readonly ServerScan[]
  readonly trees: readonly TreeSummary[]
}

export function chooseKeptTree(found: DiagnosedEvidence): TreeChoice {
  const { servers, findings, explained, history, compared, target } = found
  const damaged = new Set(findings.flatMap((each) => (each.data === 'damaged' ? each.servers : [])))
  for (const name of explained.flatMap(({ wrong }) => wrong)) damaged.add(name)
  const sound = servers.filter(({ name }) => !damaged.has(name))
  // Whether a server may have writes outside of the history: its snapshots were not compared, or it is damaged and has changes
  // that the history doesn't show. The argument for one history doesn't cover such a server.
  const mayHaveMore = (server: ServerScan) => {
    if (!compared.some((each) => each.server === server)) return server.snapshotFiles.length > 0
    if (sound.includes(server)) return false
    const isUnshown = forks.some((each) => each.kind === 'unshown' && each.servers.includes(server.name))
    return isUnshown || keptEnds(server).some((end) => history.excludes(end) || end > target)
  }
  const forks = findings.filter(({ data }) => data === 'forked')
  // Healthy servers can look like an uncertain fork. So that counts only with evidence of an operator's act.
  if (forks.some(({ isCertain, acts }) => isCertain || acts.length > 0)) return chooseAmongForks(sound, found)
  const keeping = { isForked: false, zxid: target, trees: [] }
  if (damaged.size === 0) return { ...keeping, source: findCompleteSource(found) ?? history.newest, sound }
  // A server that was not compared may have the same damage, and could spread it as a leader.
  const intact = sound.filter((server) => compared.some((each) => each.server === server))
  const source = servers.some(mayHaveMore) ? undefined : findCompleteSource(found)
  return source === undefined ? chooseAmongForks(sound, found) : { ...keeping, source, sound: intact }
}

/** The server whose tree, brought up to date, lacks the fewest writes. */
export function bestServer({ compared, explained, findings }: DiagnosedEvidence): ServerScan | undefined {
  const faults = ({ name }: ServerScan) =>
    2 * explained.filter(({ wrong }) => wrong.includes(name)).length +
    Number(findings.some(({ data, servers }) => data === 'damaged' && servers.includes(name)))
  const current = compared.filter(({ behind }) => behind === undefined).map(({ server }) => server)
  return current.sort((a, b) => faults(a) - faults(b))[0]
}

/**
 * The source within one history: the best server, if none of its znodes is wrong. Otherwise an old snapshot with the logs after
 * it.
 */
function findCompleteSource(found: DiagnosedEvidence): ServerScan | undefined {
  const best = bestServer(found)
  const lacking = found.explained.filter(({ wrong }) => best && wrong.includes(best.name))
  if (best === undefined || lacking.length === 0) return best
  const base = baseSnapshot(found.servers, found)
  const older = base && { ...base.server, snapshotFiles: [base], runs: [] }
  const rebuilt = older && treeOf(older, found, false)
  const changed = new Set(rebuilt && differingPaths(rebuilt, treeOf(best, found, false)!))
  // The rebuilt tree must differ in exactly the wrong znodes. Any other difference could be a write that only the server has.
  if (changed.size === lacking.length && lacking.every(({ path }) => changed.has(path))) return older
  // If all servers agree on the wrong znodes, none of them has a better version to lose.
  return lacking.every(({ states }) => states.length === 1) ? best : undefined
}

/**
 * A server's tree; undefined if its files don't yield a complete one.
 * @param isAlone false adds the transactions that a leader would send
 */
function treeOf(server: ServerScan, found: DiagnosedEvidence, isAlone = true): DataTree | undefined {
  const state = replay(server, found, isAlone)
  return typeof state === 'string' || state.behind !== undefined ? undefined : state.tree
}

/** Finds a tree that contains all others. The server that would win an election is tried first. */
function chooseAmongForks(undamaged: readonly ServerScan[], found: DiagnosedEvidence): TreeChoice {
  const { servers, former, history, explained } = found
  const unreplayable = servers.filter(({ name }) => found.uncompared.some(({ server }) => server === name))
  const all = distinctTrees(servers, former, found)
  const keeping = { isForked: true, trees: all.map(({ summary }) => summary) }
  for (const source of new Set([history.newest, ...all.map(({ server }) => server)])) {
    const tree = treeOf(source, found)
    const agrees = (name: string) =>
      explained.every(({ states }) =>
        states.some((each) => [name, source.name].every((one) => each.servers.includes(one))),
      )
    // Forks can use the same zxid for different writes. So the logs (`runs`) must not conflict, and the znodes must agree too.
    const isPrefix = ({ name, runs, last }: ServerScan) =>
      runs.at(-1)?.last === last &&
      endsWithin(runs.at(-1)!, source.runs) &&
      firstConflict([...runs, ...source.runs]) === undefined &&
      agrees(name)
    const matching = servers.filter(
      (each) => each === source || (undamaged.includes(source) && isPrefix(each)),
    )
    const others = all
      .map(({ server }) => server)
      .filter((each) => each !== source && !matching.includes(each))
    // A server whose tree can't be built may still have later writes in its logs.
    if (tree === undefined || unreplayable.some(({ last }) => last > tree.lastProcessedZxid)) continue
    if (!others.every((other) => covers(tree, source, other, found))) continue
    // Older files with another history would be reported again.
    const hasNoOtherHistory = ({ name, last }: ServerScan) =>
      former.every((each) => each.name !== name || each.last === last)
    const sound = matching.filter((server) => undamaged.includes(server) && hasNoOtherHistory(server))
    return { ...keeping, source, zxid: tree.lastProcessedZxid, sound }
  }
  return { ...keeping, source: undefined, zxid: 0n, sound: [] }
}

/**
 * Whether the source's tree has every change of another server. In doubt it is false.
 *
 * A znode that only the other server has needs a deletion in the source's logs: otherwise the source may never have had it. A
 * znode that the other server has deleted must be gone, or keeping the source would bring it back.
 */
function covers(tree: DataTree, source: ServerScan, other: ServerScan, found: DiagnosedEvidence): boolean {
  const theirs = treeOf(other, found)!
  const { differing, unconfirmed, deleted } = compareBehind(theirs, tree)
  const isWrong = ({ name }: ServerScan) => found.explained.some(({ wrong }) => wrong.includes(name))
  const isWorse = isWrong(other) && !isWrong(source)
  // The other server can't have deleted the znode, or it alone is known to have missed writes.
  const isMissed = (path: string) =>
    theirs.get(path) === undefined && (hasSkipped(theirs, path, tree.get(path)!.czxid) || isWorse)
  if (!differing.every(isMissed) || unconfirmed !== undefined) return false
  const writesOf = (server: ServerScan) => writesIn(server.runs.map(whole), found.reading)
  const unproven = new Set(deleted)
  for (const { op, path } of writesOf(source)) if (op === 'delete') unproven.delete(path)
  for (const { op, path, zxid } of writesOf(other))
    if (op === 'delete' && (tree.get(path)?.czxid ?? zxid) < zxid) return false
  return unproven.size === 0
}
