/** The checks of one client's history detect violations. */
// runner: computes
import test, { type ExecutionContext } from 'ava'
import { ErrorCode, EventType, KeeperState, type Request } from '../../spec/vocabulary/index.js'
import { ClientHistory, type SharedHistory } from '../../src/simulate/ensemble/oracle/client-history.js'
import { validateHandshake } from '../../src/simulate/ensemble/oracle/handshake.js'
import { SpecOrder } from '../../src/simulate/ensemble/oracle/spec-order.js'
import { Violation } from '../../src/simulate/ensemble/oracle/violation.js'

const session = 7n
const set: Request = { op: 'setData', path: '/a', data: null, version: -1 }

/** A client on its first connection, with the session that it has. */
function client(request = set, localSessions = false) {
  const none = () => {}
  const order: SpecOrder = new SpecOrder({
    settings: {
      skipAcl: false,
      extendedTypes: false,
      enforceQuota: false,
      superDigest: null,
      tickTime: 500,
      minSessionTimeout: 1000,
      maxSessionTimeout: 10_000,
      localSessions,
    },
    requestOf: () => request,
    ordered: none,
    served: none,
    ended: none,
  })
  if (localSessions) order.openLocal(session, 4000)
  const header = { clientId: session, cxid: 0, zxid: 1n, time: 1, type: -10 }
  order.take({ header, txn: { op: 'createSession', timeOut: 4000 } })
  const shared: SharedHistory = {
    order,
    acknowledged: 0n,
    unvalidated: 0,
    validated: 0,
    answered: 0,
    expired: 0,
    lostLocal: 0,
  }
  return { order, shared, history: new ClientHistory(session, shared, 1) }
}

const breaks = (t: ExecutionContext, rule: string, work: () => void) =>
  t.is(t.throws(work, { instanceOf: Violation }).rule, rule)

test('writes take effect in the order in which they were sent, without gaps (SERVICE-23, SERVICE-55)', (t) => {
  const { history } = client()
  for (const xid of [1, 2, 3]) history.ask(xid, set, 1)
  history.ordered(1, 0, 1n)
  breaks(t, 'SERVICE-55', () => history.ordered(3, 0, 1n))
  history.claims()
  history.moved(2)
  history.ask(4, set, 2)
  history.ordered(4, 0, 1n)
  breaks(t, 'SERVICE-23', () => history.ordered(2, 0, 1n))
})

test('a session that has moved accepts requests through its new connection only (SESSION-50, SESSION-51)', (t) => {
  const { history } = client()
  history.claims()
  history.moved(2)
  history.ask(1, set, 1)
  history.ask(2, set, 2)
  t.notThrows(() => history.ordered(1, ErrorCode.SessionMoved, 1n))
  breaks(t, 'SESSION-51', () => history.ordered(1, 0, 1n))
  breaks(t, 'SESSION-50', () => history.ordered(2, ErrorCode.SessionMoved, 1n))
})

test('a move to a deposed leader does not bind the next one (SESSION-51, SESSION-54)', (t) => {
  const lateWrite = (movedIn: number) => () => {
    const { history } = client()
    history.claims()
    history.moved(2, movedIn)
    history.ask(1, set, 1)
    history.ordered(1, 0, 0x3_0000_0001n)
  }
  t.notThrows(lateWrite(2))
  breaks(t, 'SESSION-51', lateWrite(3))
})

test('a write that outlives its session has the identities of its client (SESSION-95)', (t) => {
  const acl = [{ perms: 31, id: { scheme: 'auth', id: '' } }]
  const header = (zxid: bigint, type: number) => ({ clientId: session, cxid: 1, zxid, time: 9000, type })
  const createAfterExpiry = (isAuthenticated: boolean) => {
    const { order } = client({ op: 'create', path: '/a', data: null, acl, flags: 0 }, true)
    if (isAuthenticated)
      order.authenticate(session, {
        op: 'auth',
        authType: 0,
        scheme: 'digest',
        auth: Buffer.from('user:secret'),
      })
    order.take({ header: header(2n, -11), txn: { op: 'closeSession', paths: [] } })
    const txn = { op: 'create', path: '/a', data: null, acl, ephemeral: false, parentCVersion: 1 } as const
    order.take({ header: header(3n, 1), txn })
  }
  t.notThrows(() => createAfterExpiry(true))
  breaks(t, 'SERVICE-22', () => createAfterExpiry(false))
})

test('a client gets exactly the events of its watches, and in time (SERVICE-47, SERVICE-40)', (t) => {
  const event = (path: string) => ({
    zxid: -1n,
    event: { type: EventType.NodeCreated, state: KeeperState.SyncConnected, path },
  })
  const { order, history } = client()
  breaks(t, 'SERVICE-47', () => history.notified(event('/a')))
  const request: Request = { op: 'exists', path: '/a', watch: true }
  history.ask(1, request, 1)
  history.replied({ xid: 1, zxid: 1n, err: ErrorCode.NoNode })
  order.commits.add(2n, [event('/b').event, event('/a').event])
  breaks(t, 'SERVICE-40', () => history.replied({ xid: 9, zxid: 2n, err: 0 }))
  t.notThrows(() => history.notified(event('/a')))
  t.notThrows(() => history.replied({ xid: 9, zxid: 2n, err: 0 }))
})

test('only the events of a session’s end may come in any order (SERVICE-45)', (t) => {
  const deleted = (path: string) => ({ type: EventType.NodeDeleted, state: KeeperState.SyncConnected, path })
  const tell = (endsSession: boolean, ...paths: string[]) => {
    const { order, history } = client()
    history.ask(1, { op: 'addWatch', path: '/', mode: 1 }, 1)
    history.replied({ xid: 1, zxid: 1n, err: 0, result: { op: 'addWatch' } })
    order.commits.add(2n, [deleted('/a'), deleted('/b')], endsSession)
    order.commits.add(3n, [deleted('/c')], endsSession)
    for (const path of paths) history.notified({ zxid: -1n, event: deleted(path) })
  }
  t.notThrows(() => tell(true, '/b', '/a', '/c'))
  breaks(t, 'SERVICE-42', () => tell(true, '/b', '/b'))
  breaks(t, 'SERVICE-42', () => tell(true, '/b', '/c'))
  breaks(t, 'SERVICE-42', () => tell(false, '/b', '/a'))
})

test('which clients get a session, and with which timeout (SESSION-20, SESSION-41, SESSION-42)', (t) => {
  const { order } = client()
  const asked = { timeOut: 4000, session, hasPassword: true, wasAlive: true }
  const given = { protocolVersion: 0, timeOut: 4000, sessionId: session, passwd: new Uint8Array(16) }
  t.notThrows(() => validateHandshake(order, asked, given))
  t.notThrows(() => validateHandshake(order, asked, { ...given, timeOut: 0, sessionId: 0n }))
  breaks(t, 'SESSION-20', () => validateHandshake(order, { ...asked, timeOut: 1 }, given))
  breaks(t, 'SESSION-41', () => validateHandshake(order, { ...asked, hasPassword: false }, given))
  breaks(t, 'SESSION-42', () => validateHandshake(order, { ...asked, wasAlive: false }, given))
  breaks(t, 'SESSION-42', () => validateHandshake(order, asked, { ...given, timeOut: 0 }))
})

test('a leader that has called a session expired takes no later write of it (SESSION-51)', (t) => {
  const { history } = client()
  for (const xid of [1, 2, 3]) history.ask(xid, set, 1)
  history.ordered(1, ErrorCode.SessionExpired, 2n)
  breaks(t, 'SESSION-51', () => history.ordered(2, 0, 3n))
  t.notThrows(() => history.ordered(3, 0, 0x1_0000_0001n))
})

test('local sessions excuse no loss of a global one (SESSION-92)', (t) => {
  const { order, shared, history } = client(set, true)
  order.openLocal(8n, 4000)
  for (const each of [history, new ClientHistory(8n, shared, 1)]) {
    each.claims()
    each.expired()
  }
  t.like(shared, { expired: 2, lostLocal: 1 })
})

test('after an epoch’s first zxid a client may see the last write, but no earlier one (SERVICE-24, SERVICE-62)', (t) => {
  const { history } = client()
  const see = (zxid: bigint) => () => history.replied({ xid: -2, zxid, err: 0 })
  see(0x2_0000_0000n)()
  t.notThrows(see(1n))
  breaks(t, 'SERVICE-24', see(0n))
})

test('only a write that is not committed gets ThrottledOp, and only with a throttle (WIRE-80)', (t) => {
  const throttled = (xid: number) => ({ xid, zxid: 1n, err: ErrorCode.ThrottledOp })
  const { history: plain, shared } = client()
  plain.ask(1, set, 1)
  breaks(t, 'SERVICE-26', () => plain.replied(throttled(1)))
  const history = new ClientHistory(session, { ...shared, mayThrottle: true }, 1)
  for (const xid of [1, 2, 3]) history.ask(xid, set, 1)
  history.ordered(3, 0, 1n)
  t.notThrows(() => history.replied(throttled(1)))
  breaks(t, 'SERVICE-26', () => history.replied({ xid: 2, zxid: 1n, err: 0 }))
  breaks(t, 'WIRE-80', () => history.replied(throttled(3)))
})
