/**
 * A replicated tree during a rolling upgrade. Zab is checked elsewhere, so a request is one step: the client's server forwards it,
 * the leader's version makes a transaction of it, and each server applies that by its own version. Any server may lead the next
 * request. A server that was down meanwhile is like one that restarts, and replays those transactions.
 */
import { reapable } from '../../tree/tree-model.js'
import type { At, Settings } from '../../tree/tree-types.js'
import type { Id, RequestOf } from '../../vocabulary/index.js'
import type { Database } from '../replay-model.js'
import type { Releases, Version } from './release.js'
import { type Halt, isHalt, recover, type Replica, takeSnapshot } from './replica.js'

export interface ReplicasWorld {
  readonly settings: Settings
  /** What the first client proves in its handshake, and the `auth` requests that it repeats on each connection. */
  readonly identities: readonly Id[]
  readonly proofs: readonly RequestOf<'auth'>[]
  readonly servers: readonly Replica[]
  readonly lastZxid: number
  /** The committed state before each entry of the logs. A snapshot can begin at any of them. */
  readonly past: readonly Database[]
  /** Two further ensembles, of one version each, that get the same requests. */
  readonly unmixed: Readonly<Record<Version, Unmixed>>
}

interface Unmixed {
  readonly memory: Replica['memory']
  /** Whether it has granted every write that the mixed ensemble has granted. */
  readonly hasGrantedAll: boolean
}

/** A server stops, and starts as `version`. */
export interface Restart {
  readonly server: number
  readonly version: Version
  /** The entries of its log that came before its last snapshot. */
  readonly saved: number
  /** For a fuzzy snapshot: its steps before the later entries were applied. */
  readonly early?: number
}

/** A server that can't continue. */
export interface HaltedServer extends Halt {
  readonly server: number
}

export function initialWorld(
  releases: Releases,
  version: Version,
  { tree, sessions, ...rest }: Database & Pick<ReplicasWorld, 'settings' | 'identities'>,
): ReplicasWorld {
  const snapshot = takeSnapshot(releases[version], () => ({ tree, sessions }))
  const memory = isHalt(snapshot) ? snapshot : recover(releases[version], snapshot, [])
  if (isHalt(memory))
    throw new Error(`${version} servers can't start with an empty tree: they fail at ${memory.haltsAt}`)
  const server = { version, memory, log: [] }
  return purge({ ...rest, proofs: [], servers: [server, server], lastZxid: sessions.length })
}

/** All servers begin with the first one's tree and an empty log, and so do the unmixed ensembles. */
export function purge(world: Omit<ReplicasWorld, 'past' | 'unmixed'>): ReplicasWorld {
  const { memory } = world.servers[0]!
  const unmixed = { memory, hasGrantedAll: true }
  const servers = world.servers.map((server) => ({ ...server, memory, log: [] }))
  return { ...world, servers, past: [], unmixed: { old: unmixed, new: unmixed } }
}

/** The zxid and the time of the next write. */
export const nextPlace = ({ lastZxid }: ReplicasWorld): At => ({
  zxid: BigInt(lastZxid + 1),
  now: 2000 * (lastZxid + 1),
})

/** The containers and TTL nodes that a leader may delete next. */
export const findReapable = (world: ReplicasWorld): readonly string[] =>
  reapable(world.servers[0]!.memory.tree, nextPlace(world).now, world.settings)

/** The version that stops has written the snapshot. */
export function restart(
  releases: Releases,
  world: ReplicasWorld,
  { server, version, saved, early = Infinity }: Restart,
): { readonly world: ReplicasWorld; readonly halted?: HaltedServer } {
  const stopped = world.servers[server]!
  const snapshot = takeSnapshot(
    releases[stopped.version],
    (step) => (step < early && world.past[saved]) || stopped.memory,
  )
  const memory = isHalt(snapshot) ? snapshot : recover(releases[version], snapshot, stopped.log.slice(saved))
  const started = { ...stopped, version, ...(!isHalt(memory) && { memory }) }
  return {
    world: { ...world, servers: world.servers.with(server, started) },
    ...(isHalt(memory) && { halted: { server, ...memory } }),
  }
}
