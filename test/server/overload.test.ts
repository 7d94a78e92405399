/** Abusive clients of a core with small limits. The test controls disk, time, turns, and which clients read. */
// runner: computes
import { isDeepStrictEqual } from 'node:util'
import test from 'ava'
import { openAcl, type Request } from '../../spec/vocabulary/index.js'
import { JuteReader, readResult } from '../../src/core/wire/index.js'
import type { Bench } from '../support/bench.js'
import { get } from '../support/requests.js'
import {
  benchWith,
  encode,
  limits,
  long,
  numbers,
  ping,
  readAll,
  receive,
  set,
  times,
  unit,
  watchAll,
} from '../support/small-bench.js'

/** Whether the session of client 1 survives three timeouts. */
function survives(bench: Bench, eachSecond = (): void => {}): boolean {
  const session = bench.sessionOf(1)
  for (let second = 0; second < 30; second++) {
    eachSecond()
    bench.wait(1000)
  }
  return bench.core.context.parts.sessions.isOpen(session)
}

for (const [where, before] of [
  ['alone', []],
  ['behind a write', [set('/')]],
] as const)
  test(`WIRE-81: long reads ${where} wait for a client that doesn't read, and continue in order`, (t) => {
    const bench = benchWith({ znodes: 20 })
    bench.stalled.add(1)
    bench.send(1, 1, ...before, ...times(20, (at) => get(`/${at}`)))
    bench.durable()
    t.true(bench.core.context.output.bytes < 2 * unit)
    readAll(bench, 1)
    t.deepEqual(bench.xids(1), numbers(20 + before.length))
    t.is(bench.core.context.output.bytes, 0)
  })

test('WIRE-84: clients that read one znode share its data, and get the version that they asked for', (t) => {
  const bench = benchWith({ clients: 100, znodes: 2 })
  for (const id of numbers(99)) {
    bench.stalled.add(id)
    bench.send(id, 1, get('/1'))
  }
  t.true(bench.core.context.output.bytes < 3 * unit)
  bench.send(100, 1, set('/1', long))
  bench.durable()
  readAll(bench, 99)
  t.true(bench.frames(99)[0]!.includes(Buffer.alloc(long, 1)))
})

test('WIRE-84: a multiRead holds each repeated part once, and arrives intact', (t) => {
  const bench = benchWith({ znodes: 200 })
  const ops = times(300, (at) =>
    at % 2 === 0
      ? ({ op: 'getData', path: '/7', watch: false } as const)
      : ({ op: 'getChildren', path: '/', watch: false } as const),
  )
  bench.stalled.add(1)
  bench.send(1, 1, { op: 'multiRead', ops })
  const { output } = bench.core.context
  t.true(output.bytes + output.hugeBytes < 4 * unit)
  readAll(bench, 1)
  bench.send(1, 2, ops[0]!, ops[1]!)
  bench.work()
  const [all, ...parts] = (['multiRead', 'getData', 'getChildren'] as const).map((op, at) =>
    readResult(op, new JuteReader(bench.frames(1)[at]!, 16)),
  )
  t.true(isDeepStrictEqual(all, { op: 'multiRead', results: times(300, (at) => parts[at % 2]) }))
})

test('WIRE-84: replies beyond all limits are sent one at a time, and delay no shorter one', (t) => {
  const bench = benchWith({ clients: 3, znodes: 100 })
  const ops = times(100, (at) => ({ op: 'getData', path: `/${at}`, watch: false }) as const)
  bench.stalled.add(1)
  for (const id of [1, 2]) bench.send(id, 1, { op: 'multiRead', ops })
  bench.send(3, 1, get('/0'))
  bench.work()
  t.deepEqual([bench.xids(2), bench.xids(3)], [[], [1]])
  readAll(bench, 1)
  t.deepEqual([bench.xids(1), bench.xids(2), bench.ended], [[1], [1], []])
})

test('WIRE-84: long writes of many clients wait for the disk, and a short one passes them', (t) => {
  const bench = benchWith({ clients: 31 })
  for (const id of numbers(30)) bench.send(id, 1, set('/0', long))
  t.true(bench.core.context.throttle.bytes < limits.requests + 2 * unit)
  bench.send(31, 1, set('/'))
  t.is(bench.core.connections.get(31)!.session.outstanding, 1)
  while (!bench.core.isIdle) bench.durable()
  t.deepEqual(
    numbers(31).flatMap((id) => bench.errors(id)),
    times(31, () => 0),
  )
})

test('WIRE-84: a stalled watcher is closed at the limit of output, and a reading one gets every event', (t) => {
  const bench = benchWith({ clients: 3 })
  const path = `/${'x'.repeat(8000)}`
  bench.send(3, 1, { op: 'create', path, data: null, acl: openAcl, flags: 0 })
  bench.durable()
  for (const id of [1, 2]) bench.send(id, 1, watchAll)
  bench.stalled.add(1)
  for (const xid of numbers(200)) {
    bench.send(3, xid, set(path))
    bench.durable()
    bench.work()
    if (bench.core.notifications.isBlocked) bench.pass(limits.stallMs + 1)
    t.true(bench.core.context.output.bytes <= limits.output)
  }
  t.deepEqual([bench.ended, bench.xids(2).length], [[1], 201])
})

test('WIRE-85: pipelined requests wait for their turn, and a quiet client does not', (t) => {
  const bench = benchWith({ clientSliceMs: 0 })
  bench.send(1, 1, ...times(100, () => get('/')))
  bench.send(2, 1, get('/'))
  t.true(bench.xids(1).length < 50 && bench.core.awaitsTimeSlice(1))
  t.deepEqual(bench.xids(2), [1])
  bench.work()
  t.deepEqual(bench.xids(1), numbers(100))
})

test('WIRE-85: an invalid frame closes the connection only after the requests that wait before it', (t) => {
  const bench = benchWith({ clientSliceMs: 0 })
  receive(bench, 1, Buffer.concat([encode(...times(90, () => get('/'))), Buffer.alloc(4, 0xff)]))
  bench.work()
  t.deepEqual([bench.xids(1), bench.ended], [numbers(90), [1]])
})

test('WIRE-85, SERVICE-40: many watchers are notified in turns, and each before its next reply', (t) => {
  const bench = benchWith({ clients: 21 })
  for (const id of numbers(20)) bench.send(id, 1, watchAll)
  bench.sent.clear()
  bench.send(1, 2, set('/0'), set('/0'))
  bench.durable()
  bench.send(2, 2, get('/0'))
  bench.send(21, 2, watchAll)
  const received = () => [1, 2, 3, 21].map((id) => bench.xids(id))
  t.deepEqual(received(), [[-1, 2, -1, 3], [-1, -1, 2], [], [2]])
  bench.work()
  t.deepEqual(received(), [[-1, 2, -1, 3], [-1, -1, 2], [-1, -1], [2]])
})

function stalledReader(reads: number): Bench {
  const bench = benchWith()
  bench.stalled.add(1)
  bench.send(1, 1, ...times(reads, () => get('/0')))
  return bench
}

test('WIRE-86: the pings of a client with unread replies keep its session, and its silence ends it', (t) => {
  const bench = stalledReader(50)
  t.true(survives(bench, () => void (bench.paused.has(1) || bench.send(1, -2, ping))))
  t.false(survives(bench))
})

test('WIRE-86: beyond the input that is read ahead, reading keeps a session', (t) => {
  const bench = stalledReader(5000)
  t.true(bench.paused.has(1))
  t.true(survives(bench, () => bench.drain(1)))
  bench.pass(limits.maxWaitMs)
  t.false(survives(bench))
})

test('WIRE-86: the pings of a throttled client keep its session, and its silence ends it', (t) => {
  const bench = benchWith({ globalOutstandingLimit: 3 })
  bench.send(2, 1, ...times(10, () => set('/')))
  bench.send(1, 1, set('/'), ping)
  t.is(bench.core.connections.get(1)!.awaits, 'throttle')
  t.true(survives(bench, () => void (bench.paused.has(1) || bench.send(1, -2, ping))))
  t.false(survives(bench))
})

test('SESSION-31: a pause between reading the input and checking the sessions ends none', (t) => {
  const bench = benchWith()
  const heardUntil = bench.now
  bench.now += 60_000
  bench.core.tick(heardUntil)
  t.true(bench.core.isIdle)
})

test('WIRE-87: no write is taken with more identities than a packet may have', (t) => {
  const bench = benchWith()
  const auth = (at: number): Request => ({
    op: 'auth',
    authType: 0,
    scheme: 'digest',
    auth: Buffer.from(`user${at}:`),
  })
  bench.send(1, 1, ...times(limits.identityCount - 1, auth), set('/'))
  bench.durable()
  t.deepEqual(bench.ended, [])
  bench.send(1, 1, auth(-1), set('/'))
  t.deepEqual([bench.ended, bench.core.isIdle], [[1], true])
  t.regex(bench.warnings[0]!, /limit "identities"/)
})
