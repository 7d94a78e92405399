/** Answers reads from the tree, and returns whether to set a watch. */
import {
  ErrorCode,
  type Id,
  type MultiReadOp,
  type MultiResult,
  type RequestOf,
  type SessionId,
  type TreeRead,
} from '../../../spec/vocabulary/index.js'
import type { Access } from '../acl/access.js'
import type { Answer, DataTree } from './data-tree.js'
import type { Znode } from './znode.js'

/** The requests that the tree answers without a transaction. */
export type ReadRequest = RequestOf<TreeRead>

/** The sender of a request: its session, and the identities that its connection has proved. */
export interface Asker {
  readonly sessionId: SessionId
  readonly identities: readonly Id[]
}

const noNode: Answer = { op: 'error', err: ErrorCode.NoNode }
const noAuth: Answer = { op: 'error', err: ErrorCode.NoAuth }
const badArguments: Answer = { op: 'error', err: ErrorCode.BadArguments }

export function read(tree: DataTree, access: Access, request: ReadRequest, by: Asker): Answer {
  switch (request.op) {
    case 'exists':
      if (request.path.includes('\0')) return badArguments // TREE-70
      return withNode(tree, request.path, (node) =>
        access.permits({ op: 'exists', znode: node.acl }, by.identities)
          ? { op: 'exists', stat: tree.stat(node) }
          : noAuth,
      )
    case 'getData': // TREE-73
      return readable(tree, access, request.path, by, (node) => ({
        op: 'getData',
        data: node.data,
        stat: tree.stat(node),
      }))
    case 'getChildren': // TREE-74
      return readable(tree, access, request.path, by, (node) => ({
        op: 'getChildren',
        children: tree.childNames(node),
      }))
    case 'getChildren2':
      return readable(tree, access, request.path, by, (node) => ({
        op: 'getChildren2',
        children: tree.childNames(node),
        stat: tree.stat(node),
      }))
    case 'getACL':
      return getAcl(tree, access, request.path, by)
    case 'getAllChildrenNumber': // TREE-76
      return readable(tree, access, request.path, by, () => ({
        op: 'getAllChildrenNumber',
        totalNumber: tree.countBelow(request.path),
      }))
    case 'getEphemerals':
      return getEphemerals(tree, request.prefixPath, by.sessionId)
    case 'multiRead': // TREE-78
      return { op: 'multiRead', results: readParts(tree, access, request.ops, by) }
  }
}

function withNode(tree: DataTree, path: string, answer: (node: Znode) => Answer): Answer {
  const node = tree.get(path)
  return node === undefined ? noNode : answer(node) // TREE-71
}

// TREE-72, ACL-50: operations that need the permission READ.
function readable(
  tree: DataTree,
  access: Access,
  path: string,
  by: Asker,
  answer: (node: Znode) => Answer,
): Answer {
  return withNode(tree, path, (node) =>
    access.permits({ op: 'read', znode: node.acl }, by.identities) ? answer(node) : noAuth,
  )
}

// TREE-72, TREE-75, ACL-51: READ or ADMIN; without ADMIN, digests are masked.
function getAcl(tree: DataTree, access: Access, path: string, by: Asker): Answer {
  return withNode(tree, path, (node) => {
    if (!access.permits({ op: 'getACL', znode: node.acl }, by.identities)) return noAuth
    const mayChange = access.permits({ op: 'setACL', znode: node.acl }, by.identities)
    return { op: 'getACL', acl: mayChange ? node.acl : access.masked(node.acl), stat: tree.stat(node) }
  })
}

// TREE-77
function getEphemerals(tree: DataTree, prefix: string, session: SessionId): Answer {
  const all = [...tree.ephemeralsOf(session)]
  const trimmed = prefix.trim()
  const ephemerals = trimmed === '' || trimmed === '/' ? all : all.filter((path) => path.startsWith(prefix))
  return { op: 'getEphemerals', ephemerals }
}

/** Equal parts share one result, so that repeating a part costs neither time nor memory (WIRE-84). */
function readParts(tree: DataTree, access: Access, ops: readonly MultiReadOp[], by: Asker): MultiResult[] {
  const results = new Map<string, MultiResult>()
  return ops.map((op) => {
    const key = `${op.op} ${op.path}`
    const result = results.get(key) ?? (read(tree, access, op, by) as MultiResult)
    results.set(key, result)
    return result
  })
}
