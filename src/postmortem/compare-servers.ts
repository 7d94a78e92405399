/** Detects divergent replicas for the post-mortem: rebuilds each server's tree at the same zxid, and compares them. Two are in memory at a time. */
import type { SessionId, Zxid } from '../../spec/vocabulary/index.js'
import type { DataTree } from '../core/tree/data-tree.js'
import { isDigested } from '../core/tree/digest/znode-digest.js'
import { configPath } from '../core/tree/paths.js'
import type { Znode } from '../core/tree/znode.js'
import { compareBehind } from './behind.js'
import { maxZnodes } from './files/read-writes.js'
import { findUnshown } from './abandoned-logs.js'
import { findUnshownInSnapshots } from './abandoned-snapshots.js'
import { findLoggedAfter, findUnserved, type UnservedChange } from './ledger.js'
import type { ServerScan } from './files/scan-server.js'
import { replay, type ReplayResult, type ReplayPlan } from './replay.js'
import { groupBy } from './group-by.js'
import { inOrder } from './server-names.js'

/** What clients see of a znode. */
export interface ZnodeState {
  readonly czxid: Zxid
  readonly mzxid: Zxid
  readonly version: number
  readonly aversion: number
  readonly owner: SessionId
  readonly bytes: number
  /** A hash of path and data. */
  readonly checksum: number
}

/** By the name of the server; null where it has no such znode. */
export type States = ReadonlyMap<string, ZnodeState | null>

export interface ComparedServer extends Omit<ReplayResult, 'tree' | 'sessions'> {
  readonly server: ServerScan
  /** Set if a server is behind and the logs are purged: a znode whose change the others may never have had. */
  readonly unconfirmed: string | undefined
  /** Ephemeral znodes whose session has ended. */
  readonly orphans: readonly { path: string; session: SessionId; servers: readonly string[] }[]
}

/**
 * Compares each tree with the first complete one (`reference`). In the result, `differing` has the znodes that differ, or that
 * lack a committed write on all servers (`unserved`). `isCut` says that there are more than `maxZnodes` of them.
 * @param apart servers with a history of their own, whose trees are built without the others' logs
 * @param wanted a znode whose state on each server is returned as `asked`
 */
export function compareServers(
  servers: readonly ServerScan[],
  plan: ReplayPlan,
  apart: ReadonlySet<string>,
  wanted = '/',
) {
  const compared: ComparedServer[] = []
  const uncompared: { server: string; why: string }[] = []
  const differing = new Map<string, Map<string, ZnodeState | null>>()
  const asked = new Map<string, ZnodeState | null>()
  let unserved = new Map<string, UnservedChange>()
  let reference: DataTree | undefined
  let isCut = false
  for (const server of servers) {
    const state = replay(server, plan, apart.has(server.name))
    // A string says why there is no tree. `behind` says why the tree ends before the target zxid.
    if (typeof state === 'string' || (state.behind !== undefined && reference === undefined)) {
      uncompared.push({ server: server.name, why: typeof state === 'string' ? state : state.behind! })
      continue
    }
    const { tree, sessions, ...replayed } = state
    if (reference === undefined && apart.size === 0) unserved = findUnserved(tree, servers, plan)
    reference ??= tree
    const behind = state.behind === undefined ? undefined : compareBehind(tree, reference)
    const unconfirmed = behind?.unconfirmed
    const orphans = [...tree.ephemerals].flatMap(([session, paths]) =>
      sessions.has(session) ? [] : [...paths].map((path) => ({ path, session, servers: [server.name] })),
    )
    compared.push({ ...replayed, server, unconfirmed, orphans })
    // A server that merely lags would get the leader's tree by SNAP, so report that tree's znode.
    const synchronized = behind === undefined || unconfirmed !== undefined ? tree : reference
    asked.set(server.name, stateOf(synchronized.get(wanted)))
    const paths = behind ? [...behind.differing, ...behind.skipped] : differingPaths(reference, tree)
    for (const path of [...unserved.keys(), ...paths]) {
      if (!differing.has(path) && differing.size < maxZnodes) differing.set(path, new Map())
      differing.get(path)?.set(server.name, stateOf(tree.get(path)))
      isCut ||= !differing.has(path)
    }
  }
  for (const [path, states] of differing)
    for (const { server } of compared)
      if (!states.has(server.name)) states.set(server.name, stateOf(reference!.get(path)))
  const storedMembers = Buffer.from(reference?.get(configPath)?.data ?? []).toString()
  const unshown = [findUnshown, findUnshownInSnapshots].flatMap((find) =>
    reference ? servers.flatMap((server) => find(reference, server, plan)) : [],
  )
  const ledger = { unserved, unshown, loggedAfter: findLoggedAfter(plan) }
  const znodes = reference?.size ?? 0
  let maxDataLength = 0
  for (const [, node] of reference?.entries() ?? []) maxDataLength = Math.max(maxDataLength, node.dataLength)
  return { ...ledger, maxDataLength, compared, uncompared, differing, isCut, asked, znodes, storedMembers }
}

/** Servers with equal znodes, the largest group first. */
export const groupsOf = (states: States) =>
  groupBy(inOrder(states.keys()), (name) => keyOf(states.get(name)!))
    .map((servers) => ({ servers, znode: states.get(servers[0]) ?? null }))
    .sort((a, b) => b.servers.length - a.servers.length)

/** Counts of children are left out: they differ wherever a child does, and old releases replay them differently. */
export function* differingPaths(one: DataTree, other: DataTree): Generator<string> {
  if (one === other || (one.size === other.size && one.digest!.value === other.digest!.value)) return
  for (const [path, node] of one.entries()) {
    const twin = other.get(path)
    if (isDigested(path) && node.digest !== twin?.digest && keyOf(stateOf(node)) !== keyOf(stateOf(twin)))
      yield path || '/'
  }
  for (const [path] of other.entries()) if (isDigested(path) && one.get(path) === undefined) yield path
}

function stateOf(node: Znode | undefined): ZnodeState | null {
  if (node === undefined) return null
  const { czxid, mzxid, version, aversion, ephemeralOwner, dataLength, content } = node
  return { czxid, mzxid, version, aversion, owner: ephemeralOwner, bytes: dataLength, checksum: content }
}

/** Equal for equal states. */
const keyOf = (state: ZnodeState | null): string => (state === null ? '' : Object.values(state).join())
