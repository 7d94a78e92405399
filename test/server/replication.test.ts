/** Writes, sessions and watches of a leader's and its learners' clients. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { passwordOf } from '../../spec/session/password.js'
import { CreateMode, ErrorCode, OpCode, type Request } from '../../spec/vocabulary/index.js'
import { MarshallingError } from '../../src/core/wire/index.js'
import { epoch, Replicas } from '../support/replicas.js'
import { createWithData, exists } from '../support/requests.js'

const sync: Request = { op: 'sync', path: '/' }

test('BROADCAST-50, BROADCAST-51: a learner forwards its clients\u2019 writes, and all servers apply them in the leader\u2019s order', (t) => {
  const replicas = new Replicas(2)
  for (const sid of [1, 2, 3]) replicas.connect(sid, 1)
  for (const sid of [1, 2, 3])
    replicas.server(sid).send(1, 1, createWithData('/a'), createWithData(`/by-${sid}`))
  t.deepEqual(
    [1, 2, 3].map((sid) => replicas.server(sid).errors(1)),
    [[], [], []],
  )
  replicas.settle()
  const exist = ErrorCode.NodeExists
  t.deepEqual(
    [1, 2, 3].map((sid) => replicas.server(sid).errors(1)),
    [
      [0, 0],
      [exist, 0],
      [exist, 0],
    ],
  )
  const trees = [1, 2, 3].map((sid) => {
    const { tree } = replicas.server(sid).core.state
    return ['/a', '/by-1', '/by-2', '/by-3'].map((path) => tree.get(path)?.czxid)
  })
  t.deepEqual(trees[1], trees[0])
  t.deepEqual(trees[2], trees[0])
  t.is(trees[0]![0]! >> 32n, BigInt(epoch))
})

test('SESSION-16, SESSION-12: a session opened on a learner is known on all servers, and has the learner\u2019s number', (t) => {
  const replicas = new Replicas(1)
  replicas.server(2).greet(1)
  t.deepEqual(replicas.server(2).frames(1), [])
  replicas.settle()
  const id = replicas.server(2).sessionOf(1)
  t.is(BigInt.asUintN(64, id) >> 56n, 2n)
  for (const sid of [1, 2]) t.true(replicas.server(sid).core.context.parts.sessions.isOpen(id))
})

test('SERVICE-11, SERVICE-25: a read on a learner waits for its own session\u2019s writes only', (t) => {
  const replicas = new Replicas(1)
  replicas.connect(2, 1)
  replicas.connect(2, 2)
  replicas.server(2).send(1, 1, createWithData('/a'), exists('/a'))
  replicas.server(2).send(2, 1, exists('/a'))
  t.deepEqual(replicas.server(2).errors(2), [ErrorCode.NoNode])
  replicas.deliver()
  t.deepEqual(replicas.server(2).errors(1), [])
  replicas.commit()
  t.deepEqual(replicas.server(2).errors(1), [0, 0])
})

test('SERVICE-33: a sync is answered when all earlier proposals of the leader are applied here, whatever their origin', (t) => {
  const replicas = new Replicas(1)
  for (const sid of [1, 2]) replicas.connect(sid, 1)
  replicas.connect(1, 2)
  replicas.server(1).send(1, 1, createWithData('/a'))
  replicas.server(1).send(2, 1, sync, exists('/a'))
  replicas.server(2).send(1, 1, sync, exists('/a'))
  replicas.deliver()
  const replies = () => [replicas.server(1).errors(2), replicas.server(2).errors(1)]
  t.deepEqual(replies(), [[], []])
  replicas.commit()
  t.deepEqual(replies(), [
    [0, 0],
    [0, 0],
  ])
  replicas.server(1).send(2, 3, sync)
  replicas.server(2).send(1, 3, sync)
  replicas.deliver()
  t.deepEqual(replies(), [
    [0, 0, 0],
    [0, 0, 0],
  ])
})

test('SESSION-53, SESSION-54: after a session has moved, requests through its old server are rejected', (t) => {
  const replicas = new Replicas(2)
  replicas.connect(2, 1)
  const sessionId = replicas.server(2).sessionOf(1)
  replicas.server(3).greet(5, { sessionId, passwd: passwordOf(sessionId) })
  t.deepEqual(replicas.server(3).frames(5), [])
  replicas.settle()
  t.is(replicas.server(3).frames(5).length, 1)
  // The client continues to count its requests on the new connection.
  replicas.server(3).send(5, 2, createWithData('/new'))
  replicas.server(2).send(1, 1, createWithData('/old'))
  replicas.settle()
  t.is(replicas.server(3).frames(5).length, 2)
  t.deepEqual(replicas.server(2).frames(1), [])
  t.deepEqual(replicas.server(2).ended, [1])
  t.is(replicas.server(1).core.state.tree.get('/old'), undefined)
})

test('SESSION-50, SESSION-54: a session moves to the leader, which accepts its writes, but not through the old server', (t) => {
  const replicas = new Replicas(1)
  replicas.connect(2, 1)
  const sessionId = replicas.server(2).sessionOf(1)
  replicas.server(1).greet(5, { sessionId, passwd: passwordOf(sessionId) })
  replicas.server(1).send(5, 2, createWithData('/new'))
  replicas.server(2).send(1, 1, createWithData('/old'))
  replicas.settle()
  t.deepEqual(replicas.server(1).errors(5).slice(1), [0])
  t.deepEqual(replicas.server(1).ended, [])
  t.deepEqual(replicas.server(2).ended, [1])
  t.is(replicas.server(1).core.state.tree.get('/old'), undefined)
})

test('SESSION-33, SESSION-42: only the leader expires sessions, on all servers at once, and a learner rejects ended ones', (t) => {
  const replicas = new Replicas(2, { tickTime: 1000 })
  replicas.connect(2, 1)
  const sessionId = replicas.server(2).sessionOf(1)
  replicas.server(2).send(1, 1, createWithData('/mine', CreateMode.ephemeral))
  replicas.settle()
  for (const sid of [2, 3]) replicas.server(sid).wait(60_000)
  replicas.settle()
  t.not(replicas.server(1).core.state.tree.get('/mine'), undefined)
  replicas.server(1).wait(60_000)
  replicas.settle()
  for (const sid of [1, 2, 3]) t.is(replicas.server(sid).core.state.tree.get('/mine'), undefined)
  t.deepEqual(replicas.server(2).ended, [1])
  replicas.server(3).greet(9, { sessionId, passwd: passwordOf(sessionId) })
  replicas.settle()
  t.is(replicas.server(3).frames(9)[0]!.readInt32BE(4), 0)
})

test('BROADCAST-91: a forwarded request that is not a write proposes nothing, and confuses no replies', (t) => {
  const replicas = new Replicas(1)
  replicas.connect(1, 1)
  const about = { type: 'REQUEST' as const, sessionId: 5n, cxid: 1, identities: [] }
  for (const op of [OpCode.exists, OpCode.createSession, 99])
    t.throws(() => replicas.request(2, { ...about, op, body: Buffer.alloc(0) }), {
      instanceOf: MarshallingError,
    })
  t.deepEqual(replicas.proposed, [])
  replicas.server(1).send(1, 1, createWithData('/a'), createWithData('/a'))
  replicas.settle()
  t.deepEqual(replicas.server(1).errors(1), [0, ErrorCode.NodeExists])
})

test('WATCHER-40: a watch on a learner fires for a write on another server', (t) => {
  const replicas = new Replicas(2)
  for (const sid of [2, 3]) replicas.connect(sid, 1)
  replicas.server(2).send(1, 1, exists('/a', true))
  replicas.server(3).send(1, 1, createWithData('/a'))
  replicas.settle()
  t.deepEqual(replicas.server(2).xids(1), [1, -1])
})

test('WIRE-42: a record that cannot be read is answered through a learner as through the leader', (t) => {
  const replicas = new Replicas(1)
  for (const sid of [1, 2]) {
    replicas.connect(sid, 1)
    const frame = Buffer.alloc(12)
    frame.writeInt32BE(8)
    frame.writeInt32BE(1, 4)
    frame.writeInt32BE(1, 8)
    replicas.server(sid).core.bytesReceived(1, frame)
    replicas.settle()
    t.deepEqual(replicas.server(sid).errors(1), [ErrorCode.MarshallingError])
  }
})

test('SERVICE-20, SERVICE-12: however forwarding, commits and clients interleave, all trees are equal and every request is answered once, in order', async (t) => {
  const step = fc.oneof(
    fc.record({
      does: fc.constant('ask' as const),
      sid: fc.integer({ min: 1, max: 3 }),
      what: fc.constantFrom(createWithData('/a'), createWithData('/b'), exists('/a'), sync, {
        op: 'delete',
        path: '/a',
        version: -1,
      } as Request),
    }),
    fc.record({ does: fc.constant('deliver' as const) }),
    fc.record({ does: fc.constant('commit' as const), count: fc.integer({ min: 1, max: 3 }) }),
  )
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
      const replicas = new Replicas(2)
      const asked = [0, 0, 0, 0]
      for (const sid of [1, 2, 3]) replicas.connect(sid, 1)
      for (const each of steps) {
        if (each.does === 'deliver') replicas.deliver()
        else if (each.does === 'commit') replicas.commit(each.count)
        else replicas.server(each.sid).send(1, ++asked[each.sid]!, each.what)
      }
      replicas.settle()
      const shown = [1, 2, 3].map((sid) => {
        const { tree } = replicas.server(sid).core.state
        t.deepEqual(
          replicas.server(sid).xids(1),
          Array.from({ length: asked[sid]! }, (_, at) => at + 1),
        )
        return ['/a', '/b'].map((path) => tree.get(path)?.czxid)
      })
      t.deepEqual(shown[1], shown[0])
      t.deepEqual(shown[2], shown[0])
    }),
  )
})
