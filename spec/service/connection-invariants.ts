/** Contracts of a client's connection: its handshake, its session's deadline, its identities and its watches. */
import { digestOf, permits } from '../acl/acl-model.js'
import { statement } from '../notation/invariant.js'
import { isEqual } from '../notation/is-equal.js'
import { type Renewal, renewalInvariants } from '../session/renewal-invariants.js'
import { ErrorCode, type Id, Perms } from '../vocabulary/index.js'
import { modeIn, tableIn, tableNames, type Watches } from '../watcher/watch-tables.js'
import type { ConnectionId } from './service-events.js'
import type { Service } from './service-state.js'
import { findServed, onEvent, type ServiceContract, type ServiceStep } from './service-step.js'

const ofHandshakes: readonly ServiceContract[] = [
  ...renewalInvariants.map(({ rule, name, broken }) =>
    onEvent('connect', rule, name, (step) => {
      const renewal = findRenewal(step)
      return renewal === undefined || broken(renewal) === null
    }),
  ),
  onEvent(
    'connect',
    'SESSION-47',
    'a client that has seen a later write gets no answer',
    (step) =>
      // SERVICE-62: an epoch's first zxid names no write.
      !isAhead(step) ||
      (step.event.request.lastZxidSeen & 0xffff_ffffn) === 0n ||
      responseIn(step) === undefined,
  ),
  onEvent(
    'connect',
    'SESSION-18',
    "a handshake's answer has the session's password, and a timeout that starts now",
    (step) => {
      const response = responseIn(step)
      if (response === undefined) return true
      const session = step.after.sessions.get(response.sessionId)
      if (session === undefined) return response.timeOut === 0 && response.passwd.every((byte) => byte === 0)
      return (
        response.timeOut === session.timeOut &&
        isEqual(response.passwd, session.passwd) &&
        session.heard >= step.event.now
      )
    },
  ),
  onEvent('connect', 'SESSION-45', 'a new connection inherits no identities', ({ event, after }) =>
    (after.connections.get(event.connection)?.identities ?? []).every((identity) =>
      includes([{ scheme: 'ip', id: event.address }, ...(event.certified ?? [])], identity),
    ),
  ),
]

const ofSessions: readonly ServiceContract[] = [
  statement(
    'SESSION-25',
    "only a session's own requests and renewals touch it",
    ({ before, event, after }) => {
      if (event.type === 'restart' || event.type === 'report' || event.type === 'makeGlobal') return true
      const isContact = event.type === 'request' || event.type === 'connect'
      const own = isContact ? after.connections.get(event.connection)?.session : undefined
      return [...after.sessions.values()].every(
        ({ id, heard }) => id === own || heard === (before.sessions.get(id)?.heard ?? heard),
      )
    },
  ),
  statement('SERVICE-57', 'a session has ended when its closeSession is answered', (step) => {
    const served = findServed(step)
    if (served?.reply?.result?.op !== 'closeSession') return true
    return !step.after.sessions.has(served.from.session)
  }),
  statement('SERVICE-58', 'a request after the end of its session changes no znode', (step) => {
    const { before, event, after } = step
    if (event.type === 'request') {
      const from = after.connections.get(event.connection)
      return !from || !before.sessions.get(from.session)?.givenUp || from.waiting.at(-1)?.isLate !== false
    }
    const served = findServed(step)
    if (served === undefined || served.request.op === 'closeSession') return true
    return after.tree === before.tree || (!served.isLate && before.sessions.has(served.from.session))
  }),
]

const ofIdentities: readonly ServiceContract[] = [
  statement('ACL-12', 'a connection keeps its identities, and gains exactly those that it proves', (step) => {
    const { from, request, reply } = findServed(step) ?? {}
    if (request?.op === 'sasl' || from?.life === 'gone') return true
    const isProof = request?.op === 'auth' && request.scheme === 'digest' && reply?.err === ErrorCode.Ok
    const proved: Id[] = isProof && request.auth ? [{ scheme: 'digest', id: digestOf(request.auth) }] : []
    if (proved[0]?.id === step.before.settings.superDigest) proved.push({ scheme: 'super', id: '' })
    return [...step.before.connections.values()].every(({ id, identities }) => {
      const expected = id === from?.id ? [...identities, ...proved] : identities
      const found = step.after.connections.get(id)?.identities ?? expected
      return (
        found.every((each) => includes(expected, each)) && expected.every((each) => includes(found, each))
      )
    })
  }),
  statement('WIRE-58', 'a client without a required authentication is not served', (step) => {
    const { enforcedSchemes } = step.before.settings
    const served = enforcedSchemes && findServed(step)
    if (served?.reply?.err !== ErrorCode.Ok || ['auth', 'sasl'].includes(served.request.op)) return true
    return served.from.identities.some(({ scheme }) => enforcedSchemes!.includes(scheme))
  }),
]

const ofWatches: readonly ServiceContract[] = [
  statement(
    'WATCHER-20',
    'a read leaves a watch if it asks for one and succeeds, and else sets none',
    (step) => {
      const { from, request, reply } = findServed(step) ?? {}
      if (!from || !request || !reply || !('watch' in request)) return true
      const [had, has] = [step.before, step.after].map((service) =>
        countWatches(service, from.id, request.path),
      )
      const succeeds =
        reply.err === ErrorCode.Ok || (request.op === 'exists' && reply.err === ErrorCode.NoNode)
      return request.watch && succeeds ? has! > 0 : has! <= had!
    },
  ),
  statement(
    'WATCHER-39',
    'a notification of a write needs READ',
    ({ before, after }) =>
      after.tree === before.tree ||
      before.settings.tellsUnreadable === true ||
      after.outputs.every((output) => {
        if (output.type !== 'notification') return true
        const { identities = [] } = before.connections.get(output.connection) ?? {}
        const znodes = [before, after].flatMap(({ tree }) => tree.get(output.notification.event.path) ?? [])
        return (
          znodes.length === 0 ||
          znodes.some(({ acl }) => permits(acl, Perms.READ, identities, before.settings))
        )
      }),
  ),
]

export const connectionInvariants: readonly ServiceContract[] = [
  ...ofHandshakes,
  ...ofSessions,
  ...ofIdentities,
  ...ofWatches,
]

const responseIn = ({ after }: ServiceStep) =>
  after.outputs.find((output) => output.type === 'connected')?.response

const isAhead = ({ before, event }: ServiceStep<'connect'>): boolean =>
  event.request.lastZxidSeen > before.zxid

/** Undefined if the handshake names no session. The model `session` covers the states that a record doesn't imply. */
function findRenewal(step: ServiceStep<'connect'>): Renewal | undefined {
  const { before, event, after } = step
  const { sessionId, passwd } = event.request
  const session = before.sessions.get(sessionId)
  if (sessionId === 0n || isAhead(step) || session?.state !== undefined) return undefined
  const isClosing = [...before.connections.values()].some(
    (each) => each.session === sessionId && each.waiting.some(({ request }) => request.op === 'closeSession'),
  )
  const answered = responseIn(step)?.sessionId
  return {
    hasPassword: isEqual(passwd, session?.passwd),
    isOpen: session?.givenUp === false && !isClosing,
    isRenewed: answered === sessionId || after.sessions.get(sessionId)?.connection === event.connection,
    isRefused: answered === 0n,
  }
}

const includes = (identities: readonly Id[], identity: Id): boolean =>
  identities.some((each) => isEqual(each, identity))

const countWatches = ({ watches }: Service, connection: ConnectionId, path: string): number =>
  tableNames.filter((table) => modeIn(tableIn(watches as Watches, table), path, connection) !== undefined)
    .length
