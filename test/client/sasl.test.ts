/** CLIENT-19: the client authenticates by SASL on each of its connections. */
import test, { type ExecutionContext } from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { digestModule, jaasFile } from '../support/sasl-login.js'

async function serverFor(t: ExecutionContext, config: Readonly<Record<string, string>> = {}) {
  const file = jaasFile(t, { Server: `${digestModule} user_ann="annsecret"` })
  const server = await startServer({ config: { 'java.security.auth.login.config': file, ...config } })
  t.teardown(() => server.stop())
  return server
}

const ann = { username: 'ann', password: 'annsecret' }
const acl = [{ perms: 31, id: { scheme: 'sasl', id: 'ann' } }]

test('CLIENT-19: the client’s requests wait until it has authenticated, on each connection', async (t) => {
  const server = await serverFor(t, { sessionRequireClientSASLAuth: 'true' })
  const client = await connect(server.address, { sasl: ann })
  await client.create('/ann', 'one', { acl })
  const changes = client.watchData('/ann')
  t.is((await changes.next()).value!.data.toString(), 'one')
  await server.kill()
  const read = client.getData('/ann')
  await server.start()
  t.is((await read).data.toString(), 'one')
  await client.setData('/ann', 'two')
  t.is((await changes.next()).value!.data.toString(), 'two')
  await client.close()
})

test('CLIENT-19: refused credentials end the client, with the reason', async (t) => {
  for (const config of [{}, { sessionRequireClientSASLAuth: 'true' }]) {
    const { address } = await serverFor(t, config)
    await t.throwsAsync(connect(address, { sasl: { ...ann, password: 'wrong' } }), {
      name: 'ZooKeeperError',
      message: 'connect: AuthFailed; the server refuses the SASL credentials',
    })
  }
})

test('CLIENT-19: a server without a mechanism is no server for a client that wants to authenticate', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  await t.throwsAsync(connect(server.address, { sasl: ann }), { message: /it may lack a mechanism/ })
})

test('sasl without a password is a mistake of the program', async (t) => {
  await t.throwsAsync(connect('127.0.0.1:1', { sasl: { username: 'ann' } as never }), {
    instanceOf: TypeError,
  })
})
