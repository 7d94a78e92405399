/** The tree and the effect of every request, as one pure function: `evaluate`. `reads.ts`, `writes.ts` and `multi.ts` have the parts. */
import { ErrorCode, isTreeRead, isTreeWrite, type SessionId } from '../vocabulary/index.js'
import { multi } from './multi.js'
import { containerOwner, sessionOf, ttlOf } from './owners.js'
import { parentOf } from './paths.js'
import { read } from './reads.js'
import { findRefusal, type Validator } from './check-order.js'
import type { At, Evaluate, Evaluation, Settings, Tree, Znode, ZnodeChange } from './tree-types.js'
import { deleted, write } from './writes.js'
import { countBelow } from './znode-map.js'

const anyone = { perms: 31, id: { scheme: 'world', id: 'anyone' } }

/** The tree of a new service (TREE-15). */
export function emptyTree(): Tree {
  const node: Znode = {
    data: new Uint8Array(),
    acl: [anyone],
    czxid: 0n,
    mzxid: 0n,
    pzxid: 0n,
    ctime: 0,
    mtime: 0,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: 0n,
  }
  return new Map([
    ['/', node],
    ['/zookeeper', node],
    ['/zookeeper/quota', node],
    ['/zookeeper/config', { ...node, acl: [{ ...anyone, perms: 1 }], aversion: -1 }],
  ])
}

/** Evaluates a request at its place in the order. The caller handles requests that don't concern the tree. */
export const evaluate: Evaluate = (tree, request, by, at, settings) =>
  evaluateBy(findRefusal, tree, request, by, at, settings)

/** {@link evaluate} with a custom check of the preconditions. */
export function evaluateBy(
  refused: Validator,
  ...[tree, request, by, at, settings]: Parameters<Evaluate>
): Evaluation {
  if (request.op === 'multi') return multi(request, tree, by, at, settings, refused)
  if (request.op === 'reap' || isTreeWrite(request))
    return write(tree, request, by, at, settings, tree, refused)
  if (isTreeRead(request)) return read(tree, request, by, settings, refused)
  throw new Error(`${request.op} does not concern the tree`)
}

/** Deletes the znodes of a session that ends (TREE-85). */
export function closeSession(
  tree: Tree,
  session: SessionId,
  at: At,
  settings: Pick<Settings, 'extendedTypes'> = { extendedTypes: false },
): Evaluation {
  let now = tree
  const changes: ZnodeChange[] = []
  const owned = new Set<string>()
  for (const [path, { ephemeralOwner }] of tree)
    if (sessionOf(ephemeralOwner, settings) === session) owned.add(path)
  // Without TREE-39, a variant's ephemerals can be nested. Then children go first.
  const nesting = (path: string): number =>
    owned.has(path) && path !== '/' ? 1 + nesting(parentOf(path)!) : 0
  for (const path of [...owned].sort((a, b) => nesting(b) - nesting(a))) {
    const gone = deleted(now, path, at)
    now = gone.tree
    changes.push(...gone.changes)
  }
  return { tree: now, err: ErrorCode.Ok, changes, rule: 'TREE-85' }
}

/**
 * The znodes that may be reaped: empty containers that had children or have waited for one too long (TREE-86), and empty TTL
 * nodes whose time has passed (TREE-87).
 */
export function reapable(
  tree: Tree,
  now: number,
  settings: Pick<Settings, 'extendedTypes' | 'neverUsedInterval'> = { extendedTypes: true },
): string[] {
  const longest = settings.neverUsedInterval ?? 0
  const paths: string[] = []
  for (const [path, node] of tree) {
    const ttl = ttlOf(node.ephemeralOwner, settings)
    const isUnused = node.cversion === 0 && longest > 0 && now - node.mtime > longest
    const isSpent = node.ephemeralOwner === containerOwner && (node.cversion > 0 || isUnused)
    const isPast = ttl !== undefined && ttl !== 0n && BigInt(now - node.mtime) > ttl
    if ((isSpent || isPast) && countBelow(tree, path) === 0) paths.push(path)
  }
  return paths
}
