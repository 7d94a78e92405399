/** A server that needs no other vote, and can't open its quorum port. */
// runner: computes
import test from 'ava'
import { silent } from '../../../src/base/platform/logger.js'
import { ChangingMembers } from '../../support/changing-members.js'

/** After so many attempts the port is free again, or the test would never end. */
const max = 1000

test('ENSEMBLE-24: a server that elects itself alone waits between its attempts to lead', async (t) => {
  let attempts = 0
  const error = () => void (++attempts > max && taken.close())
  const members = new ChangingMembers(1, {}, () => ({ ...silent, error }))
  members.start([1])
  const taken = await members.network.of('server1').listen({ host: 'server1', port: 2888 }, () => t.fail())
  await members.pass(2000)
  t.true(attempts > 1 && attempts <= 40, `${attempts} attempts`)
  await taken.close()
  await members.until('it leads', () => members.server(1).mode === 'leading')
  t.deepEqual(members.failures, [])
})
