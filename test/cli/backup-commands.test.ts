/** `zoospec backup` and `zoospec restore`, on a running server and on the folder of a stopped one. */
import { createServer } from 'node:http'
import { join } from 'node:path'
import test from 'ava'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { main as backup } from '../../src/cli/backup/backup-command.js'
import { main as restore } from '../../src/cli/backup/restore-command.js'
import { silent } from '../../src/base/platform/logger.js'
import { openAdmin } from '../../src/server/io/admin/open-admin.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { start } from '../support/data-directory.js'
import { temporaryFolder } from '../support/folders.js'
import { create } from '../support/requests.js'
import { listen } from '../support/sockets.js'

test.serial('a backup goes from a running server to a new folder, and back to the server', async (t) => {
  const [dataDir, folder] = [temporaryFolder(t), temporaryFolder(t)]
  const server = await start(dataDir, { adminPort: 0, adminRateIntervalMs: 0 })
  const admin = await openAdmin(server, server.config, silent, null)
  const address = `127.0.0.1:${admin!.port}`
  const client = await connectClient({ port: server.port })
  await client.request(create('/kept'))
  const file = join(folder, 'a.bak')
  const lines: string[] = []
  const output = { write: (text: string) => void lines.push(text) }
  t.is(await backup([address, '--out', file], output), 0)
  await t.throwsAsync(backup([address, '--out', file]), { message: /a\.bak exists already/ })
  await client.request(create('/later'))
  await t.throwsAsync(restore([file, dataDir]), { message: /another server uses/ })
  t.is(await restore([file, address], output), 0)
  const next = await connectClient({ port: server.port })
  t.is((await next.request({ op: 'exists', path: '/later', watch: false })).err, ErrorCode.NoNode)
  await next.close()
  await admin!.close()
  // Its port is this test's own, and closed.
  await t.throwsAsync(backup([address, '--out', join(folder, 'b.bak')]), { message: /does not answer/ })
  await server.stop()

  const copy = join(folder, 'new')
  t.is(await restore([file, copy, '--new'], output), 0)
  t.is(await backup([dataDir, '--out', join(folder, 'c.bak')], output), 0)
  t.is(lines.length, 4)
  t.regex(
    lines.join(''),
    /a\.bak: 5 znodes at zxid 0x\d+\nrestored 5 znodes .*\nrestored 5 znodes; the server starts/,
  )
  const restored = await start(copy)
  t.deepEqual(restored.core.state.tree.childNames(restored.core.state.tree.get('/')!).sort(), [
    'kept',
    'zookeeper',
  ])
  await restored.stop()
})

test.serial('a backup is sent only to a server that reports a version of zoospec', async (t) => {
  const [dataDir, file] = [temporaryFolder(t), join(temporaryFolder(t), 'a.bak')]
  const output = { write() {} }
  await (await start(dataDir)).stop()
  await backup([dataDir, '--no-log-dir', '--out', file], output)
  let answers: Readonly<Record<string, object>> = {}
  const posted: unknown[] = []
  const server = createServer((request, response) => {
    if (request.method !== 'GET') posted.push(request.url)
    const answer = answers[request.url!.replace('/commands/', '')] ?? { error: 'not serving' }
    request.resume().on('end', () => response.end(JSON.stringify(answer)))
  })
  t.teardown(() => void server.close())
  const address = `127.0.0.1:${await listen(server)}`
  for (const [known, message] of [
    [
      { server_stats: { version: '3.9.6-1a2b, built on' } },
      /is Apache ZooKeeper 3\.9\.6\.\n[^]*Stop all servers[^]*--log-dir/,
    ],
    [{ environment: { 'zookeeper.version': '3.8.7-1a2b, built on' } }, /is Apache ZooKeeper 3\.8\.7/],
    [{}, /^nothing is restored: .* reports no version .*not serving/],
  ] as const) {
    answers = { ...known, restore: {} }
    await t.throwsAsync(restore([file, address], output), { message })
  }
  t.deepEqual(posted, [])
  // The version of the first server that had the command restore.
  answers = { server_stats: { version: '3.8.0-zoospec, built on 2026-11-24 00:00 UTC' }, restore: {} }
  t.is(await restore([file, address], output), 0)
  t.deepEqual(posted, ['/commands/restore'])
})

test('a refusal gets a list of likely causes only if the server gives no reason', async (t) => {
  let answer = {}
  const server = createServer((_, response) => void response.writeHead(503).end(JSON.stringify(answer)))
  t.teardown(() => void server.close())
  const args = [`127.0.0.1:${await listen(server)}`, '--out', join(temporaryFolder(t), 'a.bak')]
  await t.throwsAsync(backup(args), { message: /it may have no quorum/ })
  answer = { error: 'it is shutting down' }
  await t.throwsAsync(backup(args), { message: /\(status 503\): it is shutting down$/ })
})
