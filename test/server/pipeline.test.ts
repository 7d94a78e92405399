/** The core with a log and a transport that the test controls. */
// runner: computes
import test from 'ava'
import { OpCode, openAcl, type Request } from '../../spec/vocabulary/index.js'
import { JuteWriter, writeRequest } from '../../src/core/wire/index.js'
import type { PendingRequest } from '../../src/server/pipeline/session-order.js'
import { LocalReplication } from '../../src/server/replication/local-replication.js'
import type { Decision } from '../../src/server/replication/replication.js'
import { Bench } from '../support/bench.js'
import { create, createWithData, get } from '../support/requests.js'

const set = (path: string): Request => ({ op: 'setData', path, data: Buffer.from('new'), version: -1 })

test('no reply to a write leaves before its record is durable', (t) => {
  const bench = new Bench()
  bench.connect(1)
  bench.send(1, 1, createWithData('/a'), createWithData('/b'))
  t.is(bench.logged.length, 3)
  t.deepEqual(bench.xids(1), [])
  bench.durable(bench.logged[1]!.header.zxid)
  t.deepEqual(bench.xids(1), [1])
  bench.durable()
  t.deepEqual(bench.xids(1), [1, 2])
})

test('WIRE-31: a session’s replies are in the order of its requests: a read waits for earlier writes', (t) => {
  const bench = new Bench()
  bench.connect(1)
  bench.send(1, 1, createWithData('/a'), get('/a'), { op: 'ping' }, set('/a'), get('/a'))
  t.deepEqual(bench.xids(1), [])
  bench.durable(bench.logged[1]!.header.zxid)
  t.deepEqual(bench.xids(1), [1, 2, -2])
  t.regex(
    bench.frames(1)[1]!.toString('latin1'),
    /\/a/,
    'the read sees the write before it, not the one after',
  )
  bench.durable()
  t.deepEqual(bench.xids(1), [1, 2, -2, 4, 5])
  t.regex(bench.frames(1)[4]!.toString('latin1'), /new/)
})

test("a read doesn't wait for the writes of other sessions, and doesn't see them before they are durable", (t) => {
  const bench = new Bench()
  bench.connect(1)
  bench.connect(2)
  bench.send(1, 1, createWithData('/a'))
  bench.send(2, 1, { op: 'exists', path: '/a', watch: false })
  t.deepEqual(bench.xids(2), [1])
  t.is(bench.frames(2)[0]!.readInt32BE(12), -101)
})

test('writes are prepared against those that are still being logged', (t) => {
  const bench = new Bench()
  bench.connect(1)
  bench.send(1, 1, createWithData('/a'), createWithData('/a/b'), createWithData('/a'))
  t.deepEqual(
    bench.logged.slice(1).map(({ txn }) => txn.op),
    ['create', 'create', 'error'],
  )
  bench.durable()
  t.deepEqual(
    bench.frames(1).map((frame) => frame.readInt32BE(12)),
    [0, 0, -110],
  )
})

test('a notification leaves before the reply that shows the change', (t) => {
  const bench = new Bench()
  bench.connect(1)
  bench.send(1, 1, createWithData('/a'))
  bench.durable()
  bench.send(1, 2, get('/a', true), set('/a'), get('/a'))
  bench.durable()
  t.deepEqual(bench.xids(1), [1, 2, -1, 3, 4])
})

test('all output of one input leaves in one write for each connection', (t) => {
  const bench = new Bench()
  bench.connect(1)
  bench.send(1, 1, createWithData('/a'))
  bench.durable()
  bench.sent.clear()
  bench.send(1, 2, get('/a'), get('/a'), get('/a'), { op: 'exists', path: '/b', watch: false })
  t.is(bench.sent.get(1)!.length, 1)
  t.deepEqual(bench.xids(1), [2, 3, 4, 5])
})

test('WIRE-80: with too many requests in progress, connections that have some wait until there are fewer', (t) => {
  const bench = new Bench({ globalOutstandingLimit: 3 })
  bench.connect(1)
  bench.connect(2)
  bench.send(1, 1, ...['/a', '/b', '/c', '/d', '/e', '/f'].map(createWithData))
  t.is(bench.core.connections.get(1)!.awaits, 'throttle')
  t.is(bench.logged.length, 2 + 4)
  bench.send(2, 1, get('/a'))
  t.deepEqual(bench.xids(2), [1], 'who has nothing in progress is answered')
  bench.durable()
  t.is(bench.logged.length, 2 + 6)
  bench.durable()
  t.deepEqual(bench.xids(1), [1, 2, 3, 4, 5, 6])
})

test('the most usual reads are answered as every read is', (t) => {
  const bench = new Bench()
  bench.connect(1)
  const secret = [{ perms: 31, id: { scheme: 'digest', id: 'ann:xyz' } }]
  bench.send(1, 1, createWithData('/a'), { op: 'create', path: '/s', data: null, acl: secret, flags: 0 })
  bench.send(1, 3, create('/e', 1))
  bench.durable()
  const paths = ['/', '/a', '/s', '/e', '/none', '/a\0b', '', '/a/', '/zookeeper/quota']
  for (const path of paths) {
    for (const op of ['getData', 'exists'] as const) {
      const request: Request = { op, path, watch: false }
      bench.sent.clear()
      bench.send(1, 7, request)
      const hot = bench.frames(1)
      // After a write of its own session, the same read takes the normal path.
      bench.sent.clear()
      bench.send(1, 6, { op: 'delete', path: '/never', version: -1 }, request)
      bench.durable()
      const usual = bench.frames(1)[1]!
      t.is(hot.length, 1)
      // All but the last zxid, which the write has moved.
      t.deepEqual(hot[0]!.subarray(12), usual.subarray(12), `${op} ${path}`)
    }
  }
})

test('an invalid record is an error for a read and an error transaction for a write, and the connection stays open', (t) => {
  const bench = new Bench()
  bench.connect(1)
  const frame = (xid: number, type: number) => {
    const bytes = Buffer.alloc(16, 0xff)
    bytes.writeInt32BE(12, 0)
    bytes.writeInt32BE(xid, 4)
    bytes.writeInt32BE(type, 8)
    return bytes
  }
  bench.core.bytesReceived(1, frame(1, OpCode.getData))
  bench.core.bytesReceived(1, frame(2, OpCode.getChildren))
  bench.core.bytesReceived(1, frame(3, OpCode.create))
  bench.core.flush()
  t.deepEqual(bench.logged.at(-1)!.txn, { op: 'error', err: -5 })
  bench.durable()
  t.deepEqual(bench.xids(1), [1, 2, 3])
  t.deepEqual(
    bench.frames(1).map((reply) => reply.readInt32BE(12)),
    [-5, -5, -5],
  )
  t.deepEqual(bench.ended, [])
})

test('frames can be split anywhere', (t) => {
  const bench = new Bench()
  bench.connect(1)
  const writer = new JuteWriter()
  writeRequest(writer, 1, createWithData('/a'))
  writeRequest(writer, 2, get('/a'))
  const bytes = writer.take()
  for (let at = 0; at < bytes.length; at++)
    bench.core.bytesReceived(1, Buffer.from(bytes.subarray(at, at + 1)))
  bench.core.flush()
  bench.durable()
  t.deepEqual(bench.xids(1), [1, 2])
})

test('a session is closed by its client: the answer, then the end, and nothing that follows counts', (t) => {
  const bench = new Bench()
  bench.connect(1)
  bench.send(1, 1, create('/e', 1), { op: 'closeSession' }, createWithData('/late'))
  bench.durable()
  t.deepEqual(bench.xids(1), [1, 2])
  t.deepEqual(bench.ended, [1])
  t.deepEqual(
    bench.logged.slice(1).map(({ txn }) => txn),
    [bench.logged[1]!.txn, { op: 'closeSession', paths: ['/e'] }],
  )
  t.is(bench.core.state.tree.get('/e'), undefined)
})

test('a session that is overdue ends, and with it its connection and its ephemerals', (t) => {
  const bench = new Bench({ tickTime: 1000 })
  bench.connect(1)
  bench.send(1, 1, create('/e', 1))
  bench.durable()
  bench.now += 9_999
  bench.core.tick()
  t.is(bench.logged.at(-1)!.txn.op, 'create')
  bench.now += 2_001
  bench.core.tick()
  t.deepEqual(bench.logged.at(-1)!.txn, { op: 'closeSession', paths: ['/e'] })
  bench.durable()
  t.deepEqual(bench.ended, [1])
  t.is(bench.core.state.tree.get('/e'), undefined)
})

test('maxClientCnxns bounds the connections from one address, maxCnxns those from all', (t) => {
  const bench = new Bench({ maxClientCnxns: 2, maxCnxns: 3 })
  const from = (id: number, ip: string) => bench.core.connectionOpened(id, ip, id)
  from(1, '10.0.0.1')
  from(2, '10.0.0.1')
  from(3, '10.0.0.1')
  t.deepEqual(bench.ended, [3])
  from(4, '10.0.0.2')
  from(5, '10.0.0.3')
  t.deepEqual(bench.ended, [3, 5])
  bench.core.connectionClosed(1)
  from(6, '10.0.0.1')
  t.deepEqual(bench.ended, [3, 5])
})

/** A server whose `sync` is answered by another one. */
class HeldSyncs extends LocalReplication {
  static last: HeldSyncs
  private readonly held: PendingRequest[] = []

  constructor(...parts: ConstructorParameters<typeof LocalReplication>) {
    super(...parts)
    HeldSyncs.last = this
  }

  override sync(...pending: PendingRequest[]): boolean {
    this.held.push(...pending)
    return false
  }

  answer(): readonly Decision[] {
    return [{ type: 'SYNCED', pending: this.held.shift()! }]
  }
}

test('SERVICE-33: requests after a sync wait until replication has answered it', (t) => {
  const bench = new Bench({}, (journal, parts) => new HeldSyncs(journal, parts))
  bench.connect(1)
  bench.send(1, 1, get('/'), createWithData('/a'), { op: 'sync', path: '/a' }, get('/a'), set('/a'))
  t.deepEqual(bench.xids(1), [1], 'the read before it is answered')
  bench.durable(bench.logged[1]!.header.zxid)
  t.deepEqual(bench.xids(1), [1, 2])
  bench.core.replicate(() => HeldSyncs.last.answer())
  bench.core.flush()
  t.deepEqual(bench.xids(1), [1, 2, 3, 4])
  bench.durable()
  t.deepEqual(bench.xids(1), [1, 2, 3, 4, 5])
})

test('SERVICE-60: an empty container is not reaped while a proposal replaces it by a new one', (t) => {
  const bench = new Bench()
  const container: Request = { op: 'createContainer', path: '/box', data: null, acl: openAcl, flags: 4 }
  const remove = (path: string): Request => ({ op: 'delete', path, version: -1 })
  bench.connect(1)
  bench.send(1, 1, container, create('/box/a'), remove('/box/a'))
  bench.durable()
  bench.send(1, 4, remove('/box'), container)
  bench.core.reap()
  bench.durable()
  t.not(bench.core.state.tree.get('/box'), undefined)
})
