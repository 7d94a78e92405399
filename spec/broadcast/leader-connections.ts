/**
 * This file defines how a leader treats each learner's connection: which packets it refuses, when it answers a `sync`, and
 * how much it queues. `leader-machine.ts` leaves these rules out, because the checker's learners send only correct packets,
 * and its packets have no sizes. A packet that passes these checks is still unexpected if the machine has no transition for
 * it (BROADCAST-67).
 */
import { awaitedBySync, type LeaderState } from './broadcast-timers.js'
import { type LeaderContext, learnerOf, type On } from './leader-context.js'
import { mayCommit } from './leader-members.js'
import { makeZxid, type Sid, type Zxid } from './zxid.js'

export interface LeaderConnections {
  /** The open connections, oldest first, each with the last proposal that was acknowledged on it. */
  readonly acked: ReadonlyMap<Sid, Zxid>
  /** The requests of `sync`, oldest first, each with the zxid whose commit it waits for. */
  readonly syncs: readonly { readonly from: Sid; readonly zxid: Zxid }[]
}

export const noConnections: LeaderConnections = { acked: new Map(), syncs: [] }

/** BROADCAST-68: a server has only one connection, so the leader must close an earlier one first. */
export const openConnection = (connections: LeaderConnections, sid: Sid): LeaderConnections => ({
  ...connections,
  acked: new Map(connections.acked).set(sid, 0),
})

/** BROADCAST-61, ANSWERS-22: a learner's acknowledgements and its requests of `sync` end with its connection. */
export const endConnection = ({ acked, syncs }: LeaderConnections, sid: Sid): LeaderConnections => ({
  acked: new Map([...acked].filter(([other]) => other !== sid)),
  syncs: syncs.filter(({ from }) => from !== sid),
})

/** Returns the zxid after which a learner's next ACK is due. */
export const lastAcked = ({ acked }: LeaderConnections, leader: LeaderContext, sid: Sid): Zxid =>
  Math.max(makeZxid(leader.epoch, 0), leader.lastCommitted, acked.get(sid) ?? 0)

/** BROADCAST-52: whether an ACK skips a proposal, which makes it an unexpected packet. */
export const skipsProposal = (
  connections: LeaderConnections,
  leader: LeaderContext,
  ack: On<'ACK'>,
): boolean => ack.zxid > lastAcked(connections, leader, ack.from) + 1

/** BROADCAST-38b, BROADCAST-57: from NEWLEADER on, a repeated or late ACK is no reason to close the connection. */
export function isIgnoredAck(connections: LeaderConnections, leader: LeaderContext, ack: On<'ACK'>): boolean {
  const stage = learnerOf(leader, ack.from)?.stage
  const hasNewLeader = stage === 'newLeader' || stage === 'acked' || stage === 'uptodate'
  return hasNewLeader && ack.zxid <= lastAcked(connections, leader, ack.from)
}

/** Records an ACK that doesn't skip a proposal. */
export const recordAck = (
  connections: LeaderConnections,
  leader: LeaderContext,
  ack: On<'ACK'>,
): LeaderConnections =>
  servesClients(leader, ack.from) && ack.zxid > lastAcked(connections, leader, ack.from)
    ? { ...connections, acked: new Map(connections.acked).set(ack.from, ack.zxid) }
    : connections

/**
 * BROADCAST-49, BROADCAST-59: a learner has no clients, and gets no PING, before UPTODATE. Until then, its REQUEST, SYNC,
 * REVALIDATE and PING are unexpected.
 */
export const servesClients = (leader: LeaderContext, sid: Sid): boolean =>
  learnerOf(leader, sid)?.stage === 'uptodate'

/** ANSWERS-21: a `sync` arrives from a learner, or from a client of the leader, in which case `from` is the leader's sid. */
export const addSync = (
  connections: LeaderConnections,
  leader: LeaderContext,
  from: Sid,
): LeaderConnections => ({
  ...connections,
  syncs: [...connections.syncs, { from, zxid: awaitedBySync(leader) }],
})

/**
 * ANSWERS-21: answers a server's requests of `sync`, right after it was told that `committed` is committed.
 * @returns the remaining state, and the number of responses
 */
export function answerSyncs(
  connections: LeaderConnections,
  to: Sid,
  committed: Zxid,
): readonly [LeaderConnections, number] {
  const syncs = connections.syncs.filter(({ from, zxid }) => from !== to || zxid > committed)
  return [{ ...connections, syncs }, connections.syncs.length - syncs.length]
}

/**
 * BROADCAST-69a: returns how many bytes may wait for a learner before the leader closes its connection.
 * @param limit the limit that the implementation has chosen
 * @param synchronization the bytes that were sent before NEWLEADER. They may still be waiting until the learner acknowledges it
 */
export function maxBacklog(leader: LeaderContext, sid: Sid, limit: number, synchronization: number): number {
  return learnerOf(leader, sid)?.stage === 'newLeader' ? limit + synchronization : limit
}

/**
 * Whether the leader must leave now, because a reconfig has taken its vote (RECONFIGURATION-31), or because it was told to
 * stop and has nothing left to commit (ENSEMBLE-61).
 */
export function mustHandOver({ value, context }: LeaderState, isToldToStop: boolean): boolean {
  const isIdle = value !== 'broadcast' || context.outstanding.length === 0
  return !mayCommit(context) || (isToldToStop && isIdle)
}
