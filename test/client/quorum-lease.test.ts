/** The lease of a client's locks: its requests, and when it ends. */
import { setImmediate } from 'node:timers/promises'
import test from 'ava'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { ScriptedServer } from './scripted-server.js'

/** Welcomed at 0, with a timeout of 6000. */
function connected() {
  const server = new ScriptedServer({ quorumLease: true })
  server.client.start()
  server.welcome(7n)
  /** Answers at once for some time. @returns the syncs and writes, with their times */
  async function serve(ms: number, { commits = true, err = 0 } = {}) {
    const seen: string[] = []
    for (const end = server.now() + ms; ; server.pass(100)) {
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
  const acquire = () => server.client.quorumLease!.hold(new AbortController().signal)
  const hold = async () => (await Promise.all([acquire(), serve(0)]))[0]
  return { server, serve, acquire, hold }
}

test('CLIENT-51, CLIENT-52: a session renews once for all its holders, and not after the last release', async (t) => {
  const { serve, hold } = connected()
  const [first, second] = [await hold(), await hold()]
  t.deepEqual(await serve(4000), ['sync 2000', 'multi 2000', 'sync 4000', 'multi 4000'])
  first.release()
  t.is((await serve(60_000, { err: ErrorCode.NoAuth })).length, 2 * 30)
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
  t.deepEqual(await serve(1900), ['multi 3900'])
  t.true(lease.isValid)
})

test('CLIENT-52: after a long pause, an acquisition waits until a request can have been reported', async (t) => {
  const { server, serve, acquire } = connected()
  server.resume()
  const acquired = acquire()
  t.deepEqual(await serve(2000), ['sync 22000', 'multi 22000'])
  t.true((await acquired).lease.isValid)
})

test('an acquisition fails if the server refuses the renewal', async (t) => {
  const { serve, acquire } = connected()
  const failed = t.throwsAsync(acquire(), { code: 'Unimplemented', message: /quorumLease: false/ })
  await serve(0, { err: ErrorCode.Unimplemented })
  await failed
})

test("an acquisition's signal ends its wait at a server that commits nothing", async (t) => {
  const { server, serve } = connected()
  const timeout = new AbortController()
  const failed = t.throwsAsync(server.client.quorumLease!.hold(timeout.signal), { message: 'too late' })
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
  t.truthy(await usual.holdLease(usual.session.signal))
  t.is(await trusting.holdLease(trusting.session.signal), undefined)
  t.true((await trusting.lock('/lock')).isHeld)
})

test('SESSION-43: a shorter timeout after a reconnection shortens the lease', async (t) => {
  const { server, hold } = connected()
  const { lease } = await hold()
  server.client.lost()
  server.pass(100)
  server.welcome(7n, 1500)
  server.pass(999)
  t.true(lease.isValid)
  server.pass(1)
  t.true(lease.signal.aborted)
})
