/** Keys for the admin server and the audit log. */
import { readFileSync } from 'node:fs'
import { createConnection } from 'node:net'
import type { ExecutionContext } from 'ava'
import { hasAdmin } from '../../../src/server/config/config.js'
import { adminFor, ask } from '../../support/admin.js'
import { Authority } from '../../support/certificates.js'
import { freePort } from '../../../src/base/io/free-ports.js'
import { temporaryFolder } from '../../support/folders.js'
import { configOf, create, type Effects, run } from './keyed-server.js'

/** The admin server's port; 0 if it is off. */
async function adminOf(t: ExecutionContext, lines: readonly string[]): Promise<number> {
  const { server } = await run(t, ['admin.enableServer=true', ...lines])
  return hasAdmin(server.config) ? adminFor(t, server) : 0
}

/** The same with a certificate for both sides, and the authority that vouches for it. */
async function secureAdminOf(t: ExecutionContext, lines: readonly string[]) {
  const authority = new Authority(temporaryFolder(t))
  const file = authority.issue('own')
  const stores = [
    `ssl.quorum.keyStore.location=${file}`,
    `ssl.quorum.trustStore.location=${authority.trusted}`,
  ]
  const port = await adminOf(t, [...stores, ...lines])
  return { port, own: readFileSync(file), ca: readFileSync(authority.trusted) }
}

const authorized = { headers: { authorization: 'digest any:one' } }

export const adminKeys: Effects = {
  async 'admin.enableServer'(t) {
    t.is((await ask(await adminOf(t, []), '/commands/ruok')).status, 200)
    t.is(await adminOf(t, ['admin.enableServer=false']), 0)
  },
  async 'admin.serverPort'(t) {
    const port = await freePort()
    t.is(await adminOf(t, [`admin.serverPort=${port}`]), port)
  },
  async 'admin.serverAddress'(t) {
    const port = await adminOf(t, ['admin.serverAddress=127.0.0.2', `admin.serverPort=${await freePort()}`])
    await t.throwsAsync(ask(port, '/commands/ruok'), { code: 'ECONNREFUSED' })
  },
  async 'admin.commandURL'(t) {
    const port = await adminOf(t, ['admin.commandURL=/zk/admin'])
    t.is((await ask(port, '/zk/admin/ruok')).status, 200)
    t.is((await ask(port, '/commands/ruok')).status, 404)
  },
  async 'admin.idleTimeout'(t) {
    const port = await adminOf(t, ['admin.idleTimeout=50'])
    const socket = createConnection({ port, host: '127.0.0.1' })
    await new Promise((resolve) => socket.on('close', resolve).resume())
    t.pass()
  },
  async 'admin.portUnification'(t) {
    const { port, ca } = await secureAdminOf(t, ['admin.portUnification=true'])
    t.is((await ask(port, '/commands/ruok')).status, 200)
    t.is((await ask(port, '/commands/ruok', { tls: { ca } })).status, 200)
  },
  async 'admin.forceHttps'(t) {
    const { port, ca } = await secureAdminOf(t, ['admin.forceHttps=true'])
    await t.throwsAsync(ask(port, '/commands/ruok'))
    t.is((await ask(port, '/commands/ruok', { tls: { ca } })).status, 200)
  },
  async 'admin.needClientAuth'(t) {
    const { port, own, ca } = await secureAdminOf(t, ['admin.forceHttps=true', 'admin.needClientAuth=true'])
    await t.throwsAsync(ask(port, '/commands/ruok', { tls: { ca } }))
    const strange = readFileSync(new Authority(temporaryFolder(t)).own)
    await t.throwsAsync(ask(port, '/commands/ruok', { tls: { ca, cert: strange, key: strange } }))
    t.is((await ask(port, '/commands/ruok', { tls: { ca, cert: own, key: own } })).status, 200)
    const asked = { headers: { authorization: 'x509' }, tls: { ca, cert: own, key: own } }
    t.is((await ask(port, '/commands/snapshot?streaming=false', asked)).status, 200)
    t.throws(() => configOf(['admin.enableServer=true', 'admin.needClientAuth=true']), {
      message: /expected admin\.forceHttps=true/,
    })
  },
  async 'admin.snapshot.enabled'(t) {
    const port = await adminOf(t, ['admin.snapshot.enabled=false'])
    t.is((await ask(port, '/commands/snapshot', authorized)).status, 503)
  },
  async 'admin.restore.enabled'(t) {
    const port = await adminOf(t, ['admin.restore.enabled=false'])
    t.is((await ask(port, '/commands/restore', { ...authorized, method: 'POST' })).status, 503)
  },
  async 'admin.rateLimiterIntervalInMS'(t) {
    const twice = async (lines: readonly string[]) => {
      const port = await adminOf(t, lines)
      await ask(port, '/commands/snapshot', authorized)
      return (await ask(port, '/commands/snapshot', authorized)).status
    }
    t.is(await twice([]), 429)
    t.not(await twice(['admin.rateLimiterIntervalInMS=0']), 429)
  },
  async 'audit.enable'(t) {
    const audited = async (lines: readonly string[]) => {
      const { client, lines: logged } = await run(t, lines)
      await client.request(create('/a'))
      return logged.filter(({ fields }) => fields['logger'] === 'audit').map(({ message }) => message)
    }
    t.deepEqual(await audited([]), [])
    const [record = ''] = await audited(['audit.enable=true'])
    t.regex(
      record,
      /^session=0x[\da-f]+\tuser=127\.0\.0\.1\tip=127\.0\.0\.1\toperation=create\tznode=\/a\tznode_type=persistent\tresult=success$/,
    )
  },
}
