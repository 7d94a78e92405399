/** Every wait of a connection ends. The test controls disk, time, and how fast clients send and read. */
// runner: computes
import test from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { figuresOf } from '../../src/server/metrics/figures.js'
import type { Bench } from '../support/bench.js'
import { get } from '../support/requests.js'
import {
  benchWith,
  encode,
  limits,
  long,
  numbers,
  ping,
  receive,
  set,
  times,
  unit,
  watchAll,
} from '../support/small-bench.js'

const timeout = 10_000
const tick = limits.stallMs
const awaits = (bench: Bench, id: number) => bench.core.connections.get(id)!.awaits
const isTaken = (bench: Bench, id: number) => bench.core.connections.get(id)!.session.outstanding > 0
const metric = (bench: Bench, name: string) =>
  new Map(figuresOf(bench.core.context.metrics.families())).get(name)

/** Time passes, and each client pings once a tick. */
function passPinging(bench: Bench, ticks: number, eachTick = (): void => {}): void {
  for (let left = ticks; left > 0; left--) {
    for (const id of bench.core.connections.keys()) if (!bench.paused.has(id)) bench.send(id, -2, ping)
    eachTick()
    bench.pass(tick)
  }
}

/** Clients that each send one write. @returns a function that sends more of it, in chunks, unless the server pauses them */
function upload(bench: Bench, ids: readonly number[], size = long): (bytes: number) => void {
  const rests = new Map(ids.map((id) => [id, encode(set('/0', size))]))
  return (bytes) => {
    for (let left = bytes; left > 0; left -= limits.outputChunk)
      for (const [id, rest] of rests) {
        if (rest.length === 0 || bench.paused.has(id)) continue
        const chunk = rest.subarray(0, Math.min(left, limits.outputChunk))
        rests.set(id, rest.subarray(chunk.length))
        receive(bench, id, chunk)
      }
  }
}

/** Its first write is in progress, and the others wait. */
function throttledWriter(writes: number): Bench {
  const bench = benchWith({ clients: 1, globalOutstandingLimit: 0 })
  bench.send(1, 1, ...times(writes, () => set('/')))
  return bench
}

test('WIRE-86, SESSION-57: a paused connection is closed in time to renew its session, which then expires', (t) => {
  const bench = throttledWriter(4000)
  const session = bench.sessionOf(1)
  const { sessions } = bench.core.context.parts
  bench.pass(timeout + tick)
  t.deepEqual([[...bench.paused], bench.ended], [[1], []])
  bench.pass(tick)
  t.deepEqual([bench.ended, sessions.isOpen(session)], [[1], true])
  bench.pass(tick)
  t.false(sessions.isOpen(session))
  t.is(metric(bench, 'silenceMs_connection_evictions'), 1)
})

test('WIRE-86: a paused connection stays while its requests are taken, and through a pause of the server', (t) => {
  const bench = throttledWriter(4000)
  bench.pass(60_000, () => bench.durable())
  bench.wait(60_000)
  bench.durable()
  t.deepEqual([[...bench.paused], bench.ended], [[1], []])
})

test('WIRE-86: a paused reader keeps its session between bursts that take it longer than its timeout', (t) => {
  const bench = benchWith({ clients: 1 })
  bench.stalled.add(1)
  bench.send(1, 1, ...times(5000, () => get('/0')))
  for (let burst = 0; burst < 4; burst++) {
    bench.pass(20 * tick)
    bench.drain(1)
  }
  t.deepEqual([[...bench.paused], bench.ended, bench.core.isIdle], [[1], [], true])
  bench.pass(timeout + 23 * tick)
  t.false(bench.core.isIdle)
})

test('WIRE-86: bytes that the server reads late give a reader no further time for its output', (t) => {
  const bench = benchWith({ clients: 1 })
  bench.stalled.add(1)
  bench.send(1, 1, ...times(5000, () => get('/0')))
  bench.pass(20 * tick)
  bench.send(1, -2, ping)
  bench.pass(timeout + 2 * tick)
  t.deepEqual(bench.ended, [1])
})

test('SESSION-57: the waiting requests of a silent client do not keep its connection', (t) => {
  const bench = throttledWriter(200)
  bench.pass(timeout + tick + 1, () => bench.durable())
  t.deepEqual(bench.ended, [1])
})

for (const [cause, writes] of [
  ['commit', 1],
  ['throttle', 2],
] as const)
  test(`WIRE-92: a wait for the ${cause} is logged once, measured, and ends at its timeout`, (t) => {
    const bench = benchWith({ clients: 1, globalOutstandingLimit: writes === 1 ? 1000 : 0 })
    bench.send(1, 1, ...times(writes, () => set('/')))
    passPinging(bench, 20)
    t.deepEqual(bench.ended, [])
    bench.pass(1)
    t.deepEqual(bench.ended, [1])
    t.regex(bench.warnings.join(), /without progress \(limit "maxWaitMs": 40000\)/)
    t.is(bench.notes.filter((note) => note.includes(cause)).length, 1)
    t.true(Number(metric(bench, `max_${cause}_connection_wait_time`)) > 19 * tick)
  })

/** Each client has a full socket, and asks for a long znode of its own. The memory suffices for 32 of them, and the reserve for 8. */
function blockedReaders(clients: number): Bench {
  const bench = benchWith({ clients, znodes: clients + 1 })
  for (const id of numbers(clients)) {
    bench.stalled.add(id)
    bench.send(id, 1, get(`/${id}`))
  }
  return bench
}

test('WIRE-92: readers whose sockets seldom drain keep their connections, and so do those that wait for them', (t) => {
  const bench = blockedReaders(41)
  for (const round of numbers(8)) {
    passPinging(bench, 1)
    bench.pass(3 * tick)
    if (round === 4) for (const id of numbers(40)) bench.drain(id)
  }
  t.deepEqual([awaits(bench, 41), bench.ended], ['replies', []])
})

test('WIRE-81, WIRE-92: stalled readers are closed only as far as another client needs their memory', (t) => {
  const bench = blockedReaders(32)
  bench.connect(33)
  passPinging(bench, 22)
  bench.sent.clear()
  bench.send(33, 1, ping, get('/0'), ping)
  bench.work()
  t.deepEqual([bench.xids(33), bench.ended], [[-2], []])
  bench.pass(tick)
  t.deepEqual([bench.xids(33), bench.ended], [[-2, 2, -2], [1]])
  t.regex(bench.warnings[0]!, /^connection closed: .*limit "replies"/)
})

test('WIRE-92: a single long read doesn’t wait for stalled readers', (t) => {
  const bench = blockedReaders(32)
  bench.connect(33)
  bench.sent.clear()
  bench.send(33, 1, get('/0'))
  bench.work()
  t.deepEqual([bench.xids(33), bench.ended], [[1], []])
})

/** Client 1 reads steadily, but far less than the changes of client 2 produce. Its notifications fill the output. */
function laggingWatcher(): Bench {
  const bench = benchWith({ clients: 3 })
  const path = `/${'x'.repeat(8000)}`
  bench.send(2, 1, { op: 'create', path, data: null, acl: openAcl, flags: 0 })
  bench.durable()
  bench.work()
  bench.send(1, 1, watchAll)
  bench.stalled.add(1)
  while (awaits(bench, 2) === undefined) {
    bench.send(2, 2, set(path))
    bench.durable()
  }
  return bench
}

test('WIRE-92: a watcher that stays behind delays a long read for a tick', (t) => {
  const bench = laggingWatcher()
  bench.send(3, 1, get('/0'))
  passPinging(bench, 1, () => bench.drain(1))
  t.deepEqual([bench.xids(3), bench.ended], [[], []])
  passPinging(bench, 1, () => bench.drain(1))
  t.deepEqual([bench.xids(3)[0], bench.ended], [1, [1]])
})

test('WIRE-92: waiting notifications delay a long write for a tick at most', (t) => {
  const bench = laggingWatcher()
  bench.pass(tick)
  t.false(isTaken(bench, 2))
  // No time slice follows, so the notifications still wait.
  bench.wait(1)
  t.true(isTaken(bench, 2))
})

test('WIRE-92: incomplete frames hold only the memory of the bytes that have arrived', (t) => {
  const bench = benchWith({ clients: 41 })
  upload(bench, numbers(40))(1000)
  upload(bench, [41])(unit)
  t.deepEqual([isTaken(bench, 41), bench.paused.size], [true, 0])
})

for (const [speed, clients, bytes] of [
  ['fast', 100, unit],
  ['slow', 20, unit / 64],
] as const)
  test(`WIRE-92: ${speed} uploads that exceed the memory together all complete`, (t) => {
    const bench = benchWith({ clients })
    const send = upload(bench, numbers(clients))
    let maxPaused = 0
    bench.pass(30_000, () => {
      for (let round = speed === 'fast' ? 10 : 1; round > 0; round--) {
        send(bytes)
        maxPaused = Math.max(maxPaused, bench.paused.size)
        bench.durable()
      }
    })
    t.true(maxPaused > 0)
    t.deepEqual(bench.warnings, [])
    t.deepEqual(
      numbers(clients).flatMap((id) => bench.errors(id)),
      times(clients, () => 0),
    )
  })

for (const [kind, bytes] of [
  ['stalled', 0],
  ['slow', 1],
] as const)
  test(`WIRE-92: a ${kind} upload yields its memory only to a frame that needs it`, (t) => {
    const bench = benchWith({ clients: 17 })
    const [slow, fast] = [upload(bench, numbers(16)), upload(bench, [17])]
    slow(long - 200)
    bench.pass(2 * tick, () => slow(bytes))
    fast(unit)
    t.deepEqual([awaits(bench, 17), bench.ended], ['input', []])
    bench.pass(tick, () => slow(bytes))
    fast(unit)
    t.deepEqual([isTaken(bench, 17), bench.ended], [true, [1]])
    t.regex(bench.warnings[0]!, /limit "input"/)
  })

test('WIRE-92: slow uploads do not take the memory that is freed for a fast one', (t) => {
  const bench = benchWith({ clients: 101 })
  const [slow, fast] = [upload(bench, numbers(100)), upload(bench, [101])]
  bench.pass(4 * tick, () => slow(100))
  bench.pass(tick, () => {
    slow(100)
    fast(unit)
  })
  t.true(isTaken(bench, 101))
})

test('WIRE-92: a shorter frame does not pass one that waits for memory', (t) => {
  const bench = benchWith({ clients: 18 })
  const first = upload(bench, numbers(16))
  first(long - 500)
  upload(bench, [17])(unit)
  upload(bench, [18], 2000)(unit)
  t.deepEqual([...bench.paused], [17, 18])
  first(unit)
  t.deepEqual([awaits(bench, 17), awaits(bench, 18)], [undefined, undefined])
})

test('WIRE-92: short writes that fill the memory of requests do not starve a long one', (t) => {
  const bench = benchWith({ clients: 400 })
  for (const id of numbers(399)) bench.send(id, 1, set('/', 150))
  t.true(bench.core.context.throttle.bytes > limits.requests)
  bench.send(400, 1, set('/', long))
  t.true(isTaken(bench, 400))
})
