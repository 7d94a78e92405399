/** Clients by TLS: which of them are served, and who they are. */
// runner: large
import { createConnection } from 'node:net'
import test from 'ava'
import { getShortestPaths } from 'xstate/graph'
import { tlsMachine, type Certificate } from '../../../../spec/tls/tls-machine.js'
import { service } from '../../../../spec/service/standard-service.js'
import { validateTrace } from '../../../../src/compare/traces/validate-trace.js'
import { connect } from '../../../../src/client/io/connect.js'
import { startServer } from '../../../../src/server/io/embedded-server.js'
import { ask as askWord } from '../../../../src/base/io/four-letter-words.js'
import { lineTracer } from '../../../../src/server/trace/trace-codec.js'
import { startServer as startRunning } from '../../../../src/server/io/server.js'
import { temporaryFolder } from '../../../support/folders.js'
import { configOf, run, say } from '../../keys/keyed-server.js'
import { ann, clientWith, isServed, secured, stranger } from '../../../support/secured-server.js'
import { eventually } from '../../../support/until.js'

const keys = Object.fromEntries(secured.map((line) => line.split('=') as [string, string]))
const keyStores: Readonly<Record<Certificate, string | undefined>> = {
  none: undefined,
  accepted: ann,
  unaccepted: stranger,
}

/** Whether the spec serves a client with this certificate on the port for TLS. */
function isServedBySpec(clientAuth: 'need' | 'want' | 'none', certificate: Certificate): boolean {
  const events = [
    { type: 'FIRST_BYTE', isTls: true },
    { type: 'HANDSHAKE', certificate },
  ] as const
  const input = { port: 'secure', clientAuth } as const
  return getShortestPaths(tlsMachine, { events, input }).some(({ state }) => state.value === 'served')
}

for (const clientAuth of ['need', 'want', 'none'] as const)
  test(`TLS-20, TLS-21, TLS-22, TLS-51: the same clients are served with clientAuth=${clientAuth} as in the spec`, async (t) => {
    const { server } = await run(t, [...secured, `ssl.clientAuth=${clientAuth}`])
    for (const certificate of ['none', 'accepted', 'unaccepted'] as const)
      t.is(
        await isServed(server.securePort, keyStores[certificate]),
        isServedBySpec(clientAuth, certificate),
        certificate,
      )
  })

test('TLS-10, TLS-11, TLS-13, TLS-50: each port closes what the other one is for', async (t) => {
  const { server } = await run(t, [...secured, 'ssl.handshakeDetectionTimeoutMillis=200'])
  t.is(await say(server.securePort, 'srvr'), '')
  t.is(await say(server.securePort, Buffer.alloc(49)), '')
  t.false(await isServed(server.port, ann))
})

test('TLS-12: on a port for both, a greeting that arrives byte by byte is understood', async (t) => {
  const { server } = await run(t, [...secured, 'client.portUnification=true'])
  const socket = createConnection({ port: server.port, host: '127.0.0.1', noDelay: true })
  let heard = ''
  socket.on('data', (bytes) => (heard += bytes.toString()))
  for (const letter of 'srvr')
    await new Promise((resolve) => socket.write(letter, () => setImmediate(resolve)))
  await new Promise((resolve) => socket.on('close', resolve))
  t.regex(heard, /^Zookeeper version/)
  t.true(await isServed(server.port, ann))
})

test('TLS-30, TLS-32, TLS-33: a certificate is an identity of its connection, and its trace is valid', async (t) => {
  const trace: string[] = []
  const server = await startRunning({
    config: configOf([...secured, 'ssl.clientAuth=want']),
    dataDir: temporaryFolder(t),
    tracer: lineTracer('standalone', (line) => trace.push(line)),
  })
  const address = `127.0.0.1:${server.securePort}`
  const auth = [{ scheme: 'x509', credentials: '' }]
  const owner = await connect(address, { tls: clientWith(ann), auth })
  await owner.create('/own', 'secret', { acl: [{ perms: 31, id: { scheme: 'auth', id: '' } }] })
  await owner.create('/named', 'secret', { acl: [{ perms: 1, id: { scheme: 'x509', id: 'CN=ann' } }] })
  t.is((await owner.getData('/own')).data.toString(), 'secret')
  const acl = [{ perms: 31, id: { scheme: 'x509', id: 'ann' } }]
  await t.throwsAsync(owner.create('/wrong', '', { acl }), { any: true, code: 'InvalidACL' } as never)
  const other = await connect(address, { tls: clientWith() })
  for (const path of ['/own', '/named'])
    await t.throwsAsync(other.getData(path), { any: true, message: /NoAuth/ } as never)
  await t.throwsAsync(connect(address, { tls: clientWith(), auth }), {
    any: true,
    message: /AuthFailed/,
  } as never)
  await owner.close()
  await other.close()
  await server.stop()
  t.is((await validateTrace(service, trace)).rejection, undefined)
})

test('TLS-40: connections of both ports count together', async (t) => {
  const { server } = await run(t, [...secured, 'maxClientCnxns=2'])
  await using first = await connect(`127.0.0.1:${server.securePort}`, { tls: clientWith(ann) })
  t.deepEqual((await first.getChildren('/')).children, ['zookeeper'])
  t.is(await say(server.port, 'srvr'), '')
  t.false(await isServed(server.securePort, ann))
})

test('TLS-41: a connection beyond the limit of handshakes is closed at once', async (t) => {
  const { server } = await run(t, [...secured, 'netty.server.outstandingHandshake.limit=1'])
  const silent = createConnection({ port: server.securePort, host: '127.0.0.1' })
  await new Promise((resolve) => silent.once('connect', resolve))
  t.false(await isServed(server.securePort, ann))
  silent.destroy()
  t.true(await eventually(() => isServed(server.securePort, ann)))
})

test('a server in a program can have a port for TLS only, and keeps it', async (t) => {
  await using server = await startServer({ config: keys })
  t.is(server.port, -1)
  await using client = await connect(server.address, { tls: clientWith(ann) })
  await client.create('/a', 'x'.repeat(300_000))
  await server.kill()
  await server.start()
  t.is((await client.getData('/a')).data.length, 300_000)
})

test('mntr counts the connections without a certificate', async (t) => {
  const { server } = await run(t, [...secured, 'clientPort=0', '4lw.commands.whitelist=mntr'])
  const counted = async () =>
    Number(/non_mtls_local_conn_count\t(\d+)/.exec(await askWord(server.port, 'mntr'))![1])
  const before = await counted()
  const known = await connect(`127.0.0.1:${server.securePort}`, {
    tls: { ...clientWith(ann), checkServerIdentity: () => undefined },
  })
  t.is(await counted(), before)
  const unknown = await connect(`127.0.0.1:${server.port}`)
  t.is(await counted(), before + 1)
  await Promise.all([known.close(), unknown.close()])
})
