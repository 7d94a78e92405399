/** Lists the distinct trees that a post-mortem can recover: those that the servers would load at a start, and those that only older files have. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import type { DataTree } from '../core/tree/data-tree.js'
import { isDigested } from '../core/tree/digest/znode-digest.js'
import type { ServerScan } from './files/scan-server.js'
import { fileName } from '../server/storage/names.js'
import { replay, type ReplayPlan } from './replay.js'
import { groupBy } from './group-by.js'
import { inOrder, namesOf } from './server-names.js'

/** One of the trees between which the operator may have to choose. */
export interface TreeSummary {
  readonly servers: readonly string[]
  /** Whether only older files have it. */
  readonly isFormer: boolean
  readonly zxid: Zxid
  readonly znodes: number
  /** The first children of the root, and the number of the others. */
  readonly paths: readonly string[]
  readonly morePaths?: number
  /** Its backup in the folder of `--recover`. */
  readonly file?: string
  /** The time of the newest znode or data; null if it has none. */
  readonly lastWrite: number | null
}

const maxPaths = 6

export const folderName = (kind: string, names: readonly string[]): string =>
  `${kind}-${names.join('-').replace(/[^\w-]/g, '_')}`

/**
 * Replays each server's own files, one tree at a time, and groups the servers by their tree's size and digest.
 * @param former servers with only the files that they had at an earlier time
 */
export function distinctTrees(
  servers: readonly ServerScan[],
  former: readonly ServerScan[],
  plan: ReplayPlan,
) {
  const all = [...servers, ...former].flatMap((server) => {
    const state = replay(server, plan, true)
    if (typeof state === 'string') return []
    const { tree } = state
    return { server, identity: `${tree.size} ${tree.digest!.value}`, about: summarize(tree) }
  })
  return groupBy(all, ({ identity }) => identity).map((alike) => {
    const [{ server, about }] = alike
    const isFormer = former.includes(server)
    const having = alike.map((each) => each.server).filter((each) => former.includes(each) === isFormer)
    const file = `${folderName(isFormer ? 'former' : 'server', [server.name])}/${fileName('snapshot', about.zxid)}`
    return { server, summary: { ...about, servers: inOrder(namesOf(having)), isFormer, file } }
  })
}

function summarize(tree: DataTree) {
  const paths: string[] = []
  let lastWrite = 0
  for (const [path, { mtime }] of tree.entries()) {
    if (!isDigested(path) || path === '/zookeeper') continue
    lastWrite = Math.max(lastWrite, mtime)
    if (path.length > 1 && path.lastIndexOf('/') === 0) paths.push(path)
  }
  const upper = { paths: paths.sort().slice(0, maxPaths), morePaths: Math.max(0, paths.length - maxPaths) }
  return { ...upper, zxid: tree.lastProcessedZxid, znodes: tree.size, lastWrite: lastWrite || null }
}
