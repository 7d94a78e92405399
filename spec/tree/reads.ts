/** The answers of reads that pass their checks (`check-order.ts`): TREE-70 to TREE-78. Nothing changes. */
import {
  ErrorCode,
  type MultiResult,
  Perms,
  type Request,
  type Result,
  type TreeRead,
} from '../vocabulary/index.js'
import { masked, permits } from '../acl/acl-model.js'
import { checksOf, findRefusal, type Validator } from './check-order.js'
import { sessionOf } from './owners.js'
import { at, childrenOf, statOf } from './stat.js'
import type { Evaluation, Requester, Settings, Tree } from './tree-types.js'

/** The requests that read the tree. */
export type Read = Request & { readonly op: TreeRead }

/**
 * Evaluates a read.
 * @param refused decides whether the request passes its checks
 */
export function read(
  tree: Tree,
  request: Read,
  by: Requester,
  settings: Settings,
  refused: Validator = findRefusal,
): Evaluation {
  const found = (result: Result, rule: string): Evaluation => ({
    tree,
    err: ErrorCode.Ok,
    result,
    changes: [],
    rule,
  })
  if (request.op === 'getEphemerals')
    return found(
      { op: request.op, ephemerals: ephemeralsOf(tree, request.prefixPath, by, settings) },
      'TREE-77',
    )
  if (request.op === 'multiRead')
    return multiReadBy((part) => read(tree, part, by, settings, refused), request.ops, tree)
  const refusal = refused(checksOf(request.op)!, { tree, request, by, settings })
  if (refusal !== undefined) return { tree, changes: [], ...refusal }

  const { op, path } = request
  const { data, acl } = at(tree, path)!
  const stat = statOf(tree, path, settings)
  switch (op) {
    case 'exists':
      return found({ op, stat }, 'TREE-70')
    case 'getData':
      return found({ op, data, stat }, 'TREE-73')
    case 'getChildren':
      return found({ op, children: childrenOf(tree, path) }, 'TREE-74')
    case 'getChildren2':
      return found({ op, children: childrenOf(tree, path), stat }, 'TREE-74')
    case 'getACL': {
      const isAdmin = permits(acl, Perms.ADMIN, by.identities, settings)
      return found({ op, acl: isAdmin ? acl : masked(acl), stat }, 'TREE-75')
    }
    case 'getAllChildrenNumber':
      return found({ op, totalNumber: countBelow(tree, path) }, 'TREE-76')
  }
}

/** Evaluates each part of a `multiRead` by itself (WIRE-63). */
export function multiReadBy(
  readPart: (part: Read) => Evaluation,
  parts: readonly Read[],
  tree: Tree,
): Evaluation {
  const results = parts.map((part): MultiResult => {
    const { err, result } = readPart(part)
    return err === ErrorCode.Ok ? (result as MultiResult) : { op: 'error', err }
  })
  return { tree, err: ErrorCode.Ok, result: { op: 'multiRead', results }, changes: [], rule: 'TREE-78' }
}

function countBelow(tree: Tree, path: string): number {
  if (path === '/') return tree.size - 1
  // The empty path finds the root, and counts it as its own descendant.
  return [...tree.keys()].filter((each) => each.startsWith(`${path}/`)).length
}

function ephemeralsOf(tree: Tree, prefix: string | null, by: Requester, settings: Settings): string[] {
  const own = [...tree]
    .filter(([, node]) => sessionOf(node.ephemeralOwner, settings) === by.sessionId)
    .map(([path]) => path)
  const isAll = prefix === null || prefix.trim() === '' || prefix.trim() === '/'
  return own.filter((path) => isAll || path.startsWith(prefix)).sort()
}
