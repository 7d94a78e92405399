/** The audit log has Apache's records, one line each, whatever a path contains. */
import test from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { formatRecord } from '../../src/server/audit/audit-log.js'
import { defaultConfig } from '../../src/server/config/config.js'
import { create } from './keys/keyed-server.js'
import { serveFor } from '../support/server.js'
import { eventually } from '../support/until.js'

test('each kind of change has the record that Apache 3.8.0 writes', async (t) => {
  const { port, lines } = await serveFor(t, { config: { ...defaultConfig(), auditEnabled: true } })
  const client = await connectClient({ port, timeOut: 8000 })
  await client.request(create('/a'))
  await client.request(create('/a'))
  await client.request(create('/seq-', 3))
  await client.request({ op: 'setData', path: '/a', data: null, version: -1 })
  await client.request({ op: 'getData', path: '/a', watch: false })
  const acl = [{ perms: 31, id: { scheme: 'digest', id: 'bob:LcrmCNs/wfVD+i5a5yaz89GyjIM=' } }]
  await client.request({ op: 'setACL', path: '/a', acl: [...openAcl, ...acl], version: -1 })
  const parts = [
    { op: 'create', path: '/m', data: null, acl: openAcl, flags: 4 },
    { op: 'check', path: '/m', version: -1 },
    { op: 'delete', path: '/a', version: -1 },
  ] as const
  await client.request({ op: 'multi', ops: parts })
  await client.request({ op: 'multi', ops: parts })
  await client.request({ op: 'delete', path: '/no', version: -1 })
  await client.close()
  const records = () =>
    lines
      .filter(({ fields }) => fields['logger'] === 'audit')
      .map(
        ({ level, message }) =>
          `${level}: ${message.replace(/^session=0x[\da-f]+\t/, '').replace(/^user=127\.0\.0\.1\tip=127\.0\.0\.1\t/, '')}`,
      )
  t.true(await eventually(() => records().length === 10))
  const user = records()
    .at(-1)!
    .replace(/.*user=([^\t]*).*/, '$1')
  t.deepEqual(records(), [
    'info: operation=create\tznode=/a\tznode_type=persistent\tresult=success',
    'error: operation=create\tznode=/a\tznode_type=persistent\tresult=failure',
    'info: operation=create\tznode=/seq-0000000001\tznode_type=ephemeral_sequential\tresult=success',
    'info: operation=setData\tznode=/a\tresult=success',
    'info: operation=setAcl\tznode=/a\tacl=world:anyone:cdrwadigest:bob:LcrmCNs/wfVD+i5a5yaz89GyjIM=:cdrwa\tresult=success',
    'info: operation=create\tznode=/m\tznode_type=container\tresult=success',
    'info: operation=delete\tznode=/a\tresult=success',
    'error: operation=multiOperation\tresult=failure',
    'error: operation=delete\tznode=/no\tresult=failure',
    `info: user=${user}\toperation=ephemeralZNodeDeletionOnSessionCloseOrExpire\tznode=/seq-0000000001\tresult=success`,
  ])
})

test('a tab, a line break or a backslash in a value begins no other field or record', (t) => {
  const znode = '/a\tuser=root\nsession=0x1\r\u2028\\t"'
  const line = formatRecord({ user: 'ann\tx', operation: 'create', znode, result: 'failure' })
  t.is(
    line,
    'user=ann\\tx\toperation=create\tznode=/a\\tuser=root\\nsession=0x1\\r\\u2028\\\\t"\tresult=failure',
  )
})
