/** What makes the time without a leader short when one stops. */
import test from 'ava'
import { Members } from '../../support/members.js'
import { until } from '../../support/until.js'

test('ENSEMBLE-62: a leader that stops closes its election port while it still leads', async (t) => {
  const members = new Members(1)
  t.teardown(() => members.stopAll())
  await members.startAll()
  members.elect(1n)
  const server = members.servers.get(1n)!
  await until('it serves', () => server.core !== undefined)
  await server.stop()
  t.is(members.closed.get(1n), 'leading.broadcast')
})
