/** Traces of an ensemble member's clients: accepted, or rejected with the violated rule. */
// runner: computes
import test from 'ava'
import { service } from '../../../spec/service/standard-service.js'
import { passwordOf } from '../../../spec/session/password.js'
import { ErrorCode, EventType, openAcl } from '../../../spec/vocabulary/index.js'
import { defaultSettings } from '../../../spec/tree/default-settings.js'
import { validateTrace } from '../../../src/compare/traces/validate-trace.js'
import { nodesOf } from '../../../src/server/trace-start.js'
import { lineTracer } from '../../../src/server/trace/trace-codec.js'
import { DataTree } from '../../../src/core/tree/data-tree.js'

type Input = { readonly type: string } & Readonly<Record<string, unknown>>

/** The rule that a server's events violate, with the reason; undefined if they are allowed. An input's `at` sets its time. */
async function ruleOf(...inputs: readonly Input[]): Promise<string | undefined> {
  const lines: string[] = []
  const tell = lineTracer('server.2', (line) => lines.push(line))
  for (const [index, { at, ...input }] of inputs.entries())
    tell({ time: Number(at ?? 1000 + index), subsystem: 'service', instance: 'server', input })
  const { rejection } = await validateTrace(service, lines)
  return rejection && `${rejection.rule}: ${rejection.why}`
}

/** The last zxid of epoch 1, in which the server had it all, and one of epoch 2. */
const last = (1n << 32n) + 5n
const zxid = (counter: number) => (2n << 32n) + BigInt(counter)
const session = 7n

const begins = (role: string | undefined, from = last): Input => ({
  type: 'start',
  settings: defaultSettings,
  role,
  epoch: 2,
  zxid: from,
  sessions: [{ sessionId: session, timeOut: 4000 }],
  nodes: nodesOf(new DataTree({ extendedTypes: false })),
})

const elsewhere = (counter: number, txn: Input['txn'], of = 8n): Input => ({
  type: 'commit',
  zxid: zxid(counter),
  time: 1000,
  session: of,
  cause: 'elsewhere',
  err: 0,
  txn,
})
const opens = { op: 'createSession', timeOut: 4000 }
const creates = (path: string, ephemeral = false) => ({
  op: 'create',
  path,
  data: null,
  acl: openAcl,
  ephemeral,
  parentCVersion: 1,
})

const greets = (connection: number, id = session): Input => ({
  type: 'connect',
  connection,
  address: '127.0.0.1',
  request: {
    protocolVersion: 0,
    lastZxidSeen: 0n,
    timeOut: 4000,
    readOnly: false,
    sessionId: id,
    passwd: passwordOf(id),
  },
})
const welcomes = (connection: number, id = session): Input => {
  const response = {
    protocolVersion: 0,
    timeOut: 4000,
    sessionId: id,
    passwd: passwordOf(id),
    readOnly: false,
  }
  return { type: 'connected', connection, response }
}
const says = (isAlive: boolean, connection = 1): Input => ({ type: 'revalidated', connection, isAlive })
const asks = (xid: number, opcode: number, request: object, connection = 1): Input => ({
  type: 'request',
  connection,
  xid,
  opcode,
  request,
})
const answers = (xid: number, at: bigint, err: number): Input => ({
  type: 'reply',
  connection: 1,
  reply: { xid, zxid: at, err },
})
const looksFor = (xid: number, path: string) => asks(xid, 3, { op: 'exists', path, watch: true })
/** The notification of the epoch's second write. */
const created = (path: string): Input => ({
  type: 'notification',
  connection: 1,
  notification: { zxid: zxid(2), event: { type: EventType.NodeCreated, state: 3, path } },
})
const stop: Input = { type: 'stop' }
const comes = [greets(1), says(true), welcomes(1)]

test('SERVICE-25, SERVICE-40: a learner’s clients see other clients’ writes of a new epoch', async (t) => {
  const watching = [begins('following'), elsewhere(1, opens), ...comes, looksFor(1, '/a')]
  const told = [...watching, answers(1, zxid(1), ErrorCode.NoNode), elsewhere(2, creates('/a', true))]
  const reads = looksFor(2, '/b')
  t.is(await ruleOf(...told, created('/a'), reads, answers(2, zxid(2), ErrorCode.NoNode), stop), undefined)
  // Missing, late, and from an older state.
  t.regex((await ruleOf(...told, stop)) ?? '', /^SERVICE-40/)
  t.regex((await ruleOf(...told, reads, answers(2, zxid(2), ErrorCode.NoNode))) ?? '', /^SERVICE-40/)
  const older = answers(2, zxid(1), ErrorCode.NoNode)
  t.regex((await ruleOf(...told, created('/a'), reads, older)) ?? '', /^SERVICE-30/)
})

test('SERVICE-20: an epoch begins with its first zxid and has no gaps', async (t) => {
  const gap = /^SERVICE-20: zxid 0x20000000. follows/
  t.regex((await ruleOf(begins('following'), elsewhere(2, opens))) ?? '', gap)
  t.regex((await ruleOf(begins('observing'), elsewhere(1, opens), elsewhere(3, opens, 9n))) ?? '', gap)
})

test('SERVICE-22: a write of another server’s client has the result of its transaction', async (t) => {
  const both = [begins('following'), elsewhere(1, opens), elsewhere(2, creates('/a'))]
  t.regex((await ruleOf(...both, elsewhere(3, creates('/a')))) ?? '', /^TREE-.*returns NodeExists/)
  const sets = (version: number) => ({ op: 'setData', path: '/a', data: null, version })
  t.is(await ruleOf(...both, elsewhere(3, sets(1))), undefined)
  t.regex((await ruleOf(...both, elsewhere(3, sets(2)))) ?? '', /^TREE-.*returns BadVersion/)
  // Its session has ended.
  const ends = elsewhere(3, { op: 'closeSession', paths: [] })
  t.regex((await ruleOf(...both, ends, elsewhere(4, creates('/b')))) ?? '', /^SERVICE-58/)
})

test('SESSION-53: a learner renews only sessions that its leader confirms', async (t) => {
  const following = begins('following')
  t.is(await ruleOf(following, ...comes), undefined)
  t.regex((await ruleOf(following, greets(1), welcomes(1))) ?? '', /^SERVICE-/)
  t.regex((await ruleOf(following, greets(1), says(false), welcomes(1))) ?? '', /^SERVICE-52/)
  t.regex((await ruleOf(following, says(true))) ?? '', /^SESSION-53/)
  // A session whose creation comes later.
  const early = [greets(1, 9n), says(true), welcomes(1, 9n), elsewhere(1, opens, 9n)]
  t.is(await ruleOf(following, ...early, looksFor(1, '/a'), answers(1, zxid(1), -101), stop), undefined)
})

test('SESSION-54: a leader confirms no expired session', async (t) => {
  const renewed: Input = { type: 'renewed', session, timeOut: 4000, isAlive: true }
  const ends = elsewhere(1, { op: 'closeSession', paths: [] }, session)
  t.is(await ruleOf(begins('leading', zxid(0)), renewed, ends), undefined)
  t.regex((await ruleOf(begins('leading', zxid(0)), ends, renewed)) ?? '', /^SESSION-54/)
  const not = { ...renewed, isAlive: false }
  t.regex(
    (await ruleOf(begins('leading', zxid(0)), not, renewed)) ?? '',
    /^SESSION-54: .*has already expired/,
  )
})

test('SERVICE-56: a leader renews a session that is active on another server', async (t) => {
  const heard = { type: 'heard', sessions: [{ session, timeOut: 1_000_000 }] }
  const givesUp = { type: 'giveUp', session }
  t.regex((await ruleOf(begins('leading', zxid(0)), heard, givesUp)) ?? '', /^SERVICE-56/)
})

test('SESSION-27: a session may expire before its creation is committed, but not before its timeout', async (t) => {
  const commit = {
    type: 'commit',
    zxid: zxid(1),
    time: 1000,
    session: 8n,
    cause: 'createSession',
    connection: 1,
  }
  for (const creation of [commit, elsewhere(1, opens)]) {
    const expiringAt = (at: number) =>
      ruleOf(
        begins('leading'),
        greets(1, 0n),
        { type: 'giveUp', session: 8n, at },
        { ...creation, at: 20_000 },
        { type: 'disconnect', connection: 1, at: 20_000 },
      )
    t.is(await expiringAt(10_000), undefined)
    t.regex((await expiringAt(2000)) ?? '', /^SERVICE-56/)
  }
})

test('SERVICE-12, SESSION-54: a standalone server can’t attribute a session’s end to another server', async (t) => {
  const ends = elsewhere(1, { op: 'closeSession', paths: [] }, session)
  for (const event of [ends, { type: 'renewed', session, timeOut: 4000, isAlive: false }]) {
    t.is(await ruleOf(begins('leading'), event), undefined)
    t.regex((await ruleOf(begins(undefined), event)) ?? '', /a standalone server/)
  }
})

test('SESSION-51, SESSION-52: only a write of a moved session gets no reply, and its connection ends', async (t) => {
  const request = { op: 'delete', path: '/a', version: -1 }
  const refused: Input = {
    type: 'commit',
    zxid: zxid(1),
    time: 1000,
    session,
    cause: 'request',
    connection: 1,
    xid: 1,
    err: ErrorCode.SessionMoved,
    isMoved: true,
  }
  const moved = [begins('following'), ...comes, asks(1, 2, request), refused]
  t.is(await ruleOf(...moved, { type: 'closed', connection: 1 }, stop), undefined)
  t.regex((await ruleOf(...moved, answers(1, zxid(1), ErrorCode.SessionMoved))) ?? '', /^SESSION-52/)

  const writes = [greets(1), welcomes(1), asks(1, 2, request)]
  const moves = { type: 'renewed', session, timeOut: 4000, isAlive: true }
  t.is(await ruleOf(begins('leading'), ...writes, moves, refused), undefined)
  // The session has never moved, or has returned.
  for (const before of [[begins(undefined)], [begins('leading')], [begins('leading'), moves]])
    t.regex((await ruleOf(...before, ...writes, refused)) ?? '', /^SESSION-51/)
})

test('SERVICE-70: a server begins its next role with everything that clients have seen', async (t) => {
  const serves = [begins('following'), elsewhere(1, opens), stop]
  t.regex((await ruleOf(...serves, begins('following'))) ?? '', /^SERVICE-70/)
  t.is(await ruleOf(begins('leading', zxid(0)), stop, begins('following')), undefined)
})

test('RECONFIGURATION-61 to RECONFIGURATION-63: a change of members is a write of /zookeeper/config', async (t) => {
  const path = '/zookeeper/config'
  const data = Buffer.from('version=200000001')
  const txn = { op: 'setData', path, data, version: -1 }
  const reads = (watch: boolean) => asks(1, 4, { op: 'getData', path, watch })
  const stat = {
    czxid: 0n,
    mzxid: zxid(1),
    pzxid: 0n,
    ctime: 0,
    mtime: 1000,
    version: -1,
    cversion: 0,
    aversion: -1,
    ephemeralOwner: 0n,
    dataLength: data.length,
    numChildren: 0,
  }
  const result = { op: 'getData', data, stat }
  const replies = (xid: number, counter: number, err = 0): Input => ({
    type: 'reply',
    connection: 1,
    reply: { xid, zxid: zxid(counter), err, ...(err === 0 ? { result } : {}) },
  })
  const settings = { ...defaultSettings, reconfigEnabled: true, skipAcl: true }
  const allowed = { ...begins('following'), settings }

  // Through another server: the znode has the new text.
  const changed = { ...elsewhere(1, txn, session), configuration: data }
  t.is(await ruleOf(begins('following'), changed, ...comes, reads(false), replies(1, 1), stop), undefined)

  // By a client of this server.
  const asked = asks(1, 16, { op: 'reconfig', leavingServers: '3' })
  const decided = (err: number, configuration?: Buffer): Input => ({
    type: 'commit',
    zxid: zxid(1),
    time: 1000,
    session,
    cause: 'request',
    connection: 1,
    xid: 1,
    err,
    ...(configuration === undefined ? {} : { configuration }),
  })
  const asks1 = [...comes, asked]
  t.is(await ruleOf(allowed, ...asks1, decided(0, data), replies(1, 1), stop), undefined)
  const pending = ErrorCode.ReconfigInProgress
  t.is(await ruleOf(allowed, ...asks1, decided(pending), replies(1, 1, pending), stop), undefined)
  t.regex((await ruleOf(allowed, ...asks1, decided(ErrorCode.NoNode))) ?? '', /^RECONFIGURATION-11/)
  t.regex((await ruleOf(allowed, ...asks1, decided(ErrorCode.NoAuth))) ?? '', /^RECONFIGURATION-61/)
  const guarded = { ...allowed, settings: { ...settings, skipAcl: false } }
  t.regex((await ruleOf(guarded, ...asks1, decided(0, data))) ?? '', /^RECONFIGURATION-11/)
  // Only the leader's reconfigEnabled decides.
  t.is(await ruleOf(begins('following'), ...asks1, decided(pending), replies(1, 1, pending), stop), undefined)
  t.regex(
    (await ruleOf(begins('leading'), greets(1), welcomes(1), asked, decided(pending))) ?? '',
    /^SERVICE-36|^WIRE-56/,
  )
})

const throttling = { ...begins('following'), settings: { ...defaultSettings, throttlesRequests: true } }
const deletes = (xid: number) => asks(xid, 2, { op: 'delete', path: '/a', version: -1 })
const fails = (xid: number, err: number): Input => ({
  type: 'commit',
  zxid: zxid(1),
  time: 1000,
  session,
  cause: 'request',
  connection: 1,
  xid,
  err,
})

test('WIRE-80: ThrottledOp needs its setting, and never answers a ping or closeSession', async (t) => {
  const throttle = (start: Input, request: Input) =>
    ruleOf(start, ...comes, request, answers(1, last, ErrorCode.ThrottledOp))
  for (const request of [looksFor(1, '/a'), deletes(1)]) {
    t.is(await throttle(throttling, request), undefined)
    t.regex((await throttle(begins('following'), request)) ?? '', /^WIRE-80/)
  }
  for (const request of [
    asks(1, 11, { op: 'ping' }),
    { type: 'request', connection: 1, xid: 1, opcode: -11 },
  ])
    t.regex((await throttle(throttling, request)) ?? '', /^WIRE-80/)
})

test('WIRE-80, SERVICE-11: a write of a lost connection passes only a throttled one', async (t) => {
  const rest = [deletes(2), { type: 'disconnect', connection: 1 }, fails(2, ErrorCode.NoNode)]
  const undecoded = { type: 'request', connection: 1, xid: 1, opcode: 2 }
  t.is(await ruleOf(throttling, ...comes, undecoded, ...rest), undefined)
  t.regex((await ruleOf(throttling, ...comes, deletes(1), ...rest)) ?? '', /^SERVICE-11/)
  t.regex((await ruleOf(begins('following'), ...comes, undecoded, ...rest)) ?? '', /^SERVICE-11/)
})

test('BROADCAST-50: only a forwarded write gets a transaction with ThrottledOp', async (t) => {
  const throttled = [deletes(1), fails(1, ErrorCode.ThrottledOp), answers(1, zxid(1), ErrorCode.ThrottledOp)]
  t.is(await ruleOf(begins('following'), ...comes, ...throttled), undefined)
  t.regex(
    (await ruleOf(begins('leading'), greets(1), welcomes(1), ...throttled)) ?? '',
    /returned ThrottledOp/,
  )
})

test('SERVICE-62: a new leader accepts a client that has seen a lost write of an earlier epoch', async (t) => {
  const hasSeen = (lastZxidSeen: bigint) => ({
    ...greets(1),
    request: { ...(greets(1)['request'] as object), lastZxidSeen },
  })
  t.is(await ruleOf(begins('leading'), hasSeen(last + 1n), welcomes(1)), undefined)
  t.truthy(await ruleOf(begins('leading'), hasSeen(zxid(1)), welcomes(1)))
  t.truthy(await ruleOf(begins('following'), hasSeen(last + 1n), says(true), welcomes(1)))
})
