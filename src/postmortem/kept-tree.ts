/** Finds the tree that contains all others, and the servers that can keep their folders. */
import type { DataTree } from '../core/tree/data-tree.js'
import { compareBehind, hasSkipped } from './behind.js'
import type { Diagnosis } from './causes/explain.js'
import { differingPaths } from './compare-servers.js'
import { distinctTrees, type TreeSummary } from './distinct-trees.js'
import type { Evidence } from './evidence.js'
import { whole } from './files/read-transactions.js'
import { writesIn } from './files/read-writes.js'
import { keptEnds, type Scanned } from './files/scan-server.js'
import type { Explained } from './findings/differences.js'
import { baseSnapshot } from './ledger.js'
import { endsWithin, firstConflict } from './log-traces.js'
import { replay } from './replay.js'

export interface Diagnosed extends Evidence {
  readonly findings: readonly Diagnosis[]
  readonly explained: readonly Explained[]
  /** Servers with the files that they had before they lost writes. */
  readonly former: readonly Scanned[]
}

export interface Keeping {
  /** The files of the tree to keep; undefined if no tree contains all others. */
  readonly source: Scanned | undefined
  /** Whether those files count alone, without the transactions in the others' logs. */
  readonly isForked: boolean
  readonly zxid: bigint
  /** The servers whose folders have that tree, or a beginning of it. */
  readonly sound: readonly Scanned[]
  readonly trees: readonly TreeSummary[]
}

export function findKeeping(found: Diagnosed): Keeping {
  const { servers, findings, explained, history, compared, target } = found
  const damaged = new Set(findings.flatMap((each) => (each.data === 'damaged' ? each.servers : [])))
  for (const name of explained.flatMap(({ wrong }) => wrong)) damaged.add(name)
  const sound = servers.filter(({ name }) => !damaged.has(name))
  const mayHaveMore = (server: Scanned) => {
    if (!compared.some((each) => each.server === server)) return server.snapshotFiles.length > 0
    if (sound.includes(server)) return false
    const isUnshown = forks.some((each) => each.kind === 'unshown' && each.servers.includes(server.name))
    return isUnshown || keptEnds(server).some((end) => history.excludes(end) || end > target)
  }
  const forks = findings.filter(({ data }) => data === 'forked')
  if (forks.some(({ isCertain, acts }) => isCertain || acts.length > 0)) return chooseAmongForks(sound, found)
  const keeping = { isForked: false, zxid: target, trees: [] }
  if (damaged.size === 0) return { ...keeping, source: findCompleteSource(found) ?? history.newest, sound }
  const intact = sound.filter((server) => compared.some((each) => each.server === server))
  const source = servers.some(mayHaveMore) ? undefined : findCompleteSource(found)
  return source === undefined ? chooseAmongForks(sound, found) : { ...keeping, source, sound: intact }
}

/** The server whose tree, brought up to date, lacks the fewest writes. */
export function bestServer({ compared, explained, findings }: Diagnosed): Scanned | undefined {
  const faults = ({ name }: Scanned) =>
    2 * explained.filter(({ wrong }) => wrong.includes(name)).length +
    Number(findings.some(({ data, servers }) => data === 'damaged' && servers.includes(name)))
  const current = compared.filter(({ behind }) => behind === undefined).map(({ server }) => server)
  return current.sort((a, b) => faults(a) - faults(b))[0]
}

/** Within one history: the best server, or an old snapshot from which the logs rebuild just what that server lacks. */
function findCompleteSource(found: Diagnosed): Scanned | undefined {
  const best = bestServer(found)
  const lacking = found.explained.filter(({ wrong }) => best && wrong.includes(best.name))
  if (best === undefined || lacking.length === 0) return best
  const base = baseSnapshot(found.servers, found)
  const older = base && { ...base.server, snapshotFiles: [base], runs: [] }
  const rebuilt = older && treeOf(older, found, false)
  const changed = new Set(rebuilt && differingPaths(rebuilt, treeOf(best, found, false)!))
  if (changed.size === lacking.length && lacking.every(({ path }) => changed.has(path))) return older
  return lacking.every(({ states }) => states.length === 1) ? best : undefined
}

function treeOf(server: Scanned, found: Diagnosed, isAlone = true): DataTree | undefined {
  const state = replay(server, found, isAlone)
  return typeof state === 'string' || state.behind !== undefined ? undefined : state.tree
}

function chooseAmongForks(undamaged: readonly Scanned[], found: Diagnosed): Keeping {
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
    const isPrefix = ({ name, runs, last }: Scanned) =>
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
    // Logs that give no tree can have later writes.
    if (tree === undefined || unreplayable.some(({ last }) => last > tree.lastProcessedZxid)) continue
    if (!others.every((other) => covers(tree, source, other, found))) continue
    // Older files with another history would be reported again.
    const hasNoOtherHistory = ({ name, last }: Scanned) =>
      former.every((each) => each.name !== name || each.last === last)
    const sound = matching.filter((server) => undamaged.includes(server) && hasNoOtherHistory(server))
    return { ...keeping, source, zxid: tree.lastProcessedZxid, sound }
  }
  return { ...keeping, source: undefined, zxid: 0n, sound: [] }
}

/** Whether a tree has each change of another server. A znode counts as deleted only if the tree's own logs say so. */
function covers(tree: DataTree, source: Scanned, other: Scanned, found: Diagnosed): boolean {
  const theirs = treeOf(other, found)!
  const { differing, unconfirmed, deleted } = compareBehind(theirs, tree)
  const isWrong = ({ name }: Scanned) => found.explained.some(({ wrong }) => wrong.includes(name))
  const isWorse = isWrong(other) && !isWrong(source)
  // The other server can't have deleted the znode, or it alone is known to have missed writes.
  const isMissed = (path: string) =>
    theirs.get(path) === undefined && (hasSkipped(theirs, path, tree.get(path)!.czxid) || isWorse)
  if (!differing.every(isMissed) || unconfirmed !== undefined) return false
  const writesOf = (server: Scanned) => writesIn(server.runs.map(whole), found.reading)
  const unproven = new Set(deleted)
  for (const { op, path } of writesOf(source)) if (op === 'delete') unproven.delete(path)
  for (const { op, path, zxid } of writesOf(other))
    if (op === 'delete' && (tree.get(path)?.czxid ?? zxid) < zxid) return false
  return unproven.size === 0
}
