/** What makes the time without a leader short when one stops. */
import test from 'ava'
import { Members } from '../../support/members.js'

test('ENSEMBLE-62: a leader that stops closes its election port while it still leads', async (t) => {
  const members = await Members.serving(t, 1, { steered: true })
  await members.stop(1)
  t.is(members.closed.get(1), 'leading.broadcast')
})
