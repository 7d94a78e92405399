/** TLS-26 on each port: which certificate of a key store a server shows. */
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { connect } from 'node:tls'
import test, { type ExecutionContext } from 'ava'
import { silent } from '../../../../src/base/platform/logger.js'
import { openHttpPort } from '../../../../src/server/io/admin/http-port.js'
import { PeerTls } from '../../../../src/server/io/peers/peer-tls.js'
import { TlsContext } from '../../../../src/server/io/tls/tls-context.js'
import { defaultTls } from '../../../../src/base/tls/tls-settings.js'
import { run } from '../../keys/keyed-server.js'
import { Authority } from '../../../support/certificates.js'
import { ann, authority, certificates, clientWith, secured } from '../../../support/secured-server.js'
import { listenFor } from '../../../support/sockets.js'

const timeout = 60_000
const host = '127.0.0.1'

const warnings: string[] = []
async function contextOf(location: string): Promise<TlsContext> {
  const settings = defaultTls('ssl.quorum.')
  const store = (file: string) => ({ ...settings.keyStore, location: file })
  const warn = (_: unknown, message: string): void => void warnings.push(message)
  const stores = { keyStore: store(location), trustStore: store(authority.trusted) }
  return TlsContext.load({ ...settings, ...stores, clientHostnameVerification: false }, { ...silent, warn })
}

/** Opens a port with a key store. */
const ports: Readonly<Record<string, (t: ExecutionContext, keyStore: string) => Promise<number>>> = {
  async clients(t, keyStore) {
    const { server, lines } = await run(t, [...secured, `ssl.keyStore.location=${keyStore}`])
    warnings.push(...lines.map(({ message }) => message))
    return server.securePort
  },
  async 'other servers'(t, keyStore) {
    const context = await contextOf(keyStore)
    const rules = {
      isEncrypted: true,
      acceptsPlain: false,
      reloads: false,
      hosts: () => [],
      suspect: async () => undefined,
    }
    const security = new PeerTls({ context, ...rules, timeout, logger: silent })
    return listenFor(
      t,
      createServer((socket) => void security.accept(socket)),
    )
  },
  async administrators(t, keyStore) {
    const tls = await contextOf(keyStore)
    const options = { port: 0, host, idleTimeout: timeout, tls, isUnified: false, refused: () => {} }
    const port = await openHttpPort(options, () => {})
    t.teardown(() => port.close())
    return port.port
  },
}

/** The subject of the certificate for a kind of keys. Only with its whole chain does the client accept it. */
async function shown(port: number, kind: 'RSA' | 'ECDSA'): Promise<string | undefined> {
  const socket = connect({
    ...clientWith(ann),
    port,
    host,
    maxVersion: 'TLSv1.2',
    ciphers: `ECDHE-${kind}-AES128-GCM-SHA256`,
  })
  await once(socket, 'secureConnect')
  const subject = socket.getPeerX509Certificate()?.subject
  socket.destroy()
  return subject
}

function joined(name: string, files: readonly string[]): string {
  const file = join(certificates, name)
  writeFileSync(file, files.map((each) => readFileSync(each, 'utf8')).join(''))
  return file
}

const issuing = new Authority(certificates, 'issuing', { issuer: authority })
const expired = authority.issue('expired', { years: [2020, 2021] })
const renewed = authority.issue('renewed')
const rsa = issuing.issue('rsa', { kind: 'rsa' })

for (const [users, open] of Object.entries(ports)) {
  test(`TLS-26: ${users} see the renewed certificate, and the log names the expired one`, async (t) => {
    for (const [name, files] of Object.entries({
      'old-first': [expired, renewed],
      'old-last': [renewed, expired],
    })) {
      const file = `${users.replace(' ', '-')}-${name}.pem`
      t.is(await shown(await open(t, joined(file, files)), 'ECDSA'), 'CN=renewed')
      const warning = warnings.find((each) => each.includes(file)) ?? ''
      t.regex(warning, /certificate \d expired on Jan  1 .* 2021.*; certificate \d is used instead/)
    }
  })

  test(`TLS-26: ${users} see a certificate for RSA or for elliptic curves, as they like`, async (t) => {
    const port = await open(
      t,
      joined(`${users.replace(' ', '-')}-kinds.pem`, [rsa, renewed, issuing.trusted]),
    )
    t.is(await shown(port, 'RSA'), 'CN=rsa')
    t.is(await shown(port, 'ECDSA'), 'CN=renewed')
  })
}
