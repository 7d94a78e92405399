/** SASL between stock clients and this server, and between this client and Apache's server, by passwords and by Kerberos. */
import { resolve } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { statusOf } from '../../src/base/io/four-letter-words.js'
import { freePort } from '../../src/base/io/free-ports.js'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import { execCommand, ServerProcess } from '../../src/base/io/server-process.js'
import { cliPath } from '../support/cli.js'
import { isKdcInstalled, startKdc } from '../support/kdc.js'
import { digestModule, jaasFile } from '../support/sasl-login.js'
import { allowsDigestMd5, isApacheInstalled, startApache } from './apache.js'
import { python, run, zkCli } from './stock.js'
import { ifInstalled, skipMissing } from '../support/skips.js'

const provider = 'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider'
const demanding = [provider, 'sessionRequireClientSASLAuth=true']

/** `zoospec serve` with a JAAS file. */
async function startOwn(
  t: ExecutionContext,
  jaas: string,
  lines: readonly string[],
  environment: readonly string[] = [],
): Promise<number> {
  const folder = new ScratchFolder('sasl-server')
  const port = await freePort()
  const server = new ServerProcess({
    command: execCommand('env', ...environment, process.execPath, cliPath, 'serve', '{config}'),
    folder: folder.path,
    settings: [...lines, 'admin.enableServer=false', `java.security.auth.login.config=${jaas}`],
    clientPort: port,
  })
  t.teardown(async () => {
    await server.stop()
    folder.remove()
  })
  server.start()
  while ((await statusOf(port))?.mode === undefined) {
    if (!server.isRunning) throw new Error(server.output)
    await new Promise((wake) => setTimeout(wake, 50))
  }
  return port
}

/** This project's client in a process of its own, for its environment. */
const own = (port: number, sasl: object) => [
  process.execPath,
  '--input-type=module',
  '-e',
  `const { connect } = await import(${JSON.stringify(resolve('dist/src/client/io/connect.js'))})
   const signal = AbortSignal.timeout(10_000)
   const client = await connect('localhost:${port}', { signal, sasl: ${JSON.stringify(sasl)} })
   await client.create('/own', '', { acl: [{ perms: 31, id: { scheme: 'auth', id: '' } }] })
   await client.getData('/own')
   console.log('welcome')
   await client.close()`,
]

/** The ACL of a znode that zkCli has created for its own user. */
async function byJava(port: number, jaas: string, ...options: string[]): Promise<string> {
  const flags = [`-Djava.security.auth.login.config=${jaas}`, ...options].join(' ')
  const lines = ['create /java x auth::cdrwa', 'getAcl /java', 'quit']
  const { output } = await run(
    'env',
    [`CLIENT_JVMFLAGS=${flags}`, zkCli!, '-server', `localhost:${port}`],
    lines,
  )
  return /^'sasl,'(.*)$/m.exec(output)?.[1] ?? output
}

const users = { Server: `${digestModule} user_ann="annsecret"` }
const ann = { username: 'ann', password: 'annsecret' }

const withKdc = ifInstalled(isKdcInstalled, 'krb5-kdc, krb5-user', test)

if (zkCli === undefined || python === undefined) skipMissing('SASL', 'zookeeper, kazoo')
else {
  test('AUTHENTICATION-30: zkCli and kazoo authenticate by DIGEST-MD5', async (t) => {
    const file = jaasFile(t, { ...users, Client: `${digestModule} username="ann" password="annsecret"` })
    // kazoo doesn't know the error of a server that demands SASL.
    const port = await startOwn(t, file, [provider])
    const script = resolve('test/interop/kazoo_sasl.py')
    const byKazoo = (password: string) =>
      run(python!, [script, `localhost:${port}`, 'DIGEST-MD5', 'ann', password])
    // kazoo reports the refusal or the lost connection, whichever it notices first.
    const refused = await byKazoo('wrong')
    t.not(refused.code, 0)
    t.notRegex(refused.output, /^acl/m)
    const { output } = await byKazoo('annsecret')
    t.regex(output, /^acl sasl ann$/m, output)
    t.is(await byJava(port, file), 'ann')
  })

  test('AUTHENTICATION-40: zkCli reports a wrong password', async (t) => {
    const file = jaasFile(t, { ...users, Client: `${digestModule} username="ann" password="wrong"` })
    t.regex(await byJava(await startOwn(t, file, [provider]), file), /state:AuthFailed/)
  })

  withKdc('AUTHENTICATION-31: zkCli, kazoo and this client authenticate by Kerberos', async (t) => {
    const kdc = await startKdc(t)
    const file = jaasFile(t, { Server: kdc.login('zookeeper/localhost'), Client: kdc.login('ann') })
    const config = `KRB5_CONFIG=${kdc.config}`
    const port = await startOwn(t, file, demanding, [config])
    const bob = [config, `KRB5CCNAME=${kdc.ticket('bob')}`]
    const script = resolve('test/interop/kazoo_sasl.py')
    const { output } = await run('env', [...bob, python!, script, `localhost:${port}`, 'GSSAPI'])
    t.regex(output, /^acl sasl bob@ZOOSPEC.TEST$/m)
    const server = { serverPrincipal: 'zookeeper/HOST' }
    t.regex((await run('env', [...bob, ...own(port, server)])).output, /^welcome$/m)
    t.is(await byJava(port, file, `-Djava.security.krb5.conf=${kdc.config}`), 'ann@ZOOSPEC.TEST')
  })

  withKdc(
    'AUTHENTICATION-32: only users of the default realm lose it, whatever the server’s own realm is',
    async (t) => {
      const kdc = await startKdc(t)
      const file = jaasFile(t, { Server: kdc.login('zookeeper/localhost') })
      const client = [`KRB5_CONFIG=${kdc.config}`, `KRB5CCNAME=${kdc.ticket('bob')}`, python!]
      const script = resolve('test/interop/kazoo_sasl.py')
      const lines = [...demanding, 'kerberos.removeRealmFromPrincipal=true']
      for (const [realm, name] of [
        ['CORP.TEST', 'bob@ZOOSPEC.TEST'],
        ['ZOOSPEC.TEST', 'bob'],
      ] as const) {
        const port = await startOwn(t, file, lines, [`KRB5_CONFIG=${kdc.configFor(realm)}`])
        const { output } = await run('env', [...client, script, `localhost:${port}`, 'GSSAPI'])
        t.is(/^acl sasl (.*)$/m.exec(output)?.[1], name, output)
      }
    },
  )
}

if (!isApacheInstalled) skipMissing('SASL', 'zookeeper')
else {
  test('CLIENT-19: this client authenticates with Apache’s server by DIGEST-MD5', async (t) => {
    const apache = await startApache(undefined, demanding, [
      `-Djava.security.auth.login.config=${jaasFile(t, users)}`,
      allowsDigestMd5,
    ])
    t.teardown(() => apache.stop())
    const [node, ...args] = own(apache.port, ann)
    t.regex((await run(node!, args)).output, /^welcome$/m)
    const [, ...wrong] = own(apache.port, { ...ann, password: 'wrong' })
    t.regex((await run(node!, wrong)).output, /connect: AuthFailed; the server refuses the SASL credentials/)
  })

  withKdc('CLIENT-19: this client authenticates with Apache’s server by Kerberos', async (t) => {
    const kdc = await startKdc(t)
    const apache = await startApache(undefined, demanding, [
      `-Djava.security.auth.login.config=${jaasFile(t, { Server: kdc.login('zookeeper/localhost') })}`,
      `-Djava.security.krb5.conf=${kdc.config}`,
    ])
    t.teardown(() => apache.stop())
    const environment = [`KRB5_CONFIG=${kdc.config}`, `KRB5CCNAME=${kdc.ticket('ann')}`]
    const client = own(apache.port, { serverPrincipal: 'zookeeper/HOST' })
    t.regex((await run('env', [...environment, ...client])).output, /^welcome$/m)
  })
}
