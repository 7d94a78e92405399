/** Failures that operators alert on are counted. */
import { rmSync } from 'node:fs'
import { connect as connectSocket } from 'node:net'
import { join } from 'node:path'
import test from 'ava'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { ensembleProvider } from '../../../src/server/config/settings/server-settings.js'
import type { RunningServer } from '../../../src/server/server.js'
import { adminFor, ask } from '../../support/admin.js'
import { ann, isServed, secured, stranger } from '../../support/secured-server.js'
import { until } from '../../support/until.js'
import { run, say } from '../keys/keyed-server.js'

const figuresOf = ({ core }: RunningServer) => Object.fromEntries(core.context.parts.inspection.metrics())

test('failed, pending and excess TLS handshakes are counted', async (t) => {
  const limits = ['netty.server.outstandingHandshake.limit=1', 'ssl.handshakeDetectionTimeoutMillis=60000']
  const { server } = await run(t, [...secured, ...limits])
  t.true(await isServed(server.securePort, ann))
  t.false(await isServed(server.securePort, stranger))
  const silent = connectSocket(server.securePort, '127.0.0.1').on('error', () => {})
  t.teardown(() => silent.destroy())
  await until('a handshake is pending', () => figuresOf(server)['outstanding_tls_handshake'] === 1)
  await say(server.securePort, 'srvr')
  t.like(figuresOf(server), { unsuccessful_handshake: 1, tls_handshake_exceeded: 1 })
})

test('failed and refused snapshots and restores are counted, and so is plain text beside HTTPS', async (t) => {
  const stores = secured
    .filter((line) => line.startsWith('ssl.'))
    .map((line) => line.replace('ssl.', 'ssl.quorum.'))
  const { server } = await run(t, [
    ...stores,
    'admin.portUnification=true',
    'admin.rateLimiterIntervalInMS=600000',
  ])
  const port = await adminFor(t, server)
  const headers = { authorization: 'digest ann:secret' }
  const statusOf = async (name: string) =>
    (
      await ask(port, `/commands/${name}`, {
        headers,
        ...(name === 'restore' && { method: 'POST', body: 'no backup' }),
      })
    ).status
  t.deepEqual([await statusOf('restore'), await statusOf('restore')], [400, 429])
  rmSync(join(server.config.dataDir, 'version-2'), { recursive: true })
  t.deepEqual([await statusOf('snapshot'), await statusOf('snapshot')], [503, 429])
  t.like(figuresOf(server), {
    restore_error_count: 1,
    restore_rate_limited_count: 1,
    cnt_restore_time: 0,
    snapshot_error_count: 1,
    snapshot_rate_limited_count: 1,
    insecure_admin_count: 4,
  })
})

test('the checks of the ensemble’s name are counted (ACL-34)', async (t) => {
  const { server } = await run(t, [`authProvider.1=${ensembleProvider}`, 'ensembleAuthName=east'])
  const client = await connectClient({ port: server.port })
  for (const name of ['east', 'east', '', '', '', 'west'])
    await client
      .request({ op: 'auth', authType: 0, scheme: 'ensemble', auth: Buffer.from(name) })
      .catch(() => {})
  t.like(figuresOf(server), { ensemble_auth_success: 2, ensemble_auth_skip: 3, ensemble_auth_fail: 1 })
})
