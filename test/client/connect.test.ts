/** The client against zoospec's own server: requests, watches, lost connections, ended sessions. */
import { createServer } from 'node:net'
import { setTimeout } from 'node:timers/promises'
import test from 'ava'
import { startServer } from '../../src/server/io/embedded-server.js'
import { connect, ZooKeeperError } from '../../src/client/io/connect.js'
import { printedBy } from '../support/cli.js'
import { listen } from '../support/sockets.js'

/** A signal's own reason, which is no Error of this realm. */
const timeout = { any: true, name: 'TimeoutError' } as const

test('a client creates, reads, changes and deletes', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  t.is((await client.create('/a', 'one')).path, '/a')
  const { data, stat } = await client.getData('/a')
  t.is(data.toString(), 'one')
  t.is((await client.setData('/a', 'two', { version: stat.version })).version, 1)
  const refused = await t.throwsAsync(client.setData('/a', 'three', { version: 0 }), {
    instanceOf: ZooKeeperError,
  })
  t.is(refused.message, 'setData /a: BadVersion')
  t.is(refused.effect, 'none')
  t.is((await client.create('/a/n-', '', { sequential: true })).path, '/a/n-0000000000')
  t.deepEqual((await client.getChildren('/a')).children, ['n-0000000000'])
  await client.delete('/a/n-0000000000')
  t.is(await client.exists('/nothing'), null)
})

test('multi makes all changes, or none', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const [created, , checked] = await client.multi([
    { create: '/a' },
    { setData: '/a', data: 'x' },
    { check: '/a', version: 1 },
  ])
  t.like(created, { path: '/a' })
  t.is(checked, null)
  await t.throwsAsync(client.multi([{ create: '/b' }, { delete: '/a', version: 7 }]), {
    message: 'multi: delete /a: BadVersion',
  })
  t.is(await client.exists('/b'), null)
})

test('CLIENT-42: a watched value shows every newest state, over a restart of the server, too', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using other = await connect(server.address)
  const seen: (string | null)[] = []
  const values = client.watchData('/config')
  const next = async () => {
    const { value } = await values.next()
    seen.push(value ? value.data.toString() : null)
  }
  await next()
  await other.create('/config', 'blue')
  await next()
  await server.kill()
  await server.start()
  await other.exists('/config') // a write could still go to the lost connection
  await other.setData('/config', 'green')
  await next()
  await other.delete('/config')
  await next()
  t.deepEqual(seen, [null, 'blue', 'green', null])
  await values.return()
})

test('CLIENT-33: a write whose answer is lost fails, and says that it may have taken effect', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const write = client.create('/a')
  const read = client.exists('/')
  await server.kill()
  const failed = await t.throwsAsync(write, { instanceOf: ZooKeeperError })
  t.is(failed.code, 'ConnectionLoss')
  t.is(failed.effect, 'unknown')
  await server.start()
  t.not(await read, null)
})

test('CLIENT-17: the end of a session is reported before the next one is shown', async (t) => {
  const first = await startServer()
  await using client = await connect(first.address)
  const { session } = client
  const write = client.create('/mine', '', { ephemeral: true })
  await write
  await first.stop()
  const late = t.throwsAsync(client.create('/late'), { instanceOf: ZooKeeperError })
  // Another server on the same port knows no such session, and has written more.
  await using second = await startServer({ port: first.port })
  await using other = await connect(second.address)
  for (const path of ['/1', '/2', '/3']) await other.create(path)
  t.is(await client.exists('/mine'), null)
  t.true(session.signal.aborted)
  t.like(await late, { code: 'SessionExpired', effect: 'none' })
  t.not(client.session.id, session.id)
  t.false(client.session.signal.aborted)
})

test('CLIENT-10: a client tries each of its servers once before any of them again', async (t) => {
  const tried: number[] = []
  const servers = [0, 1, 2].map((at) =>
    createServer((socket) => {
      tried.push(at)
      socket.destroy()
    }),
  )
  const ports = await Promise.all(servers.map(listen))
  const address = ports.map((port) => `127.0.0.1:${port}`).join()
  const giveUp = new AbortController()
  const connecting = t.throwsAsync(connect(address, { signal: giveUp.signal }), { any: true })
  while (tried.length < 6) await setTimeout(10)
  giveUp.abort()
  await connecting
  for (const server of servers) server.close()
  for (const round of [tried.slice(0, 3), tried.slice(3, 6)]) t.deepEqual(round.toSorted(), [0, 1, 2])
})

test('CLIENT-18: connect fails if the server refuses an identity', async (t) => {
  await using server = await startServer()
  const auth = [{ scheme: 'unheard', credentials: 'a:b' }]
  await t.throwsAsync(connect(server.address, { auth }), { message: 'connect: AuthFailed' })
})

test('a client keeps a process alive only while someone waits for it', async (t) => {
  await using server = await startServer()
  const start = `
    import { connect } from '${new URL('../../src/client/io/connect.js', import.meta.url).href}'
    const client = await connect('${server.address}')`
  const run = (rest: string) => printedBy(start + rest)
  t.is(
    await run(`
    await client.create('/a')
    console.log('created')`),
    'created\n',
  )
  t.is(
    await run(`
    for await (const { stat } of client.watchData('/a')) {
      console.log(stat.version)
      if (stat.version === 2) break
      setTimeout(() => client.setData('/a', ''), 100).unref()
    }`),
    '0\n1\n2\n',
  )
})

test('bad input is refused at once, with a reason, and the client continues', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const wrong: readonly (readonly [() => Promise<unknown>, RegExp])[] = [
    [() => client.create('a'), /^create a: BadArguments; a path begins with \/$/],
    [() => client.getData('/a\0'), /BadArguments; the character U\+0000 at 2$/],
    [
      () => client.setData('/a', 7 as never),
      /^setData \/a: BadArguments; data is a string or a Uint8Array, not number$/,
    ],
    [
      () => client.create('/a', 'x'.repeat(2 ** 20)),
      /^create \/a: BadArguments; it has 1048\d+ bytes, and servers take 1048575 /,
    ],
    [
      () => client.create('/a', '', { ephemeral: true, ttl: 5 }),
      /BadArguments; a znode is ephemeral, a container, or/,
    ],
  ]
  for (const [call, message] of wrong) await t.throwsAsync(call(), { instanceOf: ZooKeeperError, message })
  t.is((await client.create('/a', 'x'.repeat(2 ** 20 - 200))).path, '/a')
})

test('a loop over changes ends with its signal, too, while there is no server', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await server.kill()
  const values = client.watchData('/a', { signal: AbortSignal.timeout(50) })
  await t.throwsAsync(values.next(), timeout)
  await server.start()
  await client.create('/a')
})

test('a signal ends what waits, and close ends always', async (t) => {
  await using server = await startServer()
  const client = await connect(server.address)
  await server.kill()
  await t.throwsAsync(client.getData('/a', { signal: AbortSignal.timeout(50) }), timeout)
  const waiting = t.throwsAsync(client.create('/a'), { instanceOf: ZooKeeperError })
  await client.close()
  await client.close()
  t.is((await waiting).effect, 'none')
  t.is(client.state, 'closed')
  await t.throwsAsync(connect(server.address, { signal: AbortSignal.timeout(100) }), timeout)
})

test('an error’s stack shows which part of the application asked', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const readConfiguration = async () => {
    await client.getData('/none')
  }
  const { stack } = (await t.throwsAsync(readConfiguration()))!
  t.regex(stack!, /readConfiguration/)
})
