/** The lease of a client's locks: its requests, and when it ends. */
import { setImmediate } from 'node:timers/promises'
import test from 'ava'
import { ErrorCode, type Request } from '../../spec/vocabulary/index.js'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { ScriptedServer } from './scripted-server.js'

/** Welcomed at 0, with a timeout of 6000. */
function connected(servers = 2) {
  const server = new ScriptedServer({ quorumLease: true, servers })
  server.client.start()
  server.welcome(7n)
  /** Answers at once for some time. @returns the syncs and writes, with their times */
  async function serve(ms: number, { commits = true, err = 0 } = {}) {
    const seen: string[] = []
    for (const end = server.now() + ms; ; server.pass(50)) {
      while (server.requests.length > 0) {
        const { xid, request } = server.requests.shift()!
        if (request.op === 'ping') server.answerPing()
        else seen.push(`${request.op} ${server.now()}`)
        if (request.op === 'sync') server.answer(xid, 1n, { op: 'sync', path: '/' })
        if (request.op === 'multi' && commits)
          server.answer(xid, 1n, {
            op: 'multi',
            results: [err === 0 ? { op: 'check' } : { op: 'error', err }],
          })
        await setImmediate()
      }
      if (server.now() >= end) return seen
    }
  }
  const acquire = () => server.client.quorumLease!.hold(new AbortController().signal, '/own')
  const hold = async () => (await Promise.all([acquire(), serve(0)]))[0]
  return { server, serve, acquire, hold }
}

test('CLIENT-51, CLIENT-52: a session renews once for all its holders, and not after the last release', async (t) => {
  const { serve, hold } = connected()
  const [first, second] = [await hold(), await hold()]
  t.deepEqual(await serve(4000), ['sync 3000', 'multi 3000'])
  first.release()
  t.is((await serve(60_000, { err: ErrorCode.NoAuth })).length, 2 * 40)
  t.true(second.lease.isValid)
  second.release()
  t.deepEqual(await serve(20_000), [])
})

test('CLIENT-52: pings and syncs renew nothing, and the newest request may not be reported yet', async (t) => {
  const { serve, hold } = connected()
  await serve(6500)
  const { lease } = await hold()
  await serve(3400, { commits: false })
  t.false(lease.signal.aborted)
  await serve(100, { commits: false })
  t.true(lease.signal.aborted, 'one timeout after the ping at 4000, and not that at 6000')
})

test('CLIENT-53: after a reconnection, one write renews the same lease', async (t) => {
  const { server, serve, hold } = connected()
  const { lease } = await hold()
  await serve(1900)
  server.client.lost()
  server.pass(2000)
  server.welcome(7n)
  t.deepEqual(await serve(2900), ['multi 3900'])
  t.true(lease.isValid)
})

test('CLIENT-52: after a long pause, an acquisition waits until a request can have been reported', async (t) => {
  const { server, serve, acquire } = connected()
  server.resume()
  const acquired = acquire()
  t.deepEqual(await serve(2000), ['sync 21500', 'multi 21500'])
  t.true((await acquired).lease.isValid)
})

test('an acquisition fails if the server refuses the renewal', async (t) => {
  const { serve, acquire } = connected()
  const failed = t.throwsAsync(acquire(), { code: 'BadArguments', message: /quorumLease: false/ })
  await serve(0, { err: ErrorCode.BadArguments })
  await failed
})

test("an acquisition's signal ends its wait at a server that commits nothing", async (t) => {
  const { server, serve } = connected()
  const timeout = new AbortController()
  const failed = t.throwsAsync(server.client.quorumLease!.hold(timeout.signal, '/own'), {
    message: 'too late',
  })
  t.deepEqual(await serve(1000, { commits: false }), ['multi 0'])
  timeout.abort(new Error('too late'))
  await failed
  server.client.lost()
  server.pass(2000)
  server.welcome(7n)
  t.deepEqual(await serve(1000), [], 'nobody waits for a renewal')
})

test('with quorumLease: false, a lock has no lease of its own', async (t) => {
  await using server = await startServer()
  await using usual = await connect(`127.0.0.1:${server.port}`)
  await using trusting = await connect(`127.0.0.1:${server.port}`, { quorumLease: false })
  t.truthy(await usual.holdLease(usual.session.signal, '/'))
  t.is(await trusting.holdLease(trusting.session.signal, '/'), undefined)
  t.true((await trusting.lock('/lock')).isHeld)
})

test('SESSION-43: a shorter timeout after a reconnection shortens the lease', async (t) => {
  const { server, hold } = connected()
  const { lease } = await hold()
  server.client.lost()
  server.pass(100)
  server.welcome(7n, 1500)
  server.pass(1499)
  t.true(lease.isValid)
  server.pass(1)
  t.true(lease.signal.aborted)
})

/** A client whose answers come in order, after a latency that the test can change. */
function slowlyConnected(errorOf: (request: Request) => number = () => 0, servers = 2) {
  const { server, acquire } = connected(servers)
  const link = { latency: 0, seen: [] as Request[] }
  const answer = ({ xid, request }: ScriptedServer['requests'][number]): void => {
    link.seen.push(request)
    if (request.op === 'ping' || errorOf(request) !== 0) server.fail(xid, errorOf(request))
    else
      server.answer(
        xid,
        1n,
        request.op === 'sync' ? { op: 'sync', path: '/' } : { op: 'multi', results: [{ op: 'check' }] },
      )
  }
  let answeredAt = 0
  const send = server.send.bind(server)
  server.send = (bytes) => {
    send(bytes)
    answeredAt = Math.max(answeredAt, server.now() + link.latency)
    for (const sent of server.requests.splice(0)) server.after(answeredAt - server.now(), () => answer(sent))
  }
  /** Sends a request and awaits its answer, as a recipe does. Then it waits for the lease, and no longer. */
  async function hold() {
    server.ask({ op: 'sync', path: '/' })
    server.pass(link.latency)
    const held = acquire()
    const end = server.now() + 13_000
    while (server.client.quorumLease!.timeLeft === Infinity && server.now() < end) server.pass(10)
    return held
  }
  return { server, link, hold }
}

test('CLIENT-54: a holder keeps its lease at a fifth of the timeout, whenever that latency begins', async (t) => {
  for (const before of [0, 500, 1000, 1200])
    for (let idle = 0; idle < 7000; idle += 430)
      for (const calm of [0, 1700, 3100]) {
        const { server, link, hold } = slowlyConnected()
        link.latency = before
        server.pass(idle)
        const { lease } = await hold()
        server.pass(calm)
        link.latency = 1200
        server.pass(20_000)
        t.true(lease.isValid, `${before} ms at first, acquired at ${idle}, slow ${calm} ms later`)
      }
})

test('CLIENT-55: with fast answers, an acquisition waits for no timer', async (t) => {
  for (let idle = 0; idle < 9000; idle += 130) {
    const { server, link, hold } = slowlyConnected()
    link.latency = 10
    server.pass(idle)
    await hold()
    t.true(server.now() <= idle + 30, `at ${idle}`)
  }
})

test("CLIENT-55: the program's own pause delays no acquisition, whether a timer or an answer ends it", async (t) => {
  for (const job of [300, 1250, 1500, 2200])
    for (let idle = 0; idle < 4000; idle += 149) {
      const { server, link, hold } = slowlyConnected()
      link.latency = 10
      server.pass(idle)
      for (let round = 0; round < 6; round++) {
        const began = server.now()
        const held = await hold()
        t.true(server.now() <= began + 50, `job ${round} of ${job} ms, from ${idle}`)
        if (idle % 2 === 0) server.ask({ op: 'sync', path: '/' })
        server.pause(job)
        t.true(held.lease.isValid)
        held.release()
      }
    }
})

test('CLIENT-54, CLIENT-23: a lease that is granted after a pause is kept, and a pause uses it up', async (t) => {
  for (const latency of [10, 300, 850, 1200])
    for (let pause = 500; pause < 6000; pause += 250)
      for (const idle of [0, 1400, 2600]) {
        const { server, link, hold } = slowlyConnected()
        const earlier = await hold()
        link.latency = latency
        server.pass(idle)
        server.pause(pause)
        earlier.release()
        const { lease } = await hold()
        link.latency = Math.max(latency, 300)
        server.pass(8000)
        t.true(lease.isValid, `${latency} ms, after a pause of ${pause} ms at ${idle}`)
        server.pause(6000)
        t.false(lease.isValid)
      }
})

test('CLIENT-55: after a job of more than half the timeout, the next lease outlasts the same job', async (t) => {
  const { server, hold } = slowlyConnected()
  for (let round = 0; round < 4; round++) {
    const held = await hold()
    server.pause(3300)
    t.true(held.lease.isValid)
    held.release()
  }
})

test("CLIENT-55: tryLock's deadline adds up connections, and skips outages and pauses", async (t) => {
  const { server, serve } = connected()
  let isExpired = false
  server.client.quorumLease!.startDeadline(6000, () => (isExpired = true))
  await serve(12_000)
  server.resume()
  server.client.lost()
  server.pass(60_000)
  server.passUntil('open')
  server.welcome(7n)
  await serve(11_000)
  t.false(isExpired)
  await serve(1750)
  t.true(isExpired)
})

test('CLIENT-55: above that latency an acquisition fails, and the renewals end', async (t) => {
  for (const latency of [1250, 1700, 3100]) {
    const { server, link, hold } = slowlyConnected()
    link.latency = latency
    await t.throwsAsync(hold(), { code: 'OperationTimeout', message: /within 1200 ms.*raise sessionTimeout/ })
    server.pass(6000)
    link.seen = []
    server.pass(6000)
    t.deepEqual(new Set(link.seen.map(({ op }) => op)), new Set(['ping']))
  }
})

test('SESSION-85, CLIENT-52: a request that was stalled counts only a quarter of the timeout after its answer', async (t) => {
  const { server, link, hold } = slowlyConnected(undefined, 1)
  await hold()
  link.latency = 2250
  server.pass(750)
  link.latency = 0
  // The pings since 750 reach the follower at 3000. If it crashes before its next report, the session ends at 6000.
  server.pass(4499 - server.now())
  t.is(server.now() + server.client.quorumLease!.timeLeft, 6000)
  server.pass(1)
  t.true(server.now() + server.client.quorumLease!.timeLeft > 6000)
})

test("CLIENT-51: without multi, a failing write of the holder's znode renews the lease", async (t) => {
  const errors: Partial<Record<string, number>> = {
    multi: ErrorCode.Unimplemented,
    setData: ErrorCode.BadVersion,
  }
  const { server, link, hold } = slowlyConnected(({ op }) => errors[op] ?? 0)
  const { lease } = await hold()
  server.pass(20_000)
  t.true(lease.isValid)
  t.deepEqual(
    link.seen.filter(({ op }) => op === 'multi'),
    [{ op: 'multi', ops: [{ op: 'check', path: '/own', version: -1 }] }],
  )
  errors['setData'] = ErrorCode.Unimplemented
  server.pass(3000)
  t.regex((lease.signal.reason as Error).message, /Unimplemented.*quorumLease: false/)
})

test('CLIENT-56: a holder leaves silent servers while another one can still renew its lease', async (t) => {
  const { server, hold } = connected()
  await hold()
  server.passUntil('close')
  t.is(server.now(), 2001)
  server.passUntil('close')
  t.true(server.now() < 4100, 'half of the rest')
})

test('CLIENT-57: a client that names its ensemble backs off, and stays at the server that refuses a foreign session', (t) => {
  const server = new ScriptedServer({
    identities: [{ scheme: 'ensemble', credentials: Buffer.from('right') }],
  })
  const attempts: string[] = []
  const open = server.open.bind(server)
  server.open = (isAgain?: boolean) => {
    attempts.push(`${isAgain ? 'same' : 'next'} ${server.now()}`)
    open()
  }
  server.client.start()
  for (const timeout of [6000, 6000, 0, 0]) {
    server.welcome(7n, timeout)
    if (timeout > 0) server.client.lost()
    server.passUntil('open')
  }
  t.deepEqual(attempts, ['next 0', 'next 25', 'next 75', 'same 175', 'next 375'])
})

test('CLIENT-51: a failed finish ends the renewals', async (t) => {
  await using server = await startServer()
  await using client = await connect(`127.0.0.1:${server.port}`)
  const lease = client['shared'].connection.quorumLease!
  await client.queue('/jobs').put('job')
  const item = await client.queue('/jobs').take()
  t.not(lease.timeLeft, Infinity)
  await t.throwsAsync(item.finish({ signal: AbortSignal.abort(new Error('given up')) }), {
    message: 'given up',
  })
  t.is(lease.timeLeft, Infinity)
})

test('CLIENT-51, CLIENT-53: the lease of the session begins with it, and ends if no write is committed', async (t) => {
  const { server, serve } = connected()
  const lease = server.client.keepLease()
  t.true(lease.isValid)
  await serve(20_000)
  t.true(lease.isValid)
  await serve(6000, { commits: false })
  t.false(lease.isValid)
})

test('CLIENT-51: a lease that is first used late is invalid until its renewal', async (t) => {
  const { server, serve } = connected()
  t.deepEqual(await serve(20_000), [])
  t.false(server.client.keepLease().isValid)
  await serve(100)
  t.true(server.client.keepLease().isValid)
})

test('session.lease is the lease of the locks, and ends with its session', async (t) => {
  await using server = await startServer()
  const client = await connect(server.address)
  const { session } = client
  t.true(session.lease.isValid)
  t.is(session.lease, (await client.lock('/lock'))['lease'])
  await client.close()
  t.deepEqual([session.lease.isValid, session.lease.signal.aborted], [false, true])
})
