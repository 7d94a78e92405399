/**
 * TCP semantics for a server's step in `ensemble-server.ts` (ENSEMBLE-51 to 54): orders its sends and closes, and drops packets
 * on closed connections. The server records a closed connection in `ended` while its leader or follower role still uses it.
 */
import type { Effects, Packet, Send } from '../broadcast/broadcast-types.js'
import type { Sid } from '../broadcast/zxid.js'
import type { Event, Server } from './server-state.js'

/** The peers to which a server's role has a connection, from the role's point of view. */
export function peersOf(server: Server): readonly Sid[] {
  if (server.life === 'following') return [server.peer.leader]
  return server.life === 'leading' ? server.peer.learners.map(({ sid }) => sid) : []
}

/** The peers whose connection to this server has ended. */
export const endedOf = (server: Server): readonly Sid[] => ('ended' in server && server.ended) || []

/** A packet that opens a connection (BROADCAST-20). */
const opens = ({ type }: Packet | Event): boolean => type === 'FOLLOWERINFO' || type === 'OBSERVERINFO'

interface ServerEffects extends Effects {
  readonly server: Server
}

/**
 * A step's effects in their visible order, and the server with its ended connections. The step's writes are on disk by then
 * (ENSEMBLE-50).
 */
export function overConnections<Step extends ServerEffects>(before: Server, event: Event, step: Step): Step {
  // ENSEMBLE-54: a crash ends the connections, and the server sends nothing.
  if (event.type === 'CRASH') return { ...step, sends: [], closes: [] }
  const remembered = endedOf(before)
  if (remembered.length === 0 && step.closes.length === 0 && event.type !== 'CLOSED') return step
  const ended = new Set(remembered)
  if (event.type === 'CLOSED') ended.add(event.from)
  if (opens(event) && 'from' in event) ended.delete(event.from)
  // Packets with `isLast` go out before the step's closes. All others follow the closes, and are lost on a closed connection.
  const last = step.sends.filter(({ to, isLast }) => isLast === true && !ended.has(to))
  const closes = [...new Set(step.closes)].filter((sid) => !ended.has(sid))
  for (const sid of closes) ended.add(sid)
  const later = step.sends.filter((sent) => sent.isLast !== true && isOnItsWay(sent, ended))
  return { ...step, sends: [...last, ...later], closes, server: remembering(step.server, ended) }
}

/** ENSEMBLE-52: after the end, only the packet that opens the next connection arrives, and those after it. */
function isOnItsWay({ to, packet }: Send, ended: Set<Sid>): boolean {
  if (opens(packet)) ended.delete(to)
  return !ended.has(to)
}

/** Stores the closed connections that the role still uses. Without any, `ended` is omitted, so that equal states look equal. */
function remembering(server: Server, ended: ReadonlySet<Sid>): Server {
  const counted = peersOf(server).filter((sid) => ended.has(sid))
  if (counted.length > 0) return { ...server, ended: counted } as Server
  if (!('ended' in server)) return server
  return server.life === 'leading'
    ? { life: server.life, state: server.state, peer: server.peer }
    : { life: server.life, state: server.state, peer: server.peer }
}
