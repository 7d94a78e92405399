/** Local sessions on a leader and on learners, until they end or become global. */
import test from 'ava'
import * as fc from 'fast-check'
import { initialTransition, transition } from 'xstate'
import { localSessionMachine } from '../../spec/session/local-session-machine.js'
import { passwordOf } from '../../spec/session/password.js'
import { CreateMode, ErrorCode, type MultiOp, type Request } from '../../spec/vocabulary/index.js'
import { Replicas } from '../support/replicas.js'
import { create, exists } from '../support/requests.js'
import { errOf, run } from './keys/keyed-server.js'

const kept = { localSessionsEnabled: true, tickTime: 1000 }
const upgraded = { ...kept, localSessionsUpgradingEnabled: true }
/** A leader and a learner. */
const both = [1, 2]

const ephemeral = (path: string) => create(path, CreateMode.ephemeral)
const multi = (...ops: MultiOp[]): Request => ({ op: 'multi', ops })

const sessions = (replicas: Replicas, sid: number) => replicas.server(sid).core.context.parts.sessions
const ownerOf = (replicas: Replicas, path: string) =>
  replicas.leader.core.state.tree.get(path)?.ephemeralOwner

/** Requests a session. @returns the granted timeout, 0 for a rejection */
function renew(replicas: Replicas, sid: number, sessionId: bigint, connection: number, timeOut = 10_000) {
  replicas.server(sid).greet(connection, { sessionId, passwd: passwordOf(sessionId), timeOut })
  replicas.settle()
  const timeout = replicas.server(sid).frames(connection)[0]!.readInt32BE(4)
  replicas.server(sid).sent.delete(connection)
  return timeout
}

for (const sid of both) {
  const other = 3 - sid
  const where = sid === 1 ? 'a leader' : 'a learner'

  test(`SESSION-90, SESSION-94: on ${where} a local session begins and ends without a transaction`, (t) => {
    const replicas = new Replicas(1, kept)
    const bench = replicas.server(sid)
    bench.greet(1)
    const id = bench.sessionOf(1)
    t.is(BigInt.asUintN(64, id) >> 56n, BigInt(sid))
    const welcome = bench.frames(1)[0]!
    t.deepEqual([welcome.readInt32BE(4), welcome.readBigInt64BE(8)], [10_000, id])
    t.deepEqual(welcome.subarray(20, 36), Buffer.from(passwordOf(id)))
    bench.sent.delete(1)
    t.deepEqual([sessions(replicas, sid).entries(), sessions(replicas, sid).local!.count], [[], 1])
    // It is answered after the write, and closes its connection.
    bench.send(1, 1, create('/a'), { op: 'closeSession' })
    t.deepEqual(bench.ended, [])
    replicas.settle()
    t.deepEqual(replicas.server(sid).errors(1), [0, 0])
    t.deepEqual(bench.frames(1)[1]!.readBigInt64BE(4), bench.core.state.lastZxid)
    t.deepEqual(bench.ended, [1])
    t.is(sessions(replicas, sid).local!.count, 0)
    t.is(replicas.leader.core.context.parts.replication.proposedCount, 1)
    t.is(renew(replicas, sid, id, 2), 0)
  })

  test(`SESSION-32, SESSION-94: on ${where} a local session is not renewed after its client has closed it`, (t) => {
    const replicas = new Replicas(1, kept)
    replicas.connect(sid, 1)
    const bench = replicas.server(sid)
    const sessionId = bench.sessionOf(1)
    bench.send(1, 1, create('/a'), { op: 'closeSession' })
    bench.greet(2, { sessionId, passwd: passwordOf(sessionId) })
    t.is(bench.frames(2)[0]!.readInt32BE(4), 0)
    replicas.settle()
    t.is(sessions(replicas, sid).local!.count, 0)
  })

  test(`SESSION-91, SESSION-92: a local session of ${where} is renewed there, and refused elsewhere without harm`, (t) => {
    const replicas = new Replicas(1, kept)
    replicas.connect(sid, 1)
    const id = replicas.server(sid).sessionOf(1)
    t.is(renew(replicas, other, id, 7), 0)
    t.deepEqual(replicas.server(sid).ended, [])
    t.is(renew(replicas, sid, id, 2, 4000), 4000)
    t.deepEqual(replicas.server(sid).ended, [1])
    replicas.server(sid).send(2, 1, create('/a'), exists('/a'))
    replicas.settle()
    t.deepEqual(replicas.server(sid).errors(2), [0, 0])
  })

  test(`SESSION-91, SESSION-94: ${where} expires its local sessions itself, within a tick of their time`, (t) => {
    const replicas = new Replicas(1, kept)
    const bench = replicas.server(sid)
    for (const connection of [1, 2]) replicas.connect(sid, connection)
    for (let time = 0; time < 10_000; time += 1000) {
      replicas.server(other).wait(60_000)
      bench.wait(1000)
      bench.send(2, 1, { op: 'ping' })
    }
    t.deepEqual(bench.ended, [])
    bench.wait(1000)
    t.deepEqual(bench.ended, [1])
    t.is(sessions(replicas, sid).local!.count, 1)
    t.deepEqual(replicas.forwarded.length + replicas.proposed.length, 0)
  })

  test(`SESSION-97: on ${where} a local session that may not become global can own nothing`, (t) => {
    const replicas = new Replicas(1, kept)
    replicas.connect(sid, 1)
    const bench = replicas.server(sid)
    const { data, acl } = create('/')
    const odd: Request = { op: 'createContainer', path: '/odd', data, acl, flags: CreateMode.ephemeral }
    bench.send(1, 1, ephemeral('/e'), { ...ephemeral('/e'), op: 'create2' }, odd, exists('/e'), create('/a'))
    bench.send(1, 6, multi(create('/m'), ephemeral('/e'), create('/n')))
    replicas.settle()
    const local = ErrorCode.EphemeralOnLocalSession
    const expired = ErrorCode.SessionExpired
    t.deepEqual(replicas.server(sid).errors(1), [local, local, expired, ErrorCode.NoNode, 0, 0])
    const parts = bench.frames(1)[5]!
    const part = (at: number) => parts.readInt32BE(16 + 13 * at + 9)
    t.deepEqual([part(0), part(1), part(2)], [0, sid === 1 ? local : expired, ErrorCode.RuntimeInconsistency])
    t.is(replicas.leader.core.context.parts.replication.proposedCount, 5)
    t.is(sessions(replicas, sid).local!.count, 1)
  })

  test(`SESSION-96, SESSION-99: on ${where} a local session becomes global before it owns anything`, (t) => {
    for (const request of [ephemeral('/e'), multi(create('/m'), ephemeral('/e'))]) {
      const replicas = new Replicas(1, upgraded)
      replicas.connect(sid, 1)
      const bench = replicas.server(sid)
      const id = bench.sessionOf(1)
      bench.send(1, 1, create('/a'), request, exists('/e'))
      replicas.deliver()
      const order = replicas.proposed.map(({ header, txn }) => [header.clientId, header.cxid, txn.op])
      t.deepEqual(order, [
        [id, 1, 'create'],
        [id, 0, 'createSession'],
        [id, 2, request.op],
      ])
      replicas.settle()
      t.deepEqual(replicas.server(sid).errors(1), [0, 0, 0])
      t.is(ownerOf(replicas, '/e'), id)
      for (const each of both) t.deepEqual(sessions(replicas, each).entries(), [[id, 10_000]])
      t.is(sessions(replicas, sid).local!.count, 0)
      // It moves, and ends, as any session does.
      t.is(renew(replicas, other, id, 7), 10_000)
      replicas.server(other).send(7, 3, { op: 'closeSession' })
      replicas.settle()
      t.is(ownerOf(replicas, '/e'), undefined)
      t.deepEqual(sessions(replicas, sid).entries(), [])
    }
  })

  test(`SESSION-98: a session of ${where} that is about to be global is alive on every server, for its client and its requests`, (t) => {
    const replicas = new Replicas(1, upgraded)
    replicas.connect(sid, 1)
    const bench = replicas.server(sid)
    const id = bench.sessionOf(1)
    bench.send(1, 1, ephemeral('/e'), ephemeral('/f'), { op: 'closeSession' })
    replicas.deliver()
    t.deepEqual(
      replicas.proposed.map(({ txn }) => txn.op),
      ['createSession', 'create', 'create', 'closeSession'],
    )
    replicas.settle()
    t.deepEqual(replicas.server(sid).errors(1), [0, 0, 0])

    replicas.connect(sid, 2)
    const moving = bench.sessionOf(2)
    bench.send(2, 1, ephemeral('/g'))
    replicas.deliver()
    for (const [at, connection] of [
      [other, 7],
      [sid, 8],
    ] as const) {
      replicas.server(at).greet(connection, { sessionId: moving, passwd: passwordOf(moving) })
      replicas.deliver()
      t.is(replicas.server(at).frames(connection)[0]?.readInt32BE(4), 10_000)
    }
    t.is(replicas.proposed.length, 2)
    replicas.settle()
    t.is(ownerOf(replicas, '/g'), moving)
    t.not(id, moving)
  })

  test(`SESSION-26, SESSION-96: a session of ${where} keeps the time that its client has now when it becomes global`, (t) => {
    const replicas = new Replicas(1, upgraded)
    sessions(replicas, sid).takeTouched()
    replicas.server(sid).greet(1, { timeOut: 4000 })
    const id = replicas.server(sid).sessionOf(1)
    t.is(renew(replicas, sid, id, 2, 20_000), 20_000)
    replicas.server(sid).send(2, 1, ephemeral('/e'))
    replicas.settle()
    // A learner reports this to its leader with every ping.
    for (const [heard, timeout] of sessions(replicas, sid).takeTouched())
      sessions(replicas, 1).touch(heard, timeout, replicas.leader.now)
    t.deepEqual(sessions(replicas, 1).entries(), [[id, 4000]])
    replicas.leader.wait(19_000)
    replicas.settle()
    t.is(ownerOf(replicas, '/e'), id)
    replicas.leader.wait(2000)
    replicas.settle()
    t.is(ownerOf(replicas, '/e'), undefined)
  })
}

test('SESSION-95: a leader accepts writes of sessions that may be local to another server, and of no others', (t) => {
  const replicas = new Replicas(2, kept)
  const idOf = (sid: number) => (BigInt(sid) << 56n) + 5n
  const check = (sid: number, through: number) => sessions(replicas, 1).check(idOf(sid), BigInt(through))
  t.deepEqual([check(2, 2), check(4, 3), check(2, 258)], Array(3).fill(ErrorCode.Ok))
  t.deepEqual([check(1, 1), check(1, 2), check(2, 1)], Array(3).fill(ErrorCode.SessionExpired))
})

test('SESSION-71: a standalone server has no local sessions, whatever its configuration says', async (t) => {
  const { client, server } = await run(t, ['localSessionsEnabled=true'])
  t.is(await errOf(client, ephemeral('/e')), ErrorCode.Ok)
  t.is(server.core.state.tree.get('/e')?.ephemeralOwner, client.sessionId)
})

type Step = 'ASK_TO_OWN' | 'RENEW_HERE' | 'RENEW_ELSEWHERE' | 'CREATED' | 'CLOSE'

/** The state of a session, from its server's and the leader's data. */
function stateOf(replicas: Replicas, sid: number, id: bigint): string {
  if (sessions(replicas, sid).local!.isOpen(id)) return 'local'
  const isCreated = sessions(replicas, 1)
    .entries()
    .some(([known]) => known === id)
  if (isCreated) return 'global'
  return sessions(replicas, 1).isOpen(id) ? 'becomingGlobal' : 'ended'
}

test('a local session follows the spec’s machine, whatever its clients do', async (t) => {
  const steps = fc.array(
    fc.constantFrom<Step>('ASK_TO_OWN', 'RENEW_HERE', 'RENEW_ELSEWHERE', 'CREATED', 'CLOSE'),
    { maxLength: 12 },
  )
  await fc.assert(
    fc.property(steps, fc.constantFrom(...both), fc.boolean(), (events, sid, mayBecomeGlobal) => {
      const replicas = new Replicas(1, mayBecomeGlobal ? upgraded : kept)
      replicas.connect(sid, 1)
      const id = replicas.server(sid).sessionOf(1)
      let at = { sid, connection: 1 }
      let [state] = initialTransition(localSessionMachine, { mayBecomeGlobal })
      for (const [count, type] of events.entries()) {
        const [next, actions] = transition(localSessionMachine, state, { type })
        state = next
        if (type === 'RENEW_HERE' || type === 'RENEW_ELSEWHERE') {
          const there = { sid: type === 'RENEW_HERE' ? sid : 3 - sid, connection: 2 + count }
          const bench = replicas.server(there.sid)
          bench.greet(there.connection, { sessionId: id, passwd: passwordOf(id) })
          replicas.deliver()
          const isWelcome = bench.frames(there.connection)[0]!.readInt32BE(4) > 0
          t.is(
            isWelcome,
            actions.some((action) => action.type === 'welcome'),
          )
          if (isWelcome) at = there
        } else if (type === 'CREATED') replicas.commit()
        else {
          const request = type === 'CLOSE' ? ({ op: 'closeSession' } as const) : ephemeral(`/${count}`)
          replicas.server(at.sid).send(at.connection, count + 1, request)
          replicas.deliver()
        }
        // The requests before its end are not part of this.
        if (type === 'CLOSE' && state.value === 'becomingGlobal') return
        if (type === 'CLOSE') replicas.settle()
        t.is(stateOf(replicas, sid, id), state.value)
        if (state.status === 'done') return
      }
    }),
  )
})
