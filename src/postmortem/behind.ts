/**
 * Compares a tree, or older logs, with a newer tree when the logs between them are purged. The newest change that both show is a point of both histories
 * (PROOF-36), so they must agree on all before it. After that point, the older tree must have the newer one's changes up to its own last zxid.
 */
import type { Zxid } from '../../spec/vocabulary/index.js'
import type { DataTree } from '../core/tree/data-tree.js'
import { isDigested } from '../core/tree/digest/znode-digest.js'
import type { Znode } from '../core/tree/znode.js'
import type { Txn } from '../core/tree/txn.js'
import { counterOf } from '../core/tree/zxid.js'
import { type Piece, transactionsOf } from './files/read-transactions.js'
import type { Run, Scanned } from './files/scan-server.js'
import { contains, later } from './ranges.js'
import type { ReplayPlan } from './replay.js'

export interface Behind {
  /** Znodes on which the trees contradict each other. */
  readonly differing: readonly string[]
  /** A znode that the older tree has changed after that point. The newer one may never have had the change. */
  readonly unconfirmed: string | undefined
}

const isSameCreation = (one: Znode, other: Znode): boolean =>
  one.czxid === other.czxid && one.ctime === other.ctime
const isSameData = (one: Znode, other: Znode): boolean =>
  one.mzxid === other.mzxid && one.version === other.version && one.content === other.content

export function compareBehind(older: DataTree, newer: DataTree): Behind {
  const shared = lastShared(older, newer)
  const ephemerals = new Set([...older.ephemerals.values()].flatMap((paths) => [...paths]))
  const differing: string[] = []
  let unconfirmed: string | undefined
  for (const [path, node] of older.entries()) {
    if (!isDigested(path)) continue
    const twin = newer.get(path)
    const isSame = twin !== undefined && isSameCreation(node, twin)
    if (twin !== undefined && !isSame && (twin.czxid <= shared || twin.czxid === node.czxid))
      differing.push(path)
    else if (node.mzxid > shared || (isSame && node.aversion > twin.aversion))
      unconfirmed ??= ephemerals.has(path) ? undefined : path || '/'
    else if (
      twin === undefined
        ? lastChildChange(newer, path) <= shared
        : twin.mzxid <= shared && !isSameData(node, twin)
    )
      differing.push(path || '/')
  }
  for (const [path, node] of newer.entries()) {
    if (!isDigested(path)) continue
    if (node.czxid <= shared && older.get(path) === undefined) {
      if (lastChildChange(older, path) > shared) unconfirmed ??= path
      else differing.push(path)
    } else if ([node.czxid, node.mzxid].some((zxid) => zxid > shared && hasSkipped(older, path, zxid)))
      differing.push(path || '/')
  }
  return { differing, unconfirmed }
}

/** Whether a tree has passed a zxid, and has not changed a znode since before it. */
function hasSkipped(tree: DataTree, path: string, zxid: Zxid): boolean {
  return zxid <= tree.lastProcessedZxid && (tree.get(path)?.mzxid ?? lastChildChange(tree, path)) < zxid
}

function lastShared(older: DataTree, newer: DataTree): Zxid {
  let shared = 0n
  for (const [path, node] of older.entries()) {
    const twin = isDigested(path) ? newer.get(path) : undefined
    if (twin !== undefined && isSameCreation(node, twin))
      shared = later(shared, isSameData(node, twin) ? node.mzxid : node.czxid)
  }
  return shared
}

/** The latest zxid at which a missing znode can have been deleted. */
function lastChildChange(tree: DataTree, path: string): Zxid {
  const parent = path.slice(0, path.lastIndexOf('/'))
  return tree.get(parent || '/')?.pzxid ?? lastChildChange(tree, parent)
}

/** The end of a server's older logs, from a change on that the newer tree doesn't show. */
export interface Unshown {
  readonly server: Scanned
  readonly path: string
  readonly pieces: readonly Piece[]
}

export function unshownOf(server: Scanned, newer: DataTree, { history, reading }: ReplayPlan): Unshown[] {
  const runs = [...olderRuns(server).map((run) => ({ run, ...run })), ...droppedCommits(server)].filter(
    ({ last }) => !history.excludes(last) && history.knownBetween(last - 1n, last).length === 0,
  )
  const lacking = new Map<string, Zxid>()
  for (const piece of runs)
    for (const { header, txn } of transactionsOf(piece, reading))
      for (const { op, path } of lastingChanges(txn)) {
        const node = newer.get(path)
        const changed = op === 'setData' ? node?.mzxid : node?.czxid
        if (changed === header.zxid) lacking.clear()
        else if (op.startsWith('delete') && changed === undefined) lacking.delete(path)
        else if ((changed ?? 0n) < header.zxid) lacking.set(path, lacking.get(path) ?? header.zxid)
      }
  const [[path, zxid] = []] = lacking
  if (path === undefined) return []
  const pieces = runs
    .filter(({ last }) => last >= zxid!)
    .map(({ run, first, last }) => ({ run, first: later(first, zxid!), last }))
  return [{ server, path, pieces }]
}

/** Those of a former `dataLogDir`, and those that Apache has kept from before a SNAP. */
function olderRuns({ runs, dropped, snapshotFiles, unusedLogs = [] }: Scanned): Run[] {
  const beforeSnap = runs.findLastIndex(({ last }, at) => {
    const next = runs[at + 1]?.first
    return snapshotFiles.some(
      ({ zxid }) => zxid > last && (next === undefined || zxid < next) && counterOf(zxid) !== 0n,
    )
  })
  const unused = dropped.filter(({ file }) => unusedLogs.some((folder) => file.startsWith(folder)))
  return [...unused, ...runs.slice(0, beforeSnap + 1)]
}

/** At a SNAP, zoospec's server drops its last epoch. What a snapshot of that epoch has was committed. */
function droppedCommits({ dropped, droppedSnapshots }: Scanned): Piece[] {
  return dropped.flatMap((run) => {
    const snapshot = droppedSnapshots.findLast(({ zxid }) => contains(run, zxid))
    return snapshot === undefined ? [] : [{ run, first: run.first, last: snapshot.zxid }]
  })
}

function lastingChanges(txn: Txn): { readonly op: string; readonly path: string }[] {
  if (txn.op === 'multi') return txn.txns.flatMap(lastingChanges)
  const isLasting = txn.op !== 'check' && txn.op !== 'setACL' && !('ephemeral' in txn && txn.ephemeral)
  return isLasting && 'path' in txn && isDigested(txn.path) ? [txn] : []
}
