/** `snapshot` and `restore` give no access that the client port would refuse. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import test, { type ExecutionContext } from 'ava'
import { type AskedAcl, ErrorCode, openAcl } from '../../../spec/vocabulary/index.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { defaultConfig, type ServerConfig } from '../../../src/server/config/config.js'
import { adminFor, ask } from '../../support/admin.js'
import { serveFor } from '../../support/server.js'

const digestOf = (user: string) => `${user}:${createHash('sha1').update(`${user}:secret`).digest('base64')}`
const only = (user: string, perms = 31): AskedAcl[] => [
  { perms, id: { scheme: 'digest', id: digestOf(user) } },
]
const readable: AskedAcl = { perms: 1, id: { scheme: 'world', id: 'anyone' } }

async function serve(t: ExecutionContext, settings: Partial<ServerConfig> = {}) {
  const config = { ...defaultConfig(), adminRateIntervalMs: 0, superDigest: digestOf('root'), ...settings }
  const { server, port: clientPort } = await serveFor(t, { config })
  const port = await adminFor(t, server)
  const create = async (path: string, acl: readonly AskedAcl[]) => {
    const client = await connectClient({ port: clientPort, timeOut: 8000 })
    t.is((await client.request({ op: 'create', path, data: null, acl, flags: 0 })).err, ErrorCode.Ok)
    await client.close()
  }
  /** The statuses of both commands. A restore that is allowed gets as far as its empty body, and ends with 400. */
  const statuses = async (user?: string) => {
    const headers = { authorization: user === undefined ? 'ip' : `digest ${user}:secret` }
    const snapshot = await ask(port, '/commands/snapshot?streaming=false', { headers })
    return [snapshot.status, (await ask(port, '/commands/restore', { headers, method: 'POST' })).status]
  }
  return { server, port, create, statuses }
}

const allowed = [200, 400]
const forbidden = [403, 403]

test('a user needs permission on every znode, unless it is the super user', async (t) => {
  const { create, statuses } = await serve(t)
  await create('/open', openAcl)
  t.deepEqual(await statuses(), allowed)
  await create('/open/ann', only('ann'))
  t.deepEqual(await statuses(), forbidden)
  t.deepEqual(await statuses('bob'), forbidden)
  t.deepEqual(await statuses('ann'), allowed)
  await create('/open/bob', only('bob'))
  t.deepEqual(await statuses('ann'), forbidden)
  t.deepEqual(await statuses('root'), allowed)
})

test('READ suffices for a snapshot, unless that would show the hash of a password', async (t) => {
  const { create, statuses } = await serve(t)
  // This is also the ACL of /zookeeper/config.
  await create('/public', [readable])
  t.deepEqual(await statuses(), [200, 403])
  await create('/signed', [readable, ...only('ann')])
  t.deepEqual(await statuses(), forbidden)
  t.deepEqual(await statuses('ann'), [200, 403])
})

test('both commands need the authentication that the server demands', async (t) => {
  const byDigest = await serve(t, { enforceAuth: true, enforcedSchemes: ['digest'] })
  t.deepEqual(await byDigest.statuses(), [401, 401])
  t.deepEqual(await byDigest.statuses('ann'), allowed)
  const bySasl = await serve(t, { requiresSasl: true })
  t.deepEqual(await bySasl.statuses('ann'), [401, 401])
  t.deepEqual(await bySasl.statuses('root'), allowed)
})

for (const command of ['snapshot', 'restore'] as const)
  test(`a znode that is protected while ${command} is under way counts too`, async (t) => {
    const { server, create } = await serve(t)
    const body = readFileSync((await server.backup.snapshot()).file)
    const late = () => create('/ann', only('ann'))
    const backup: typeof server.backup = {
      snapshot: () => late().then(() => server.backup.snapshot()),
      restore: (...args) => late().then(() => server.backup.restore(...args)),
    }
    const port = await adminFor(t, {
      core: server.core,
      config: server.config,
      metrics: server.metrics,
      backup,
    })
    const upload = command === 'restore' ? { method: 'POST', body } : {}
    t.is(
      (await ask(port, `/commands/${command}`, { headers: { authorization: 'ip' }, ...upload })).status,
      403,
    )
    t.truthy(server.core.state.tree.get('/ann'))
  })
