/** Lines of `zoo.cfg` that Apache takes, on both servers. */
import { createHash } from 'node:crypto'
import test from 'ava'
import { connectClient } from '../../src/client/io/client-socket.js'
import { readConfig } from '../../src/server/config/read-config.js'
import { newFolder } from '../support/folders.js'
import { startTemporary, type TemporaryServer } from '../support/server.js'
import { isApacheInstalled, startApache } from './apache.js'
import { skipMissing } from '../support/skips.js'
import { isReached } from '../support/sockets.js'

function takes(name: string, start: (lines: readonly string[]) => Promise<TemporaryServer>): void {
  test(`digestAlg in small letters, and no limit of connections, on ${name}`, async (t) => {
    const server = await start(['DigestAuthenticationProvider.digestAlg=sha3-256', 'maxClientCnxns=-1'])
    t.teardown(() => server.stop())
    const client = await connectClient({ port: server.port })
    const auth = Buffer.from('ann:secret')
    await client.request({ op: 'auth', authType: 0, scheme: 'digest', auth }, -4)
    const acl = [{ perms: 31, id: { scheme: 'auth', id: '' } }]
    await client.request({ op: 'create', path: '/a', data: null, acl, flags: 0 })
    const { result } = await client.request({ op: 'getACL', path: '/a' })
    const id = `ann:${createHash('sha3-256').update('ann:secret').digest('base64')}`
    t.deepEqual(result?.op === 'getACL' && result.acl, [{ perms: 31, id: { scheme: 'digest', id } }])
    const many = await Promise.all(Array.from({ length: 80 }, () => connectClient({ port: server.port })))
    for (const each of many) t.not(each.sessionId, 0n)
    await Promise.all([client, ...many].map((each) => each.close()))
  })

  for (const [line, host] of [
    ['clientPortAddress=0.0.0.0', '127.0.0.1'],
    ['clientPortAddress=::', '127.0.0.1'],
  ] as const) {
    test(`${line} is every address, on ${name}`, async (t) => {
      const server = await start([line])
      t.teardown(() => server.stop())
      t.true(await isReached(server.port, host))
    })
  }
}

takes('zoospec', async (lines) => {
  const dataDir = newFolder()
  const { config } = readConfig([`dataDir=${dataDir}`, ...lines].join('\n'), 'zoo.cfg')
  return startTemporary({ config }, dataDir)
})
if (isApacheInstalled) takes('Apache ZooKeeper', (lines) => startApache(undefined, lines))
else skipMissing('zoo.cfg on Apache ZooKeeper', 'zookeeper')
