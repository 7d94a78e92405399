/** Backups in ensembles with Apache's servers: refused while they run, and restored in all folders while they are stopped. */
// runner: alone
import { createReadStream } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { main as backup } from '../../src/cli/backup/backup-command.js'
import { main as restore } from '../../src/cli/backup/restore-command.js'
import type { Client } from '../../src/client/recording-client.js'
import { connectWhenReady } from '../../src/conform/suite/suite-sessions.js'
import { silent } from '../../src/base/platform/logger.js'
import { freePort } from '../../src/base/io/free-ports.js'
import { backUpStopped, restoreStopped } from '../../src/server/io/disk/stopped-data.js'
import { temporaryFolder } from '../support/folders.js'
import { create } from '../support/requests.js'
import { apacheRelease, catchUp, isApacheInstalled, startApache, wholeTree } from './apache.js'
import { MixedEnsemble } from './mixed-ensemble.js'
import { ifInstalled, skipUnless } from '../support/skips.js'

const testWithApache = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)

const clientOf = (ensemble: MixedEnsemble, sid: number): Promise<Client> =>
  connectWhenReady({ host: '127.0.0.1', port: ensemble.clientPort(sid) })

async function write(ensemble: MixedEnsemble, path: string): Promise<void> {
  const client = await clientOf(ensemble, 1)
  await client.request(create(path))
  await client.close()
}

/** The names of all servers' znodes, but for the ensemble's own. */
async function names(ensemble: MixedEnsemble): Promise<string[]> {
  const all: string[] = []
  for (const sid of ensemble.sids) {
    const client = await clientOf(ensemble, sid)
    await catchUp(client)
    await client.close()
    const paths = Object.keys(await wholeTree(ensemble.clientPort(sid)))
    all.push(paths.filter((path) => !path.startsWith('/zookeeper')).join(' '))
  }
  return all
}

testWithApache('RESTORATION-12: a leader of Apache’s servers restores nothing', async (t) => {
  t.timeout(300_000)
  const port = await freePort()
  const admin = ['admin.enableServer=true', 'admin.serverAddress=127.0.0.1', `admin.serverPort=${port}`]
  const ensemble = await MixedEnsemble.of(['apache', 'apache', 'zoospec'], (sid) => (sid === 3 ? admin : []))
  try {
    ensemble.startAll()
    t.is(await ensemble.untilServing(1, 2, 3), 3)
    const command = (name: string, init = {}) =>
      fetch(`http://127.0.0.1:${port}/commands/${name}`, { ...init, headers: { authorization: 'ip' } })
    const saved = await (await command('snapshot')).arrayBuffer()
    await write(ensemble, '/later')
    const refused = await command('restore', { method: 'POST', body: saved })
    t.is(refused.status, 503)
    t.regex(await refused.text(), /server [12] and [12] would keep the earlier log/)
    t.deepEqual(await names(ensemble), Array(3).fill('/ /later'))
  } finally {
    await ensemble.stop()
  }
})

testWithApache('RESTORATION-40, RESTORATION-41: Apache’s servers start with a restored tree', async (t) => {
  t.timeout(300_000)
  const ensemble = await MixedEnsemble.of(['apache', 'zoospec', 'apache'])
  const stopAll = () => ensemble.kill(...ensemble.sids)
  const dataOf = (sid: number) => ({ dataDir: ensemble.dataDir(sid), dataLogDir: null, logger: silent })
  try {
    ensemble.startAll()
    await ensemble.untilServing(1, 2, 3)
    await write(ensemble, '/kept')
    await stopAll()
    const saved = await backUpStopped(dataOf(1), temporaryFolder(t))
    ensemble.startAll()
    await ensemble.untilServing(1, 2, 3)
    await write(ensemble, '/later')
    await stopAll()
    for (const sid of ensemble.sids) await restoreStopped(dataOf(sid), createReadStream(saved))
    ensemble.startAll()
    await ensemble.untilServing(1, 2, 3)
    await write(ensemble, '/after')
    t.deepEqual(await names(ensemble), Array(3).fill('/ /after /kept'))
  } finally {
    await ensemble.stop()
  }
})

skipUnless(
  !apacheRelease.startsWith('3.8'),
  'Apache 3.8 has no command snapshot',
  testWithApache,
)('a running Apache server is backed up, and not restored', async (t) => {
  t.timeout(120_000)
  const port = await freePort()
  const admin = ['admin.enableServer=true', 'admin.serverAddress=127.0.0.1', `admin.serverPort=${port}`]
  const server = await startApache(undefined, admin)
  t.teardown(() => server.stop())
  const client = await connectWhenReady({ host: '127.0.0.1', port: server.port })
  const [address, file] = [`127.0.0.1:${port}`, join(temporaryFolder(t), 'a.bak')]
  const output = { write() {} }
  t.is(await backup([address, '--out', file], output), 0)
  await client.request(create('/later'))
  await t.throwsAsync(restore([file, address], output), { message: /is Apache ZooKeeper 3\.9/ })
  await client.close()
  t.true('/later' in (await wholeTree(server.port)))
})
