/** Stock clients with certificates, and Apache's own server beside ours. */
import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { freePort } from '../../src/base/io/free-ports.js'
import { ann, authority, certificates, clientWith, ownKeyStore, secured } from '../support/secured-server.js'
import { configOf } from '../server/keys/keyed-server.js'
import { apacheClassPath, isApacheInstalled, startApache } from './apache.js'
import { assertAllowed, python, run, serverFor } from './stock.js'
import { skipMissing } from '../support/skips.js'
import { findProgram } from '../support/find-program.js'

/** The options of Java for a key store and the authority, in their PEM files. */
const javaOptions = (keyStore: string): readonly string[] =>
  Object.entries({
    'ssl.keyStore.location': keyStore,
    'ssl.keyStore.type': 'PEM',
    'ssl.trustStore.location': authority.trusted,
    'ssl.trustStore.type': 'PEM',
  }).map(([key, value]) => `-Dzookeeper.${key}=${value}`)

const secureServer = (t: ExecutionContext) => serverFor(t, { config: configOf(secured), port: 0 })

if (!isApacheInstalled) skipMissing('Java’s client by TLS', 'zookeeper')
else {
  test('TLS-30: Java’s client connects with a certificate, and its ACL is for that certificate', async (t) => {
    const server = await secureServer(t)
    const options = [
      ...javaOptions(ann),
      '-Dzookeeper.client.secure=true',
      '-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty',
    ]
    const main = ['-cp', apacheClassPath, 'org.apache.zookeeper.ZooKeeperMain']
    const { output } = await run(
      findProgram('java'),
      [...options, ...main, '-server', `localhost:${server.securePort}`],
      ['create /x secret auth::cdrwa', 'getAcl /x', 'get /x', 'whoami', 'quit'],
    )
    t.regex(output, /'x509,'CN=ann\n: cdrwa/)
    t.regex(output, /^secret$/m)
    t.regex(output, /^x509: CN=ann$/m)
    await assertAllowed(t, server)
  })

  test('this client connects to Apache’s server by TLS, and both name a certificate alike', async (t) => {
    const port = await freePort()
    const apache = await startApache(
      undefined,
      [`secureClientPort=${port}`, 'secureClientPortAddress=127.0.0.1'],
      [
        ...javaOptions(ownKeyStore),
        '-Dzookeeper.serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
      ],
    )
    t.teardown(() => apache.stop())
    await using client = await connect(`127.0.0.1:${port}`, { tls: clientWith(ann) })
    await client.create('/x', 'secret', { acl: [{ perms: 31, id: { scheme: 'x509', id: 'CN=ann' } }] })
    t.is((await client.getData('/x')).data.toString(), 'secret')
  })
}

if (python === undefined) skipMissing('kazoo by TLS', 'kazoo')
else {
  test('TLS-15: kazoo sees the replies that come with events of its own watches, and many at once', async (t) => {
    const server = await secureServer(t)
    const script = resolve('test/interop/kazoo_own_watches.py')
    const { output } = await run(python!, [script, `localhost:${server.securePort}`, authority.trusted, ann])
    t.regex(output, /^ok 20$/m, output)
    await assertAllowed(t, server)
  })

  test('kazoo connects with a certificate', async (t) => {
    const server = await secureServer(t)
    const script = `
from kazoo.client import KazooClient
client = KazooClient('localhost:${server.securePort}', use_ssl=True, ca='${authority.trusted}', certfile='${ann}', keyfile='${ann}')
client.start(timeout=10)
client.create('/x', b'y' * 100000)
print(len(client.get('/x')[0]))
client.stop()
`
    const { output } = await run(python!, ['-c', script])
    t.is(output.trim(), '100000')
    await assertAllowed(t, server)
  })
}

const keytool = findProgram('keytool')
if (!existsSync(keytool)) skipMissing('stores of keytool', 'JDK')
else
  for (const type of ['PKCS12', 'JKS'] as const)
    test(`stores in ${type} that Java’s keytool has made are read`, async (t) => {
      const file = (name: string) => join(certificates, `${name}.${type.toLowerCase()}`)
      const [exported, own, trusted] = [join(certificates, `${type}.p12`), file('own'), file('trusted')]
      const secret = ['-storepass', 'secret', '-noprompt']
      execFileSync('openssl', [
        'pkcs12',
        '-export',
        '-in',
        ownKeyStore,
        '-out',
        exported,
        '-passout',
        'pass:secret',
      ])
      const to = ['-destkeystore', own, '-deststoretype', type, '-deststorepass', 'secret']
      const quiet = { stdio: 'ignore' } as const
      execFileSync(
        keytool,
        ['-importkeystore', '-srckeystore', exported, '-srcstorepass', 'secret', ...to],
        quiet,
      )
      const from = ['-importcert', '-alias', 'ca', '-file', authority.trusted]
      execFileSync(keytool, [...from, '-keystore', trusted, '-storetype', type, ...secret], quiet)
      const lines = ['keyStore', 'trustStore'].flatMap((store) => [
        `ssl.${store}.location=${store === 'keyStore' ? own : trusted}`,
        `ssl.${store}.password=secret`,
      ])
      const server = await serverFor(t, { config: configOf([...secured, ...lines]), port: 0 })
      await using client = await connect(`127.0.0.1:${server.securePort}`, { tls: clientWith(ann) })
      t.not(await client.exists('/'), null)
    })
