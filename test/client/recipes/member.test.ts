/** Clients that belong to a group on a server. */
import test from 'ava'
import { connect } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

test('a client joins under a name once', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await t.throwsAsync(client.join('/group', 'one', '', { signal: AbortSignal.abort() }), { any: true })
  const member = await client.join('/group', 'one', 'first')
  await t.throwsAsync(client.join('/group', 'one', 'second'), { message: /a member with this name already/ })
  await member.leave()
  await client.join('/group', 'one', 'second')
  t.is((await client.getData('/group/one')).data.toString(), 'second')
})

test('MEMBERSHIP-12, MEMBERSHIP-13, MEMBERSHIP-20: a member is listed again in its next session, and after a restart', async (t) => {
  await using server = await startServer()
  const [client, reader] = await Promise.all([0, 1].map(() => connect(server.address)))
  const groups = reader!.members('/group')
  const next = async () =>
    [...(await groups.next()).value!].map(([name, data]) => `${name} ${data.toString()}`)
  t.deepEqual(await next(), [])
  const member = await client!.join('/group', 'one', 'a:1')
  t.deepEqual(await next(), ['one a:1'])

  // The session ends behind the client's back.
  const { id, password } = client!.session
  await (await connect(server.address, { session: { id, password } })).close()
  while ((await next()).length === 0);
  t.not((await reader!.exists('/group/one'))!.ephemeralOwner, id)

  // A process that restarts finds the znode of its last session.
  const restarted = await connect(server.address)
  const joined = restarted.join('/group', 'one', 'a:2')
  await client!.close()
  const again = await joined
  t.deepEqual((await reader!.getData('/group/one')).data.toString(), 'a:2')
  await member.leave()
  t.not(await reader!.exists('/group/one'), null)
  await again.leave()
  await again.leave()
  t.is(await reader!.exists('/group/one'), null)
  await groups.return()
  await Promise.all([restarted.close(), reader!.close()])
})

test('members lists no other children, and is silent when they change', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await client.create('/group/settings', '{}', { parents: true })
  await client.create('/group/curator', '{"name":"group","serviceType":"STATIC"}')
  const lists = client.members('/group')
  const next = async () => [...(await lists.next()).value!.keys()]
  t.deepEqual(await next(), ['curator'])
  const later = next()
  await client.lock('/group')
  await client.queue('/group').put('x')
  await client.topic('/group').subscribe()
  await client.join('/group', 'one')
  t.deepEqual(await later, ['curator', 'one'])
  await t.throwsAsync(client.join('/group', 'item-0000000007'), { message: /another recipe would take/ })
})
