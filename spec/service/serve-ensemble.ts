/** Guards and actions of `service-machine.ts` for events that no local client causes: skipped zxids, sessions on other servers, restarts. */
import { ErrorCode } from '../vocabulary/index.js'
import { isWriteRequest, next } from './serve-requests.js'
import { begin, commit, send, touch } from './serve-sessions.js'
import type { On } from './service-events.js'
import { put, type Service } from './service-state.js'
import type { Submodels } from './submodels.js'
import { hangUp } from './take-request.js'

/** SERVICE-20: zxids never go back. */
export const isLaterZxid = (service: Service, { zxid }: On<'skip'>): boolean => zxid > service.zxid

export const skip = (service: Service, event: On<'skip'>): Service => ({
  ...begin(service, event),
  zxid: event.zxid,
})

/** SESSION-54: renews a session that is active on another server. Its connection here stays open. Ended sessions are ignored. */
export function touchElsewhere(
  service: Service,
  event: On<'report'>,
  submodels: Submodels<unknown>,
): Service {
  const session = service.sessions.get(event.session)
  const reported = begin(service, event, 'SESSION-54')
  return session ? touch(reported, { ...session, timeOut: event.timeOut }, submodels) : reported
}

export function hasWaitingWrite(service: Service, { connection }: On<'moved'>): boolean {
  const waiting = next(service, connection)
  return waiting !== undefined && isWriteRequest(waiting.request)
}

/** SESSION-51, SESSION-52: the write takes a zxid and changes nothing, and its connection is closed without a reply. */
export function refuseMoved(service: Service, event: On<'moved'>, submodels: Submodels<unknown>): Service {
  const from = service.connections.get(event.connection)!
  const connections = put(service.connections, from.id, { ...from, waiting: from.waiting.slice(1) })
  const failed = { tree: service.tree, err: ErrorCode.SessionMoved, changes: [], rule: 'SESSION-51' }
  const written = commit({ ...service, connections }, from.session, failed, event.now)
  return hangUp(begin(written, event, 'SESSION-52'), from, submodels)
}

/** SERVICE-70, SESSION-70: connections and watches are gone, and so are local sessions (SESSION-93, SERVICE-84). */
export function restart(service: Service, event: On<'restart'>, submodels: Submodels<unknown>): Service {
  const open = [...service.connections.values()].filter(({ life }) => life === 'open')
  const kept = [...service.sessions.values()].filter(({ isLocal }) => isLocal !== true || event.isPartial)
  const started: Service = {
    ...begin(service, event, 'SERVICE-70'),
    sessions: new Map(kept.map((session) => [session.id, session])),
    connections: new Map(),
    watches: submodels.noWatches,
    outputs: open.map(({ id }) => ({ type: 'closed', connection: id })),
  }
  return kept.reduce(
    (sofar, session) =>
      send(sofar, session, { type: 'NEW_LEADER', timeOut: session.created, now: event.now }, submodels),
    started,
  )
}
