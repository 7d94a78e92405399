/** Converts a state of the ensemble or election model to an animation's view model (`Picture`): servers, their logs, and committed writes. */
import type { Txn } from '../../../../spec/broadcast/broadcast-types.js'
import { nobody } from '../../../../spec/election/vote.js'
import { epochOf } from '../../../../spec/broadcast/zxid.js'
import type { ElectionLocal } from '../../../../spec/election/process-state.js'
import type { ComposedLocal, Message } from '../../../../spec/ensemble/composed-server.js'
import { isServing } from '../../../../spec/ensemble/ensemble-invariants.js'
import type { Server } from '../../../../spec/ensemble/server-state.js'
import type { World } from '../../../../spec/ensemble/ensemble-world.js'
import type { NetworkState } from '../../../check/model/network.js'
import type { LogEntry, Picture, Role, ServerPicture } from '../picture.js'

type Local = Server | ComposedLocal | ElectionLocal

/** A state of `ensemble`, `broadcast`, `composed` or `election`. */
export type EnsembleState = NetworkState<Local, Message, Partial<World>>

/** The machines of one server: a model may have only some of them. */
export interface Parts {
  readonly server?: Server
  readonly election?: ElectionLocal
}

export function partsOf(local: Local): Parts {
  if ('election' in local) return local
  return 'life' in local ? { server: local } : { election: local }
}

/** `locals` are the servers' states, and `world` has the network faults and the commits. A picture's indexes are sids minus 1. */
export function drawEnsemble({ locals, world }: EnsembleState): Omit<Picture, 'clients'> {
  const reconfigs = findReconfigs(world)
  return {
    servers: locals.map((local, at) => ({
      ...drawServer(partsOf(local), at + 1),
      ...(world.silent?.includes(at + 1) === true ? { isSilent: true } : {}),
    })),
    cut: (world.cut ?? []).map(([a, b]) => [a - 1, b - 1]),
    committed: (world.committed ?? []).map(({ request }) => String(request)),
    ...(reconfigs.length === 0 ? {} : { reconfigs }),
  }
}

/** A transaction's noun in texts. */
export const kindOf = (txn: Txn | undefined): string => (txn?.members === undefined ? 'write' : 'reconfig')

/** The numbers of the reconfigs that leaders have proposed. */
export const findReconfigs = ({ proposed = [] }: Partial<World>): readonly string[] =>
  proposed.flatMap(({ request, members }) => (members === undefined ? [] : [String(request)]))

function drawServer({ server, election }: Parts, sid: number): ServerPicture {
  const role = server === undefined ? roleInElection(election!) : roleOf(server, sid)
  const isLooking = role === 'looking'
  const vote =
    isLooking && election?.vote && election.vote.leader !== nobody ? String(election.vote.leader) : null
  return {
    name: String(sid),
    role,
    leader: leaderOf({ server, election } as Parts, role),
    vote,
    epoch: server?.peer.disk.currentEpoch ?? election?.own.peerEpoch ?? 0,
    ...(server === undefined ? {} : { promised: server.peer.disk.acceptedEpoch }),
    isServing: server !== undefined && isServing(server),
    log: server === undefined ? [] : logOf(server),
    ...(server?.peer.ensemble.version === undefined
      ? {}
      : { members: server.peer.ensemble.participants.join(' ') }),
    ...machineOf({ server, election } as Parts, role),
  }
}

function roleOf({ life, peer }: Server, sid: number): Role {
  return life === 'following' && peer.ensemble.observers.includes(sid) ? 'observing' : life
}

function roleInElection({ value }: ElectionLocal): Role {
  if (value === 'stopped') return 'down'
  return value.startsWith('looking') ? 'looking' : (value as Role)
}

function leaderOf({ server, election }: Parts, role: Role): number | null {
  if (role !== 'following' && role !== 'observing') return null
  const leader = server?.life === 'following' ? server.peer.leader : election?.vote?.leader
  return leader === undefined ? null : leader - 1
}

/** The state machine that describes the server now, and its state. */
function machineOf({ server, election }: Parts, role: Role): Pick<ServerPicture, 'machine' | 'state'> {
  if (server !== undefined && 'state' in server)
    return { machine: server.life === 'leading' ? 'leader' : 'follower', state: server.state }
  if (election !== undefined && role !== 'down') return { machine: 'election', state: election.value }
  return { machine: 'server', state: role }
}

/** Every write that a server has in any form, in the order of zxids. Clients read nothing of a server that doesn't serve. */
export function logOf(server: Server): readonly LogEntry[] {
  const { life, peer } = server
  const { disk, database, toLog } = peer
  const durable = [...disk.snapshot.txns, ...disk.log]
  const applied = life === 'down' ? [] : database.txns
  const received = 'pending' in peer ? [...peer.notLogged, ...peer.pending] : []
  const all = new Map([...applied, ...received, ...toLog, ...durable].map((txn) => [txn.request, txn]))
  const has = (txns: readonly Txn[], { request }: Txn) => txns.some((each) => each.request === request)
  return [...all.values()]
    .sort((a, b) => a.zxid - b.zxid)
    .map((txn) => ({
      write: String(txn.request),
      epoch: epochOf(txn.zxid),
      isOnDisk: has(durable, txn),
      isApplied: isServing(server) && has(applied, txn),
    }))
}
