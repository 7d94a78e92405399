/** Clients that elect a leader on a server. */
import test from 'ava'
import { connect } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

test('LOCK-50, LOCK-51: everybody learns who leads, and the next one takes over', async (t) => {
  await using server = await startServer()
  const [first, second, reader] = await Promise.all([0, 1, 2].map(() => connect(server.address)))
  const leaders = reader!.leader('/group')
  const next = async () => (await leaders.next()).value?.data.toString() ?? null
  t.is(await next(), null)
  const lead = await first!.lead('/group', 'one')
  t.is(await next(), 'one')
  const waiting = second!.lead('/group', 'two')
  while ((await reader!.contenders('/group')).length < 2);
  await first!.close()
  t.true(lead.signal.aborted)
  t.is(await next(), 'two')
  t.true((await waiting).token > lead.token)
  await leaders.return()
  await Promise.all([second!.close(), reader!.close()])
})
