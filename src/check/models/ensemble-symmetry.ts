/** Permutes server ids in the ensemble models' states and packets, for symmetry reduction. `to[p]` is the new index of process p. */
import { permutations } from '../../base/collections/permutations.js'
import type { LeaderContext, Learner } from '../../../spec/broadcast/leader-context.js'
import type { Packet } from '../../../spec/broadcast/broadcast-types.js'
import type { Sid } from '../../../spec/broadcast/zxid.js'
import { addedToPacket, addedToServer } from '../../../spec/ensemble/added-to-servers.js'
import { endedOf } from '../../../spec/ensemble/connections.js'
import type { EnsembleSetup } from '../../../spec/ensemble/ensemble-network.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import type { World } from '../../../spec/ensemble/ensemble-world.js'
import type { Fields } from '../../../spec/notation/added-fields.js'

/** All renamings of the participants. Observers keep their names. */
export function permutationsOf(participants: number, all: number): readonly (readonly number[])[] {
  const rest = Array.from({ length: all - participants }, (_, at) => participants + at)
  return permutations(Array.from({ length: participants }, (_, at) => at)).map((order) => [...order, ...rest])
}

type SidRenaming = (sid: Sid) => Sid
/** A sid is its process's index plus 1. Sid 0 means no server. */
export const renamedSid = (sid: Sid, to: readonly number[]): Sid => (sid === 0 ? 0 : to[sid - 1]! + 1)
const ascending = (a: number, b: number): number => a - b

/**
 * Variables of a variant may contain names of servers, in unknown places. They are not renamed, and the value is marked
 * with the renaming. A marked state equals no other, so no states are wrongly counted as one.
 */
function marked<Value extends object>(renamed: Value, added: Fields, to: readonly number[]): Value {
  return Object.values(added).some((value) => mayName(value, to.length))
    ? { ...renamed, renamedBy: to }
    : renamed
}

/** Whether plain data has a number or a key that may be the name of a server. Transactions are ignored. */
function mayName(value: unknown, servers: number): boolean {
  if (typeof value === 'number') return Number.isInteger(value) && value >= 1 && value <= servers
  if (typeof value !== 'object' || value === null || ('zxid' in value && 'request' in value)) return false
  if (Array.isArray(value)) return value.some((each) => mayName(each, servers))
  return Object.entries(value).some(([key, held]) => mayName(Number(key), servers) || mayName(held, servers))
}

function permuteServer(server: Server, to: readonly number[]): Server {
  const rename: SidRenaming = (sid) => renamedSid(sid, to)
  const sid = rename(server.peer.sid)
  const ended = endedOf(server).map(rename).sort(ascending)
  const named = ended.length === 0 ? server : { ...server, ended }
  if (named.life === 'following') {
    return { ...named, peer: { ...named.peer, sid, leader: rename(named.peer.leader) } }
  }
  if (named.life === 'leading') return { ...named, peer: permuteLeader({ ...named.peer, sid }, rename) }
  return { ...server, peer: { ...server.peer, sid } } as Server
}

function permuteLeader(leader: LeaderContext, rename: SidRenaming): LeaderContext {
  const sids = (list: readonly Sid[]): readonly Sid[] => list.map(rename).sort(ascending)
  const learner = (one: Learner): Learner => ({ ...one, sid: rename(one.sid) })
  return {
    ...leader,
    learners: leader.learners.map(learner).sort((a, b) => a.sid - b.sid),
    connected: sids(leader.connected),
    accepted: sids(leader.accepted),
    synced: sids(leader.synced),
    outstanding: leader.outstanding.map((each) => ({ ...each, acks: sids(each.acks) })),
  }
}

function permuteWorld<Known extends World>(world: Known, to: readonly number[]): Known {
  const rename: SidRenaming = (sid) => renamedSid(sid, to)
  const cut = world.cut
    .map(([a, b]) => [rename(a), rename(b)].sort(ascending) as unknown as readonly [Sid, Sid])
    .sort((x, y) => x[0] - y[0] || x[1] - y[1])
  const established = world.established.map(({ epoch, leader }) => ({ epoch, leader: rename(leader) }))
  const asked = world.asked?.map(({ request, server }) => ({ request, server: rename(server) }))
  const silent = world.silent?.map(rename).sort(ascending)
  const activations = world.activations?.map((each) => ({
    ...each,
    successors: each.successors.map(rename).sort(ascending),
  }))
  return {
    ...world,
    cut,
    established,
    ...(asked === undefined ? {} : { asked }),
    ...(silent === undefined ? {} : { silent }),
    ...(activations === undefined ? {} : { activations }),
  }
}

/** The renaming functions that the network needs for symmetry. */
export const symmetryOf = <Known extends World>({
  servers,
  observers,
}: Pick<EnsembleSetup, 'servers' | 'observers'>) =>
  renamingBy<Known>(permutationsOf(servers, servers + observers))

/** Like `symmetryOf`, for the given permutations. Each must map every list of members to itself. */
export function renamingBy<Known extends World>(permutations: readonly (readonly number[])[]) {
  // A server is renamed in several ways, and finding its added fields takes longer than renaming it.
  const added = new WeakMap<Server, Fields>()
  const addedTo = (server: Server) =>
    added.get(server) ?? added.set(server, addedToServer(server)).get(server)!
  return {
    permutations: () => permutations,
    local: (server: Server, to: readonly number[]): Server =>
      marked(permuteServer(server, to), addedTo(server), to),
    message: (packet: Packet, to: readonly number[]): Packet => marked(packet, addedToPacket(packet), to),
    world: permuteWorld<Known>,
  }
}
