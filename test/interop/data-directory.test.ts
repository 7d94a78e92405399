/** A data directory goes from Apache 3.8 to this server and back, with every znode, Stat and ACL as it was. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { logVerify as verifyLogs } from '../../src/cli/log/verify-verb.js'
import { snapshotVerify as verifySnapshots } from '../../src/cli/snapshot/verify-verb.js'
import { connectClient } from '../../src/runtime/client-socket.js'
import { ask } from '../../src/runtime/four-letter-words.js'
import { startServer } from '../../src/runtime/server.js'
import { isApacheInstalled, startApache, wholeTree } from './apache.js'
import { skipMissing } from '../support/skips.js'

const open = [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]
const settings = ['extendedTypesEnabled=true']

/** Creates znodes of every kind below a path. */
async function populate(port: number, name: string): Promise<void> {
  const client = await connectClient({ port })
  await client.request({ op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from('ann:secret') }, -4)
  const top = `/${name}`
  const anns = [{ perms: 31, id: { scheme: 'auth', id: '' } }]
  const large = Buffer.alloc(5000, 7)
  await client.request({ op: 'create', path: top, data: Buffer.from('ü'), acl: open, flags: 0 })
  await client.request({ op: 'create2', path: `${top}/private`, data: large, acl: anns, flags: 0 })
  await client.request({ op: 'create', path: `${top}/empty`, data: null, acl: open, flags: 0 })
  await client.request({ op: 'createContainer', path: `${top}/container`, data: null, acl: open, flags: 4 })
  await client.request({
    op: 'createTTL',
    path: `${top}/ttl`,
    data: null,
    acl: open,
    flags: 5,
    ttl: 3_600_000n,
  })
  for (let i = 0; i < 5; i++) {
    await client.request({ op: 'create', path: `${top}/s-`, data: Buffer.from(`${i}`), acl: open, flags: 2 })
  }
  await client.request({ op: 'delete', path: `${top}/s-0000000005`, version: -1 })
  await client.request({ op: 'setData', path: top, data: Buffer.from('second'), version: 0 })
  await client.request({ op: 'setACL', path: `${top}/empty`, acl: anns, version: 0 })
  await client.request({
    op: 'multi',
    ops: [
      { op: 'create', path: `${top}/multi`, data: Buffer.from('m'), acl: open, flags: 0 },
      { op: 'setData', path: `${top}/multi`, data: Buffer.from('n'), version: 0 },
      { op: 'check', path: top, version: 1 },
    ],
  })
  await client.request({ op: 'multi', ops: [{ op: 'check', path: top, version: 99 }] })
  await client.request({ op: 'delete', path: '/nowhere', version: -1 })
  await client.request({ op: 'setData', path: '/', data: Buffer.from(name), version: -1 })
  await client.request({ op: 'setACL', path: '/', acl: open, version: -1 })
  await client.request({ op: 'create', path: `${top}/ephemeral`, data: large, acl: open, flags: 1 })
  // WIRE-54: Apache itself answers a check that succeeds with nothing, and can't open its own log then.
  if (name.startsWith('zoospec')) await client.request({ op: 'check', path: top, version: 1 })
  await client.close()
}

if (!isApacheInstalled) {
  skipMissing('data directory', 'zookeeper')
} else {
  test('a data directory goes Apache, zoospec, Apache, zoospec, with every node, Stat and ACL intact', async (t) => {
    const dataDir = mkdtempSync(join(tmpdir(), 'zoospec-exchange-'))
    t.teardown(() => rmSync(dataDir, { recursive: true, force: true }))
    const config = { extendedTypes: true, fourLetterWords: ['*'], snapCount: 20, preAllocSizeInKb: 64 }
    let before: Record<string, unknown> | undefined
    for (const turn of ['apache', 'zoospec', 'apache', 'zoospec'] as const) {
      const server =
        turn === 'apache'
          ? await startApache(dataDir, [...settings, 'snapCount=20', '4lw.commands.whitelist=*'])
          : await startServer({ dataDir, port: 0, config })
      try {
        const found = await wholeTree(server.port)
        if (before !== undefined) t.deepEqual(found, before, turn)
        await populate(server.port, `${turn}-${Object.keys(found).length}`)
        before = await wholeTree(server.port)
        t.true(Object.keys(before).length > Object.keys(found).length + 8)
        t.regex(await ask(server.port, 'mntr'), /^zk_digest_mismatches_count\t0$/m, turn)
      } finally {
        await server.stop()
      }
      const output = { line() {}, flush: async () => {} }
      t.is(await verifySnapshots([dataDir], output), 0, turn)
      t.is(await verifyLogs([dataDir], output), 0, turn)
    }
  })
}
