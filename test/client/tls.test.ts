/** The client by TLS: a relay ends it in front of a server. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createServer } from 'node:tls'
import test from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import { Relay } from '../support/relay.js'
import { withOpenSsl } from '../support/skips.js'

/** A key, and a certificate for it that nobody else has signed. */
function makeCertificate(): { readonly key: Buffer; readonly cert: Buffer } {
  const folder = new ScratchFolder('certificate')
  try {
    const [key, cert] = ['key', 'cert'].map((name) => join(folder.path, `${name}.pem`)) as [string, string]
    const kind = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', '2']
    const subject = ['-subj', '/CN=localhost', '-addext', 'subjectAltName=IP:127.0.0.1']
    const args = ['req', '-x509', ...kind, ...subject, '-keyout', key, '-out', cert]
    execFileSync('openssl', args, { stdio: 'pipe' })
    return { key: readFileSync(key), cert: readFileSync(cert) }
  } finally {
    folder.remove()
  }
}

withOpenSsl(test)(
  'CLIENT-75: a client with the server’s certificate connects by TLS; without it, it says what is wrong',
  async (t) => {
    const { key, cert } = makeCertificate()
    await using server = await startServer()
    await using relay = await Relay.to(server.port, { listener: createServer({ key, cert }) })
    await using client = await connect(relay.address, { tls: { ca: cert } })
    await client.create('/a', 'x'.repeat(100_000))
    t.is((await client.getData('/a')).data.length, 100_000)
    relay.cut()
    t.not(await client.exists('/a'), null)

    const fails = async (options: Parameters<typeof connect>[1], message: RegExp) =>
      t.throwsAsync(connect(relay.address, { ...options, signal: AbortSignal.timeout(500) }), {
        any: true,
        name: 'TimeoutError',
        message,
      })
    await fails({ tls: {} }, new RegExp(`; ${relay.address}: .*self-signed certificate`))
    await fails({}, new RegExp(`; ${relay.address}: `))
  },
)
