/** A client whose TLS doesn't suit the server says what the server wants, and which option brings it. */
// runner: large
import { readFileSync } from 'node:fs'
import { createServer } from 'node:net'
import test from 'ava'
import { connect, type ConnectOptions } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { ann, authority, clientWith, secured } from '../support/secured-server.js'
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
