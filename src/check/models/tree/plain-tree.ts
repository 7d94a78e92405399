/** Converts between the spec's znode tree and the compact state of the checker's model `tree`, which omits zxids and times. */
import { containerOwner } from '../../../../spec/tree/owners.js'
import { childrenOf } from '../../../../spec/tree/stat.js'
import { emptyTree } from '../../../../spec/tree/tree-model.js'
import type { Tree, Znode } from '../../../../spec/tree/tree-types.js'
import type { Acl } from '../../../../spec/vocabulary/index.js'
import { isSameValue } from '../../../core/machine/same-value.js'

export interface TreeNode {
  readonly path: string
  /** `session`, `container`, null, or the digits of another `ephemeralOwner`. */
  readonly owner: string | null
  readonly acl: readonly Acl[]
  readonly version: number
  readonly cversion: number
  readonly aversion: number
  /** Absent for null. */
  readonly data?: readonly number[]
}

/** The model's only session. */
export const session = 7n

const owners: Readonly<Record<string, bigint>> = { session, container: containerOwner }
const bare = emptyTree()

export function decodeTree(nodes: readonly TreeNode[]): Tree {
  const made = new Map(bare)
  for (const { path, owner, data, ...rest } of nodes) {
    const ephemeralOwner = owner === null ? 0n : (owners[owner] ?? BigInt(owner))
    made.set(path, {
      ...bare.get('/zookeeper')!,
      ...rest,
      data: data ? Uint8Array.from(data) : null,
      ephemeralOwner,
    })
  }
  // The root's cversion isn't stored, which saves many states. It is rebuilt as its number of children, without /zookeeper.
  return made.set('/', { ...made.get('/')!, cversion: childrenOf(made, '/').length - 1 })
}

const bareNodes = new Map([...bare].map(([path, node]) => [path, encodeNode(path, node)]))

/** The znodes that are not as in a new service. */
export const encodeTree = (tree: Tree): readonly TreeNode[] =>
  [...tree]
    .map(([path, node]) => encodeNode(path, node))
    .filter((node) => !isSameValue(node, bareNodes.get(node.path)))
    .sort((a, b) => (a.path < b.path ? -1 : 1))

function encodeNode(
  path: string,
  { ephemeralOwner, acl, version, cversion, aversion, data }: Znode,
): TreeNode {
  const name = Object.keys(owners).find((each) => owners[each] === ephemeralOwner)
  const owner = ephemeralOwner === 0n ? null : (name ?? String(ephemeralOwner))
  return {
    path,
    owner,
    acl,
    version,
    cversion: path === '/' ? 0 : cversion,
    aversion,
    ...(data && { data: [...data] }),
  }
}
