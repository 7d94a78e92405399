/** Keys for clients by TLS. */
import { execFileSync } from 'node:child_process'
import { copyFileSync, writeFileSync } from 'node:fs'
import { createConnection } from 'node:net'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { freePort } from '../../../src/base/io/free-ports.js'
import { connect } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/server.js'
import { temporaryFolder } from '../../support/folders.js'
import {
  ann,
  ask,
  authority,
  certificates,
  clientWith,
  isServed,
  ownKeyStore,
  secured,
  stranger,
} from '../../support/secured-server.js'
import { eventually } from '../../support/until.js'
import { configOf, type Effects, run, say } from './keyed-server.js'

/** The port for TLS of a server with these lines too. */
const portOf = async (t: ExecutionContext, ...lines: string[]): Promise<number> =>
  (await run(t, [...secured, ...lines])).server.securePort

/** A key store that is encrypted with `secret`. */
const encrypted = authority.issue('encrypted', { password: 'secret' })
const password = join(certificates, 'password')
writeFileSync(password, 'secret\n')

/** The trust store in PKCS12, encrypted with `secret`. */
function trustedPkcs12(): string {
  const file = join(certificates, 'trusted.p12')
  const args = ['pkcs12', '-export', '-nokeys', '-in', authority.trusted, '-out', file]
  execFileSync('openssl', [...args, '-passout', 'pass:secret'])
  return `ssl.trustStore.location=${file}`
}

const wrongPassword = { name: 'TlsError', message: /password/ }

export const tlsKeys: Effects = {
  async secureClientPort(t) {
    const config = configOf(secured)
    const server = await startServer({ config, dataDir: temporaryFolder(t) })
    t.teardown(() => server.kill())
    t.true(await isServed(server.securePort, ann))
    t.is(server.port, -1)
  },
  async secureClientPortAddress(t) {
    const port = await portOf(t, 'secureClientPortAddress=127.0.0.2', `secureClientPort=${await freePort()}`)
    t.true(await isServed(port, ann, '127.0.0.2'))
    t.false(await isServed(port, ann, '127.0.0.1'))
  },
  async 'client.portUnification'(t) {
    const both = await run(t, [...secured, 'client.portUnification=true'])
    t.true(await isServed(both.server.port, ann))
    t.regex(await say(both.server.port, 'srvr'), /^Zookeeper version/)
    t.false(await isServed((await run(t, secured)).server.port, ann))
  },
  async 'ssl.keyStore.location'(t) {
    t.is((await ask(await portOf(t), ann)).subject, 'server')
    t.is((await ask(await portOf(t, `ssl.keyStore.location=${ann}`), ann)).subject, 'ann')
  },
  async 'ssl.keyStore.password'(t) {
    const keyStore = `ssl.keyStore.location=${encrypted}`
    t.true(await isServed(await portOf(t, keyStore, 'ssl.keyStore.password=secret'), ann))
    await t.throwsAsync(portOf(t, keyStore), wrongPassword)
    await t.throwsAsync(portOf(t, keyStore, 'ssl.keyStore.password=other'), wrongPassword)
  },
  async 'ssl.keyStore.passwordPath'(t) {
    const lines = [`ssl.keyStore.location=${encrypted}`, 'ssl.keyStore.password=other']
    t.true(await isServed(await portOf(t, ...lines, `ssl.keyStore.passwordPath=${password}`), ann))
  },
  async 'ssl.keyStore.type'(t) {
    t.true(await isServed(await portOf(t, 'ssl.keyStore.type=PEM'), ann))
    await t.throwsAsync(portOf(t, 'ssl.keyStore.type=PKCS12'), { name: 'TlsError', message: /is PEM, but/ })
  },
  async 'ssl.trustStore.location'(t) {
    t.false(await isServed(await portOf(t), stranger))
    const others = join(certificates, 'others.pem')
    t.true(await isServed(await portOf(t, `ssl.trustStore.location=${others}`), stranger))
  },
  async 'ssl.trustStore.password'(t) {
    t.true(await isServed(await portOf(t, trustedPkcs12(), 'ssl.trustStore.password=secret'), ann))
    await t.throwsAsync(portOf(t, trustedPkcs12()), wrongPassword)
  },
  async 'ssl.trustStore.passwordPath'(t) {
    t.true(await isServed(await portOf(t, trustedPkcs12(), `ssl.trustStore.passwordPath=${password}`), ann))
  },
  async 'ssl.trustStore.type'(t) {
    await t.throwsAsync(portOf(t, 'ssl.trustStore.type=JKS'), { name: 'TlsError', message: /is PEM, but/ })
  },
  async 'ssl.clientAuth'(t) {
    t.false(await isServed(await portOf(t)))
    const want = await portOf(t, 'ssl.clientAuth=want')
    t.deepEqual([await isServed(want), await isServed(want, stranger)], [true, false])
    t.true(await isServed(await portOf(t, 'ssl.clientAuth=none'), stranger))
  },
  async 'ssl.protocol'(t) {
    t.is((await ask(await portOf(t), ann)).protocol, 'TLSv1.3')
    t.is((await ask(await portOf(t, 'ssl.protocol=TLSv1.2'), ann)).protocol, 'TLSv1.2')
  },
  async 'ssl.enabledProtocols'(t) {
    t.is((await ask(await portOf(t, 'ssl.enabledProtocols=TLSv1.2'), ann)).protocol, 'TLSv1.2')
  },
  async 'ssl.ciphersuites'(t) {
    const suite = 'TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384'
    const { cipher } = await ask(await portOf(t, `ssl.ciphersuites=${suite}`), ann)
    t.is(cipher, 'ECDHE-ECDSA-AES256-SHA384')
  },
  async 'ssl.hostnameVerification'(t) {
    const lines = ['ssl.clientHostnameVerification=true', 'ssl.hostnameVerification=false']
    t.true(await isServed(await portOf(t, ...lines), ann))
  },
  async 'ssl.clientHostnameVerification'(t) {
    t.true(await isServed(await portOf(t), ann))
    const port = await portOf(t, 'ssl.clientHostnameVerification=true')
    t.deepEqual([await isServed(port, ann), await isServed(port, ownKeyStore)], [false, true])
  },
  async 'ssl.allowReverseDnsLookup'(t) {
    const local = authority.issue('local', { names: ['DNS:localhost'] })
    const verified = 'ssl.clientHostnameVerification=true'
    t.false(await isServed(await portOf(t, verified), local))
    t.true(await isServed(await portOf(t, verified, 'ssl.allowReverseDnsLookup=true'), local))
  },
  async 'ssl.crl'(t) {
    const revoked = authority.issue('lost')
    const trustStore = `ssl.trustStore.location=${authority.revokeLast()}`
    t.true(await isServed(await portOf(t, trustStore), revoked))
    const port = await portOf(t, trustStore, 'ssl.crl=true')
    t.deepEqual([await isServed(port, revoked), await isServed(port, ann)], [false, true])
    await t.throwsAsync(portOf(t, 'ssl.crl=true'), { name: 'TlsError', message: /no revocation list/ })
  },
  async 'ssl.handshakeDetectionTimeoutMillis'(t) {
    const port = await portOf(t, 'ssl.handshakeDetectionTimeoutMillis=50')
    const from = performance.now()
    t.is(await say(port, Buffer.from([0x16])), '')
    t.true(performance.now() - from < 3000)
  },
  async 'client.certReload'(t) {
    const keyStore = join(certificates, 'changing.pem')
    copyFileSync(ownKeyStore, keyStore)
    const port = await portOf(t, `ssl.keyStore.location=${keyStore}`, 'client.certReload=true')
    t.is((await ask(port, ann)).subject, 'server')
    copyFileSync(ann, keyStore)
    let subject = ''
    const poll = async (): Promise<void> => void ({ subject } = await ask(port, ann))
    t.true(await eventually(() => (void poll(), subject === 'ann')))
  },
  async 'netty.server.outstandingHandshake.limit'(t) {
    const port = await portOf(t, 'netty.server.outstandingHandshake.limit=1')
    t.true(await isServed(port, ann))
    const socket = createConnection({ port, host: '127.0.0.1' })
    t.teardown(() => socket.destroy())
    await new Promise((resolve) => socket.write('', resolve))
    t.false(await isServed(port, ann))
  },
  async 'X509AuthenticationProvider.superUser'(t) {
    const locked = { acl: [{ perms: 31, id: { scheme: 'digest', id: 'nobody:x' } }] }
    const read = async (...lines: string[]): Promise<unknown> => {
      const address = `127.0.0.1:${await portOf(t, ...lines)}`
      await using client = await connect(address, { tls: clientWith(ann) })
      await client.create('/locked', 'secret', locked)
      return client.getData('/locked').then(
        ({ data }) => data.toString(),
        ({ code }: { code: string }) => code,
      )
    }
    t.is(await read(), 'NoAuth')
    t.is(await read('X509AuthenticationProvider.superUser=CN=ann'), 'secret')
  },
}
