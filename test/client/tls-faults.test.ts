/** A client whose TLS doesn't suit the server says what the server wants, and which option brings it. */
// runner: large
import { readFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { createServer as createTlsServer } from 'node:tls'
import test from 'ava'
import { TlsError } from '../../src/base/tls/tls-settings.js'
import { connect, type ConnectOptions } from '../../src/client/io/connect.js'
import { adminTls } from '../../src/server/io/admin-client/admin-tls.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { ann, authority, clientWith, secured, stranger } from '../support/secured-server.js'
import { listenFor } from '../support/sockets.js'

const config = Object.fromEntries(secured.map((line) => line.split('=') as [string, string]))

const faults: Readonly<Record<string, readonly ['plain' | 'secure', ConnectOptions, RegExp]>> = {
  'TLS on the port for plain text': [
    'plain',
    { tls: clientWith(ann) },
    /it doesn't answer by TLS; expected a port for TLS \(secureClientPort\), or no option tls/,
  ],
  'plain text on the port for TLS': ['secure', {}, /option tls/],
  'no certificate': ['secure', { tls: clientWith() }, /expected the options tls\.cert and tls\.key/],
  'a certificate that the server refuses': [
    'secure',
    { tls: clientWith(stranger) },
    /may refuse this client's certificate/,
  ],
  'a server of an unknown authority': ['secure', { tls: {} }, /expected the authority's .* tls\.ca/],
  'a server with another name': [
    'secure',
    { tls: { ...clientWith(ann), servername: 'other.example' } },
    /its certificate is for another name .* the option tls\.servername/,
  ],
}

for (const [what, [kind, options, message]] of Object.entries(faults))
  test(`${what} is named`, async (t) => {
    await using server = await startServer(kind === 'plain' ? {} : { config })
    const port = kind === 'plain' ? server.port : server.securePort
    const address = `127.0.0.1:${port}`
    // Long enough for a handshake on a busy machine.
    const connecting = connect(address, { ...options, signal: AbortSignal.timeout(3000) })
    const failed = (await t.throwsAsync(connecting, { any: true })) as unknown as Error
    t.true(failed.message.includes(`; ${address}: `), failed.message)
    t.regex(failed.message, message)
  })

test('a server that accepts the connection and stays silent is named before its time is over', async (t) => {
  const port = await listenFor(t, createServer())
  await t.throwsAsync(connect(`127.0.0.1:${port}`, { signal: AbortSignal.timeout(500) }), {
    any: true,
    message: new RegExp(`; 127.0.0.1:${port}: it accepts the connection, and doesn't answer$`),
  })
})

test('a certificate that suits connects', async (t) => {
  await using server = await startServer({ config })
  const pem = readFileSync(ann)
  const tls = { ca: readFileSync(authority.trusted), cert: pem, key: pem }
  await using client = await connect(`127.0.0.1:${server.securePort}`, { tls })
  t.not(await client.exists('/'), null)
})

test('the handshake names the host, unless that is an address or the options name another one', async (t) => {
  const [names, pem] = [[] as unknown[], readFileSync(ann)]
  let giveUp = new AbortController()
  const proxy = createTlsServer({ cert: pem, key: pem }, (socket) => {
    names.push(socket.on('error', () => {}).servername)
    giveUp.abort()
  })
  const port = await listenFor(t, proxy)
  for (const [host, own] of [['localhost'], ['127.0.0.1'], ['localhost', { servername: 'zk1' }]] as const) {
    const { signal } = (giveUp = new AbortController())
    await t.throwsAsync(connect(`${host}:${port}`, { tls: { rejectUnauthorized: false, ...own }, signal }), {
      any: true,
    })
  }
  t.deepEqual(names, ['localhost', false, 'zk1'])
})

test('the server, the client and the commands say that an RSA key of 1,024 bits is too short', async (t) => {
  const short = authority.issue('short', { kind: 1024 })
  const message = /RSA keys of 2048 bits or more/
  await t.throwsAsync(startServer({ config: { ...config, 'ssl.keyStore.location': short } }), { message })
  await t.throwsAsync(connect('127.0.0.1:1', { tls: clientWith(short) }), { instanceOf: TypeError, message })
  const files = { ca: undefined, cert: short, key: undefined, password: undefined }
  await t.throwsAsync(adminTls(files), { instanceOf: TlsError, message })
})
