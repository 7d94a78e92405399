/**
 * Guards and actions of `service-machine.ts` for local sessions (SESSION-90 to SESSION-99). They open and end without a write,
 * and are upgraded to global ones before they "own", that is create, an ephemeral znode.
 */
import { CreateMode, ErrorCode, type MultiOp, type MultiResult, type Request } from '../vocabulary/index.js'
import type { Evaluation } from '../tree/tree-types.js'
import { failing, next } from './serve-requests.js'
import { asksForNewSession, commit, type On, openSession } from './serve-sessions.js'
import type { Asked } from './service-events.js'
import { put, type Service } from './service-state.js'
import type { Submodels } from './submodels.js'

/** SESSION-90: with local sessions enabled, every new session starts as a local one. */
export const getsLocalSession = (service: Service, event: On<'connect'>): boolean =>
  service.settings.localSessions === true && asksForNewSession(service, event)

/** SESSION-90: nothing is written, and the zxid stays. */
export function openLocalSession(
  service: Service,
  event: On<'connect'>,
  submodels: Submodels<unknown>,
): Service {
  return openSession({ ...service, rules: ['SESSION-90'] }, event, submodels, true)
}

const isEphemeral = (op: MultiOp): boolean =>
  'flags' in op && (op.flags === CreateMode.ephemeral || op.flags === CreateMode.ephemeralSequential)

/** Whether a request creates an ephemeral with one of the operations that make a local session global. */
function asksToOwn(request: Asked | undefined): boolean {
  if (request?.op === 'multi') return request.ops.some(isEphemeral)
  return (request?.op === 'create' || request?.op === 'create2') && isEphemeral(request)
}

/** SESSION-97: `createContainer` with an ephemeral flag needs a global session, but doesn't trigger the upgrade. */
const isEphemeralContainer = (request: Asked | undefined): boolean =>
  request?.op === 'createContainer' && isEphemeral(request)

/** A connection's next request, if its session is local. */
function nextLocalRequest(service: Service, connection: number): Asked | undefined {
  const waiting = next(service, connection)
  if (service.settings.localSessions !== true || waiting === undefined || waiting.isLate) return undefined
  const session = service.sessions.get(service.connections.get(connection)!.session)
  return session?.isLocal === true ? waiting.request : undefined
}

/** Whether a connection's next request waits until its session is global (SESSION-96). */
export function waitsToOwn(service: Service, connection: number): boolean {
  return asksToOwn(nextLocalRequest(service, connection))
}

/** SESSION-97: whether the session can't become global. */
export const mayNotOwn = (service: Service, { connection }: On<'serve'>): boolean =>
  (service.settings.localSessionsUpgrading !== true && waitsToOwn(service, connection)) ||
  isEphemeralContainer(nextLocalRequest(service, connection))

/** Whether a local session has asked for an ephemeral. */
export function isToBeGlobal(service: Service, { session }: { readonly session: bigint }): boolean {
  if (service.settings.localSessionsUpgrading !== true) return false
  return [...service.connections.values()].some(
    (each) => each.session === session && waitsToOwn(service, each.id),
  )
}

/** SESSION-96: the creation of the global session is a write, before the request that needs it. */
export function makeGlobal(service: Service, { session: id, isUnnumbered, now }: On<'makeGlobal'>): Service {
  const evaluation: Evaluation = { tree: service.tree, err: 0, changes: [], rule: 'SESSION-96' }
  const session = service.sessions.get(id)!
  return {
    ...(isUnnumbered ? service : commit(service, id, evaluation, now)),
    sessions: put(service.sessions, id, { ...session, isLocal: false }),
    outputs: [],
    rules: ['SESSION-96'],
  }
}

/** SESSION-97: a write that fails, and takes its zxid. */
export function refuseToOwn(service: Service, event: On<'serve'>, submodels: Submodels<unknown>): Service {
  const request = next(service, event.connection)!.request as Request
  if (isEphemeralContainer(request)) return failing(ErrorCode.SessionExpired, 'SESSION-97')(service, event)
  if (request.op !== 'multi') return failing(ErrorCode.EphemeralOnLocalSession, 'SESSION-97')(service, event)
  // TREE-81: earlier parts may fail first.
  const at = request.ops.findIndex(isEphemeral)
  const { session: sessionId, identities } = service.connections.get(event.connection)!
  const place = { zxid: service.zxid + 1n, now: event.now }
  const before: Request = { op: 'multi', ops: request.ops.slice(0, at) }
  const { result } = submodels.evaluate(
    service.tree,
    before,
    { sessionId, identities },
    place,
    service.settings,
  )
  const earlier = result?.op === 'multi' ? result.results : []
  const hasFailed = earlier.some(({ op }) => op === 'error')
  const results = request.ops.map((_, part): MultiResult => {
    if (part < at) return hasFailed ? earlier[part]! : { op: 'error', err: ErrorCode.Ok }
    const isFirst = part === at && !hasFailed
    return {
      op: 'error',
      err: isFirst ? ErrorCode.EphemeralOnLocalSession : ErrorCode.RuntimeInconsistency,
    }
  })
  return failing(ErrorCode.Ok, 'SESSION-97', { op: 'multi', results })(service, event)
}
