/** Negative tests for `schedule.ts`: lists the packets that violate the protocol in a server's current state, which it must reject. */
import { makeZxid } from '../../../../spec/broadcast/zxid.js'
import { lastLogged } from '../../../../spec/broadcast/store.js'
import type { Event, Server } from '../../../../spec/ensemble/ensemble-server.js'

/** A leader's packet, or a learner's ACK, at the wrong time or with a wrong zxid. */
export type WrongPacketType = 'PROPOSAL' | 'COMMIT' | 'NEWLEADER' | 'UPTODATE' | 'ACK'

type PacketEvent = Extract<Event, { readonly type: WrongPacketType }>

export interface WrongPacket {
  readonly event: PacketEvent
  readonly rule: string
  /** Type and situation. Servers may handle packets with different names differently. */
  readonly name: string
}

/**
 * The zxids skip ahead by 7, so none is the next one or a pending one. In a state that expects the packet's type (`isDue`), the
 * packet violates that type's own rule. In any other state it violates BROADCAST-67.
 */
export function wrongPackets(server: Server): readonly WrongPacket[] {
  const { disk, database } = server.peer
  const last = Math.max(lastLogged(disk), database.lastProcessed)
  if (server.life === 'leading') {
    const { epoch, learners } = server.peer
    // Instead of the ACK of NEWLEADER.
    return learners
      .filter(({ stage }) => stage === 'newLeader')
      .map(({ sid: from }) => ({
        event: { type: 'ACK', zxid: makeZxid(epoch, 7), from },
        rule: 'BROADCAST-38',
        name: 'ACK',
      }))
  }
  if (server.life !== 'following') return []
  const { leader: from } = server.peer
  const txn = { zxid: last + 7, request: 1000 }
  const isReceiving = server.state === 'synchronization.receiving'
  const takesProposals = isReceiving || isServing(server)
  const events: readonly (readonly [PacketEvent, string, boolean])[] = [
    [{ type: 'PROPOSAL', txn, from }, 'BROADCAST-43', takesProposals],
    [{ type: 'COMMIT', zxid: last + 7, from }, 'BROADCAST-55', takesProposals],
    [{ type: 'NEWLEADER', epoch: disk.acceptedEpoch + 1, from }, 'BROADCAST-47', isReceiving],
    [{ type: 'UPTODATE', from }, 'BROADCAST-47', isReceiving],
  ]
  return events.map(([event, ownRule, isDue]) => {
    const rule = isDue ? ownRule : 'BROADCAST-67'
    const about = isDue && event.type === 'COMMIT' ? aboutCommit(server) : ''
    return { event, rule, name: `${event.type} ${rule}${about}` }
  })
}

type FollowingServer = Extract<Server, { readonly life: 'following' }>

/** The COMMIT's zxid is not that of the oldest pending proposal, or none is pending. */
function aboutCommit({ state, peer }: FollowingServer): string {
  const waiting = [...peer.notLogged.slice(peer.committed), ...peer.pending]
  const place = state === 'broadcast' ? 'in broadcast' : 'before it serves'
  return ` ${place}, with ${waiting.length === 0 ? 'nothing' : 'another'} pending`
}

const isServing = ({ state }: FollowingServer): boolean =>
  state === 'synchronization.awaitingUptodate' || state === 'broadcast'
