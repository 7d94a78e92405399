/** Helpers of the service's actions: dequeue a request (`take`), reply (`sendReply`), disconnect (`hangUp`). SERVICE-12, SERVICE-30, SERVICE-55. */
import { ErrorCode, type Reply, type Result } from '../vocabulary/index.js'
import type { Evaluation } from '../tree/tree-types.js'
import { close, type On } from './serve-sessions.js'
import { type Connection, type Service, type Waiting, put } from './service-state.js'
import type { Submodels } from './submodels.js'

/**
 * SERVICE-30, WIRE-33: the header's zxid is the last write's. SERVICE-31, WIRE-34: a failure has no record, except for a multi.
 * WIRE-32: the xid is the client's.
 */
export function replyOf(waiting: Waiting, service: Service, { err, result }: Evaluation): Reply {
  const header = { xid: waiting.xid, zxid: service.zxid, err }
  return result === undefined ? header : { ...header, result }
}

/** The reply to a request that succeeds without the tree. */
export function success({ xid }: Pick<Waiting, 'xid'>, { zxid }: Service, result: Result): Reply {
  return { xid, zxid, err: ErrorCode.Ok, result }
}

/**
 * Removes the next request from its queue, and drops the waiting requests of the session's earlier connections (SERVICE-55),
 * even if this connection is also lost: otherwise they could take effect after later requests (SERVICE-23).
 */
export function take(
  service: Service,
  { connection, now }: On<'serve'>,
): { from: Connection; waiting: Waiting; rest: Service } {
  const from = service.connections.get(connection)!
  const connections = new Map(service.connections)
  connections.set(connection, { ...from, waiting: from.waiting.slice(1) })
  // Connections are in the order of their creation.
  for (const other of service.connections.values()) {
    if (other.id === connection) break
    if (other.session === from.session && other.waiting.length > 0) {
      connections.set(other.id, { ...other, waiting: [] })
    }
  }
  return { from, waiting: from.waiting[0]!, rest: { ...service, now, connections, outputs: [], rules: [] } }
}

/** SERVICE-12: one reply, after the notifications; a lost connection gets nothing. */
export function sendReply(
  service: Service,
  from: Connection,
  reply: Reply,
  rules: readonly string[],
): Service {
  if (from.life === 'gone') return { ...service, rules: ['SERVICE-55', ...rules] }
  const session = service.sessions.get(from.session)
  const seen =
    session !== undefined && reply.zxid > session.seen ? { ...session, seen: reply.zxid } : undefined
  return {
    ...service,
    sessions: seen === undefined ? service.sessions : put(service.sessions, seen.id, seen),
    outputs: [...service.outputs, { type: 'reply', connection: from.id, reply }],
    rules,
  }
}

/** The service closes a connection after its last output. */
export function hangUp(service: Service, from: Connection, submodels: Submodels<unknown>): Service {
  return close(service, from.id, submodels)
}
