/** The different trees in the files: those that the servers would load at a start, and those that only older files have. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import type { DataTree } from '../core/tree/data-tree.js'
import { isDigested } from '../core/tree/digest/znode-digest.js'
import type { Scanned } from './files/scan-server.js'
import { replay, type Replayed, type ReplayPlan } from './replay.js'

/** One side of a choice. */
export interface TreeSummary {
  readonly servers: readonly string[]
  /** Whether only older files have it. */
  readonly isFormer: boolean
  readonly zxid: Zxid
  readonly znodes: number
  /** The first children of the root. */
  readonly paths: readonly string[]
  /** The time of the newest znode or data; null if it has none. */
  readonly lastWrite: number | null
}

const mostPaths = 6

export const identityOf = (tree: DataTree): string => `${tree.size} ${tree.digest!.value}`

/**
 * One tree is in memory at a time.
 * @param former servers with the files of an earlier time
 * @param visit called with each tree once
 */
export function distinctTrees(
  servers: readonly Scanned[],
  former: readonly Scanned[],
  plan: ReplayPlan,
  visit: (state: Replayed, server: Scanned, isFormer: boolean) => void = () => {},
): TreeSummary[] {
  const found = new Map<string, TreeSummary>()
  for (const server of [...servers, ...former]) {
    const state = replay(server, plan, true)
    if (typeof state === 'string') continue
    const isFormer = former.includes(server)
    const known = found.get(identityOf(state.tree))
    if (known === undefined) visit(state, server, isFormer)
    const tree = known ?? { ...summarize(state.tree), servers: [], isFormer }
    if (tree.isFormer === isFormer)
      found.set(identityOf(state.tree), { ...tree, servers: [...new Set([...tree.servers, server.name])] })
  }
  return [...found.values()]
}

function summarize(tree: DataTree): Omit<TreeSummary, 'servers' | 'isFormer'> {
  const paths: string[] = []
  let lastWrite = 0
  for (const [path, { mtime }] of tree.entries()) {
    if (!isDigested(path) || path === '/zookeeper') continue
    lastWrite = Math.max(lastWrite, mtime)
    if (path.length > 1 && path.lastIndexOf('/') === 0) paths.push(path)
  }
  const zxid = tree.lastProcessedZxid
  return { zxid, znodes: tree.size, paths: paths.sort().slice(0, mostPaths), lastWrite: lastWrite || null }
}
