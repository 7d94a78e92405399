/** Compares the trees of all servers at one zxid. Two of them are in memory at a time. */
import type { SessionId, Zxid } from '../../spec/vocabulary/index.js'
import type { DataTree } from '../core/tree/data-tree.js'
import { isDigested } from '../core/tree/digest/znode-digest.js'
import { configPath } from '../core/tree/paths.js'
import type { Znode } from '../core/tree/znode.js'
import { compareBehind, type Unshown, unshownOf } from './behind.js'
import type { Scanned } from './files/scan-server.js'
import { replay, type Replayed, type ReplayPlan } from './replay.js'

/** What clients see of a znode. */
export interface ZnodeState {
  readonly czxid: Zxid
  readonly mzxid: Zxid
  readonly version: number
  readonly aversion: number
  readonly owner: SessionId
  readonly bytes: number
  /** Of path and data. */
  readonly checksum: number
}

/** By the name of the server; null where it has no such znode. */
export type States = ReadonlyMap<string, ZnodeState | null>

export interface Compared {
  readonly server: Scanned
  readonly snapshot: Zxid
  readonly agreesWithLeader: boolean | undefined
  readonly refuted: ReadonlySet<number>
  readonly wrongDigest: Zxid | undefined
  /** The version of digests that could not be compared. */
  readonly unknownDigests: number | undefined
  /** Of a server that is behind by purged logs: a znode whose change the others may never have had. */
  readonly unconfirmed: string | undefined
  /** Ephemeral znodes whose session has ended. */
  readonly orphans: readonly { readonly path: string; readonly session: SessionId }[]
}

export interface Comparison {
  readonly compared: readonly Compared[]
  readonly uncompared: readonly { readonly server: string; readonly why: string }[]
  /** The first znodes that differ, by path. */
  readonly differing: ReadonlyMap<string, States>
  /** Whether more differ than are kept. */
  readonly isCut: boolean
  /** The znodes that were asked for, by path. */
  readonly asked: ReadonlyMap<string, States>
  readonly unshown: readonly Unshown[]
  readonly znodes: number
  /** The text of `/zookeeper/config`. */
  readonly members: string
}

const mostDifferences = 10_000

/** @param apart servers with a history of their own, which get nothing from the others */
export function compareServers(
  servers: readonly Scanned[],
  plan: ReplayPlan,
  apart: ReadonlySet<string>,
  wanted: readonly string[],
): Comparison {
  const compared: Compared[] = []
  const uncompared: { server: string; why: string }[] = []
  const deviations = new Map<string, Map<string, ZnodeState | null>>()
  const asked = new Map(wanted.map((path) => [path, new Map<string, ZnodeState | null>()]))
  let reference: DataTree | undefined
  let isCut = false
  for (const server of servers) {
    const state = replay(server, plan, apart.has(server.name))
    if (typeof state === 'string' || (state.behind !== undefined && reference === undefined)) {
      uncompared.push({ server: server.name, why: typeof state === 'string' ? state : state.behind! })
      continue
    }
    const { tree, snapshot, agreesWithLeader, refuted, wrongDigest, unknownDigests } = state
    reference ??= tree
    const behind = state.behind === undefined ? undefined : compareBehind(tree, reference)
    const unconfirmed = behind?.unconfirmed
    const orphans = orphansOf(state)
    compared.push({
      server,
      snapshot,
      agreesWithLeader,
      refuted,
      wrongDigest,
      unknownDigests,
      unconfirmed,
      orphans,
    })
    // A leader would send a server that is behind its own tree.
    const synchronized = behind === undefined || unconfirmed !== undefined ? tree : reference
    for (const [path, states] of asked) states.set(server.name, stateOf(synchronized.get(path)))
    for (const at of behind?.differing ?? differingPaths(reference, tree)) {
      if (!deviations.has(at) && deviations.size === mostDifferences) isCut = true
      else
        deviations.set(
          at,
          (deviations.get(at) ?? new Map<string, ZnodeState | null>()).set(
            server.name,
            stateOf(tree.get(at)),
          ),
        )
    }
  }
  for (const [at, states] of deviations)
    for (const { server } of compared)
      if (!states.has(server.name)) states.set(server.name, stateOf(reference!.get(at)))
  const members = Buffer.from(reference?.get(configPath)?.data ?? []).toString()
  const unshown =
    reference === undefined ? [] : servers.flatMap((server) => unshownOf(server, reference, plan))
  return {
    compared,
    uncompared,
    unshown,
    differing: deviations,
    isCut,
    asked,
    znodes: reference?.size ?? 0,
    members,
  }
}

/** Counts of children are left out: they differ wherever a child does, and old releases replay them differently. */
function* differingPaths(one: DataTree, other: DataTree): Generator<string> {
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
  const {
    czxid,
    mzxid,
    version,
    aversion,
    ephemeralOwner: owner,
    dataLength: bytes,
    content: checksum,
  } = node
  return { czxid, mzxid, version, aversion, owner, bytes, checksum }
}

/** Equal for equal states. */
export const keyOf = (state: ZnodeState | null): string => (state === null ? '' : Object.values(state).join())

function orphansOf({ tree, sessions }: Replayed): Compared['orphans'] {
  return [...tree.ephemerals].flatMap(([session, paths]) =>
    sessions.has(session) ? [] : [...paths].map((path) => ({ path, session })),
  )
}
