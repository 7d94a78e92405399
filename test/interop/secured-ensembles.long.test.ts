/** Ensembles of zoospec's and Apache's servers that encrypt and authenticate their connections. */
// runner: alone
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { connectWhenReady } from '../../src/conform/suite/suite-sessions.js'
import { type Client, connect, ZooKeeperError } from '../../src/client/io/connect.js'
import { temporaryFolder } from '../support/folders.js'
import { isKdcInstalled, startKdc } from '../support/kdc.js'
import { createWithData } from '../support/requests.js'
import { jaasFile } from '../support/sasl-login.js'
import { Secrets } from '../support/secrets.js'
import { allowsDigestMd5, catchUp, isApacheInstalled } from './apache.js'
import { MixedEnsemble, type Settings } from './mixed-ensemble.js'
import { ifInstalled, rotate, skipMissing } from '../support/skips.js'

const tested = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)

/** Certificates and passwords, for one test. */
function secretsFor(t: ExecutionContext): Secrets {
  const folder = temporaryFolder(t)
  return new Secrets(folder)
}

/** Writes through one server, and reads the same from each. */
async function write(ensemble: MixedEnsemble, path: string, ...sids: readonly number[]): Promise<void> {
  const clients = await Promise.all(
    sids.map((sid) => connectWhenReady({ host: '127.0.0.1', port: ensemble.clientPort(sid) })),
  )
  const created = await clients[0]!.request(createWithData(path))
  assert.equal(created.err, 0)
  for (const client of clients) {
    await catchUp(client)
    const { result } = await client.request({ op: 'getData', path, watch: false })
    assert.equal(result?.op === 'getData' && result.data?.toString(), path)
    await client.close()
  }
}

/** Two of zoospec's servers, 1 and 2, and one of Apache's. Each of them leads once. */
async function letEachLead(ensemble: MixedEnsemble): Promise<void> {
  ensemble.start(1)
  ensemble.start(2)
  assert.equal(await ensemble.untilServing(1, 2), 2)
  ensemble.start(3)
  await ensemble.untilServing(1, 2, 3)
  await write(ensemble, '/by-2', 1, 2, 3)
  await ensemble.kill(2)
  assert.equal(await ensemble.untilServing(1, 3), 3)
  await write(ensemble, '/by-3', 1, 3)
  await ensemble.kill(3)
  ensemble.start(2)
  // Server 2 lacks the last write.
  assert.equal(await ensemble.untilServing(1, 2), 1)
  ensemble.start(3)
  await ensemble.untilServing(1, 2, 3)
  await write(ensemble, '/by-1', 3, 2, 1)
}

const sasl = (...keys: readonly string[]) => keys.map((key) => `quorum.auth.${key}=true`)
const jaas = 'java.security.auth.login.config'

const encrypted = (secrets: Secrets) => ['sslQuorum=true', ...secrets.tls()]
const authenticated = () => sasl('enableSasl', 'learnerRequireSasl', 'serverRequireSasl')

const secured = Object.entries<(secrets: Secrets) => readonly string[]>({
  'TLS-60, AUTHENTICATION-61: with sslQuorum and SASL': (secrets) => [
    ...encrypted(secrets),
    ...authenticated(),
  ],
  'TLS-60, TLS-63: with sslQuorum': encrypted,
  'AUTHENTICATION-61, AUTHENTICATION-62: with quorum.auth.serverRequireSasl': authenticated,
})

for (const [declare, [title, settingsOf]] of rotate(tested, secured))
  declare(`${title}, each server leads the others`, async (t) => {
    t.timeout(240_000)
    const secrets = secretsFor(t)
    const option = `${jaas}=${secrets.jaas()}`
    const settings = [option, ...settingsOf(secrets)]
    const ensemble = await MixedEnsemble.of(
      ['zoospec', 'zoospec', 'apache'],
      settings,
      [],
      [`-D${option}`, allowsDigestMd5],
    )
    t.teardown(() => ensemble.stop())
    await t.notThrowsAsync(letEachLead(ensemble))
  })

const kerberos = 'AUTHENTICATION-68: with Kerberos, each server leads the others'
if (!isKdcInstalled) skipMissing(kerberos, 'krb5-kdc, krb5-user')
else
  tested(kerberos, async (t) => {
    t.timeout(240_000)
    const kdc = await startKdc(t)
    process.env['KRB5_CONFIG'] = kdc.config
    const option = `${jaas}=${jaasFile(t, {
      QuorumServer: kdc.login('zkquorum/127.0.0.1'),
      QuorumLearner: kdc.login('learner/127.0.0.1'),
    })}`
    const ensemble = await MixedEnsemble.of(
      ['zoospec', 'zoospec', 'apache'],
      [...[option, 'quorum.auth.kerberos.servicePrincipal=zkquorum/_HOST'], ...authenticated()],
      [],
      [`-D${option}`, `-Djava.security.krb5.conf=${kdc.config}`],
    )
    t.teardown(() => ensemble.stop())
    await t.notThrowsAsync(letEachLead(ensemble))
  })

/** Writes one znode after the other until it is stopped. */
class Writer {
  readonly acknowledged: string[] = []
  private isOver = false
  private readonly end: Promise<void>

  constructor(private readonly client: Client) {
    this.end = this.run()
  }

  private async run(): Promise<void> {
    while (!this.isOver)
      try {
        const { path } = await this.client.create('/n-', 'x', { sequential: true })
        this.acknowledged.push(path.slice(1))
        await sleep(20)
      } catch (error) {
        // A server has ended with the request.
        if (!(error instanceof ZooKeeperError) || error.code !== 'ConnectionLoss') throw error
      }
  }

  /** Resolves after another write. */
  async another(): Promise<void> {
    const { length } = this.acknowledged
    for (const end = Date.now() + 30_000; this.acknowledged.length === length; await sleep(10))
      assert.ok(Date.now() < end, `no write after the ${length}th`)
  }

  /** @returns acknowledged writes that are missing */
  async missing(): Promise<readonly string[]> {
    this.isOver = true
    await this.end
    await this.client.sync('/')
    const found = new Set((await this.client.getChildren('/')).children)
    return this.acknowledged.filter((name) => !found.has(name))
  }
}

/** Restarts each server with each of these lines in turn, while a client writes. */
async function change(
  t: ExecutionContext,
  ensemble: MixedEnsemble,
  steps: readonly Settings[],
): Promise<void> {
  ensemble.startAll()
  await ensemble.untilServing(...ensemble.sids)
  const servers = ensemble.sids.map((sid) => `127.0.0.1:${ensemble.clientPort(sid)}`).join()
  const client = await connect(servers, { sessionTimeout: 20_000 })
  const writer = new Writer(client)
  for (const step of steps) {
    ensemble.configure(step)
    for (const sid of ensemble.sids) {
      await ensemble.kill(sid)
      await writer.another()
      ensemble.start(sid)
      await ensemble.untilServing(...ensemble.sids)
    }
    await writer.another()
  }
  t.deepEqual(await writer.missing(), [])
  t.log(`${writer.acknowledged.length} writes`)
  await client.close()
}

tested(
  'TLS-61, TLS-62, AUTHENTICATION-67: an ensemble begins to encrypt and to authenticate while a client writes',
  async (t) => {
    t.timeout(240_000)
    const secrets = secretsFor(t)
    const tls = secrets.tls()
    const option = `${jaas}=${secrets.jaas()}`
    const ensemble = await MixedEnsemble.of(
      ['zoospec', 'zoospec', 'apache'],
      [],
      [],
      [`-D${option}`, allowsDigestMd5],
    )
    t.teardown(() => ensemble.stop())
    const both = [option, ...tls, 'portUnification=true']
    await change(t, ensemble, [
      [...both, ...sasl('enableSasl')],
      [...both, 'sslQuorum=true', ...sasl('enableSasl', 'learnerRequireSasl')],
      [option, ...tls, 'sslQuorum=true', ...sasl('enableSasl', 'learnerRequireSasl', 'serverRequireSasl')],
    ])
  },
)
