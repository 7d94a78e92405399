/** The effects of single writes that pass their checks (`check-order.ts`). TREE-41 to TREE-69. */
import {
  type Acl,
  type AskedAcl,
  type Bytes,
  CreateMode,
  ErrorCode,
  type MultiOp,
  type RequestOf,
  type TreeWrite,
} from '../vocabulary/index.js'
import { fixup } from '../acl/acl-model.js'
import { findRefusal, type Validator } from './check-order.js'
import { createdPath } from './creation-modes.js'
import { containerOwner, ownerOfTtl } from './owners.js'
import { parentOf } from './paths.js'
import { counting, countedAnew } from './quota.js'
import { at, statOf } from './stat.js'
import { changed } from './znode-map.js'
import type { At, Evaluation, Reaping, Requester, Settings, Tree, Znode, ZnodeChange } from './tree-types.js'

export type { At } from './tree-types.js'

/** The writes except multis. */
export type SingleWrite = MultiOp | Reaping | RequestOf<Exclude<TreeWrite, MultiOp['op'] | 'multi'>>
type CreateRequest = Extract<SingleWrite, { flags: number }>

/**
 * Evaluates a write.
 * @param counted the tree whose counts decide about quotas
 * @param refused decides whether the request passes its checks
 */
export function write(
  tree: Tree,
  request: SingleWrite,
  by: Requester,
  at: At,
  settings: Settings,
  counted: Tree,
  refused: Validator = findRefusal,
): Evaluation {
  if (request.op === 'deleteContainer')
    return { tree, err: ErrorCode.BadArguments, changes: [], rule: 'TREE-88' }
  const refusal = refused('flags' in request ? 'create' : request.op, {
    tree,
    request,
    by,
    settings,
    counted,
  })
  if (refusal !== undefined) return { tree, changes: [], ...refusal }
  switch (request.op) {
    case 'delete':
      return {
        ...deleted(tree, request.path, at),
        err: ErrorCode.Ok,
        result: { op: 'delete' },
        rule: 'TREE-50',
      }
    case 'reap':
      return { ...deleted(tree, request.path, at), err: ErrorCode.Ok, rule: 'TREE-50' }
    case 'setData':
      return setData(tree, request, at, settings)
    case 'setACL':
      return setAcl(tree, request, by, settings)
    case 'check':
      return { tree, err: ErrorCode.Ok, result: { op: 'check' }, changes: [], rule: 'TREE-69' }
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return create(tree, request, by, at, settings)
  }
}

function create(
  tree: Tree,
  request: CreateRequest,
  by: Requester,
  place: At,
  settings: Settings,
): Evaluation {
  const { data, op, flags } = request
  const path = createdPath(request.path, flags, at(tree, parentOf(request.path)!)!)
  const acl = given(request.acl, by, settings)
  const made = created(tree, path, { data, acl, owner: ownerOf(request, by) }, place)
  const stat = statOf(made.tree, path, settings)
  // Updates the quota statistics: one more znode, and its bytes.
  const counts = counting(countedAnew(made.tree, path), path, 1, data?.length ?? 0)
  const result = op === 'create' ? { op, path } : { op, path, stat }
  return { tree: counts, err: ErrorCode.Ok, result, changes: made.changes, rule: 'TREE-41' }
}

/** The owner of a new znode: the operation decides before the mode (TREE-43). */
function ownerOf(request: CreateRequest, by: Requester): bigint {
  if (request.op === 'createContainer') return containerOwner
  if (request.op === 'createTTL') return ownerOfTtl(request.ttl)
  const { flags } = request
  return flags === CreateMode.ephemeral || flags === CreateMode.ephemeralSequential ? by.sessionId : 0n
}

/** The effect of a creation (TREE-41, TREE-44). */
function created(
  tree: Tree,
  path: string,
  { data, acl, owner }: { data: Bytes | null; acl: readonly Acl[]; owner: bigint },
  { zxid, now }: At,
): { tree: Tree; changes: readonly ZnodeChange[] } {
  const parentPath = parentOf(path)!
  const parent = tree.get(parentPath)!
  const cversion = (parent.cversion + 1) | 0
  const child: Znode = {
    data,
    acl,
    czxid: zxid,
    mzxid: zxid,
    pzxid: zxid,
    ctime: now,
    mtime: now,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: owner,
  }
  // TREE-44: after 2^31 - 1 creations the count stays the same.
  const counted = cversion > parent.cversion ? { ...parent, cversion, pzxid: zxid } : parent
  const after = changed(tree, [path, child], [parentPath, counted])
  return {
    tree: after,
    changes: [
      { type: 'created', path, acl },
      { type: 'childrenChanged', path: parentPath, acl: parent.acl },
    ],
  }
}

/** The effect of a deletion (TREE-50). */
export function deleted(
  tree: Tree,
  path: string,
  { zxid }: At,
): { tree: Tree; changes: readonly ZnodeChange[] } {
  const parentPath = parentOf(path)!
  const parent = tree.get(parentPath)!
  const node = tree.get(path)!
  const after = changed(tree, [parentPath, { ...parent, pzxid: zxid }], [path, undefined])
  return {
    tree: counting(after, path, -1, -(node.data?.length ?? 0)),
    changes: [
      { type: 'deleted', path, acl: node.acl },
      { type: 'childrenChanged', path: parentPath, acl: parent.acl },
    ],
  }
}

function setData(
  tree: Tree,
  { path, data }: Extract<SingleWrite, { op: 'setData' }>,
  { zxid, now }: At,
  settings: Settings,
): Evaluation {
  const node = at(tree, path)!
  const version = nextVersion(node.version)
  const after = changed(tree, [path, { ...node, data, version, mtime: now, mzxid: zxid }])
  return {
    tree: counting(after, path, 0, (data?.length ?? 0) - (node.data?.length ?? 0)),
    err: ErrorCode.Ok,
    result: { op: 'setData', stat: statOf(after, path, settings) },
    changes: [{ type: 'dataChanged', path, acl: node.acl }],
    rule: 'TREE-59',
  }
}

function setAcl(
  tree: Tree,
  request: Extract<SingleWrite, { op: 'setACL' }>,
  by: Requester,
  settings: Settings,
): Evaluation {
  const { path } = request
  const node = at(tree, path)!
  const acl = given(request.acl, by, settings)
  const after = changed(tree, [path, { ...node, acl, aversion: nextVersion(node.aversion) }])
  return {
    tree: after,
    err: ErrorCode.Ok,
    result: { op: 'setACL', stat: statOf(after, path, settings) },
    changes: [],
    rule: 'TREE-65',
  }
}

/** The ACL to store, with `auth` entries expanded. The checks have already rejected an invalid one. */
function given(asked: readonly AskedAcl[] | null, by: Requester, settings: Settings): readonly Acl[] {
  const fixed = fixup(asked, by.identities, settings)
  return 'acl' in fixed ? fixed.acl : []
}

/** TREE-24: versions wrap around as 32-bit integers. */
const nextVersion = (version: number): number => (version + 1) | 0
