/** Limits that need a whole server: open files, a client that ends its input early, and the trace of a refused write. */
// runner: large
import { spawnSync } from 'node:child_process'
import test from 'ava'
import { service } from '../../../spec/service/standard-service.js'
import { ErrorCode, openAcl } from '../../../spec/vocabulary/index.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { validateTrace } from '../../../src/compare/traces/validate-trace.js'
import { encodeEvent } from '../../../src/server/trace/trace-codec.js'
import { temporaryFolder } from '../../support/folders.js'
import { serveFor } from '../../support/server.js'
import { skipUnless } from '../../support/skips.js'

const onLinux = skipUnless(process.platform === 'linux', 'needs /proc', test)
const source = (path: string) => JSON.stringify(new URL(`../../../src/${path}.js`, import.meta.url))

onLinux('WIRE-84: clients are refused with a warning before they use the last open files', (t) => {
  const program = `
    import { execFileSync } from 'node:child_process'
    import { openSync } from 'node:fs'
    import { silent } from ${source('base/platform/logger')}
    import { connectClient } from ${source('client/io/client-socket')}
    import { startServer } from ${source('server/io/server')}
    execFileSync('prlimit', ['--nofile=100', '--pid=' + process.pid])
    const logger = { ...silent, warn: (_, message) => console.log(message) }
    const { port } = await startServer({ port: 0, host: '127.0.0.1', dataDir: process.argv[1], logger })
    while (await connectClient({ port, timeOut: 40000 }).catch(() => false));
    for (let file = 0; file < 20; file++) openSync(process.execPath)
    process.exit(0)`
  const args = ['--input-type=module', '-e', program, temporaryFolder(t)]
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  t.is(status, 0, stderr)
  t.regex(stdout, /connection refused: .* 100 open files/)
})

test('WIRE-85: requests that wait for their turn are answered after their client has ended its input', async (t) => {
  const client = await connectClient({ port: (await serveFor(t)).port, timeOut: 40_000 })
  for (let at = 0; at < 1000; at++) void client.request({ op: 'getChildren', path: '/', watch: false })
  client.endSending()
  await client.closed
  t.is(client.heard('reply').length, 1000)
})

test('TREE-89: a trace may refuse a write only if its transaction is long', async (t) => {
  const lines: string[] = []
  const { port } = await serveFor(t, {
    tracer: (event) => void lines.push(encodeEvent({ seq: lines.length + 1, server: 'server', ...event })),
  })
  const client = await connectClient({ port, timeOut: 40_000 })
  const auth = Buffer.from(`${'u'.repeat(200_000)}:`)
  await client.request({ op: 'auth', authType: 0, scheme: 'digest', auth })
  const acl = [{ perms: 31, id: { scheme: 'auth', id: '' } }, ...openAcl]
  const ops = Array.from(
    { length: 100 },
    () => ({ op: 'create', path: '/n', data: null, acl, flags: 2 }) as const,
  )
  t.is((await client.request({ op: 'multi', ops })).err, ErrorCode.BadArguments)
  t.is((await validateTrace(service, lines)).rejection, undefined)
  const unexpanded = lines.map((line) =>
    line.replaceAll('"scheme":"auth","id":""', '"scheme":"ip","id":"127.0.0.1"'),
  )
  t.regex((await validateTrace(service, unexpanded)).rejection!.why, /returned BadArguments/)
})
