/**
 * Detects lost writes for the post-mortem, even if all servers agree. Each committed write in a log or snapshot must be visible in the tree,
 * or superseded by a later write. Otherwise it is "unserved". `compare-servers.ts` calls `findUnserved`.
 *
 * The history has one segment per epoch, which `isJoined` if it is known to follow the previous one directly. `target` is the
 * zxid at which the tree was built. `isDigested` excludes the servers' own znodes below `/zookeeper`.
 */
import type { Zxid } from '../../spec/vocabulary/index.js'
import type { DataTree } from '../core/tree/data-tree.js'
import { isDigested } from '../core/tree/digest/znode-digest.js'
import { epochOf } from '../core/tree/zxid.js'
import { hasSkipped, lastChildChange, parentOf } from './behind.js'
import { segmentsOf } from './files/read-transactions.js'
import { snapshotsOf, visitSnapshot, writesIn } from './files/read-writes.js'
import type { ServerScan } from './files/scan-server.js'
import { contains, earlier, later, merged, overlap, type Range } from './ranges.js'
import type { ReplayPlan } from './replay.js'
import type { Change } from './znode-stories.js'

/** `unnamed`: how many children a missing znode had by its cversion, beyond those in the logs. Some may have been deleted. */
export type UnservedChange = Pick<Change, 'op' | 'zxid'> & { readonly unnamed?: number }

/** The zxid after which the logs of all servers together have each transaction of the history. */
export function findLoggedAfter({ history, runs, target }: ReplayPlan): Zxid {
  const logged = merged(runs)
  for (const { first, last, isJoined } of history.segments.toReversed()) {
    if (first - 1n > target) continue
    const end = earlier(last, target)
    const begin = logged.find((range) => contains(range, end))?.first ?? end + 1n
    if (begin > first || !isJoined) return begin - 1n
  }
  return target
}

/** The oldest snapshot from which the logs lead to the target. */
export function baseSnapshot(servers: readonly ServerScan[], plan: ReplayPlan) {
  const range = { first: findLoggedAfter(plan), last: plan.target }
  const files = snapshotsOf(servers.map((server) => ({ ...server, droppedSnapshots: [] })))
  return files.find(({ zxid }) => contains(range, zxid) && !plan.history.excludes(zxid))
}

/** The first missing write of each znode. Ephemerals are left out, because not every log records their end. */
export function findUnserved(tree: DataTree, servers: readonly ServerScan[], plan: ReplayPlan) {
  const { runs, reading } = plan
  const committed = committedRanges(tree, plan)
  const loggedAfter = findLoggedAfter(plan)
  const loggedBefore = new Map<Zxid, Zxid>()
  // Whether the logs would show a deletion of this znode. They must be complete from its creation to its parent's pzxid.
  const isDeletionLogged = (path: string, created: Zxid): boolean => {
    if (created > loggedAfter) return true
    const target = lastChildChange(tree, path)
    if (!committed.some((range) => contains(range, target))) return false
    if (!loggedBefore.has(target)) loggedBefore.set(target, findLoggedAfter({ ...plan, target }))
    return created > loggedBefore.get(target)!
  }
  const missing = new Map(unservedOfSnapshot(tree, servers, plan))
  const earlierChildren = new Map<string, number>()
  const segments = committed.flatMap((range) => segmentsOf(range, runs))
  for (const { op, path, zxid, part, isEphemeral } of writesIn(segments, reading)) {
    if (!isDigested(path) || zxid < (missing.get(path)?.zxid ?? 0n)) continue
    const node = tree.get(path)
    const hasChange =
      part.op === 'setACL' ? (node?.aversion ?? 0) >= part.version : (node?.mzxid ?? 0n) >= zxid
    // An absent znode may have been deleted later, and one with a later czxid was created again. Neither is a loss.
    const isMissing =
      node === undefined
        ? op !== 'delete' &&
          (hasSkipped(tree, path, zxid) || (op === 'create' && isDeletionLogged(path, zxid)))
        : node.czxid < zxid && (op === 'delete' || !hasChange)
    // A deletion supersedes the znode's earlier missing writes.
    if (op === 'delete') missing.delete(path)
    if (!isMissing || isEphemeral === true || missing.has(path)) continue
    missing.set(path, { op: node === undefined ? 'create' : op, zxid })
    if ('parentCVersion' in part && !earlierChildren.has(parentOf(path)))
      earlierChildren.set(parentOf(path), Math.max(0, part.parentCVersion - 1))
  }
  // Missing ancestors are lost too. The loop also visits the entries that it adds.
  for (const [path, { zxid }] of missing) {
    const parent = parentOf(path)
    if (tree.get(parent) === undefined && !missing.has(parent))
      missing.set(parent, { op: 'create', zxid, unnamed: earlierChildren.get(parent) ?? 0 })
  }
  return missing
}

/** PROOF-36: an epoch whose end is unknown was committed at least up to its last change that the tree shows. */
function committedRanges(tree: DataTree, { history, target }: ReplayPlan): Range[] {
  const shown = new Map<number, Zxid>()
  if (history.segments.slice(1).some(({ isJoined }) => !isJoined))
    for (const [path, { mzxid, pzxid }] of tree.entries())
      for (const zxid of isDigested(path) ? [mzxid, pzxid] : [])
        shown.set(epochOf(zxid), later(zxid, shown.get(epochOf(zxid)) ?? 0n))
  return history.segments.flatMap((segment, at) => {
    const isEnded = history.segments[at + 1]?.isJoined ?? true
    const last = isEnded ? target : earlier(target, shown.get(segment.epoch) ?? 0n)
    return overlap(segment, { first: 1n, last }) ?? []
  })
}

/** The znodes of the base snapshot that the tree lacks, or has in an older version. The caller drops those deleted since. */
function unservedOfSnapshot(tree: DataTree, servers: readonly ServerScan[], plan: ReplayPlan) {
  const found: [string, UnservedChange][] = []
  const base = baseSnapshot(servers, plan)
  if (base === undefined) return found
  const trailer = visitSnapshot(base, plan.reading, (path, { czxid, mzxid, ephemeralOwner }) => {
    if (!isDigested(path) || ephemeralOwner !== 0n || mzxid > base.zxid || plan.history.excludes(mzxid))
      return
    const node = tree.get(path)
    if (node === undefined) found.push([path, { op: 'create', zxid: czxid }])
    else if (node.mzxid < mzxid) found.push([path, { op: 'setData', zxid: mzxid }])
  })
  return trailer === undefined ? [] : found
}
