/** A server that needs no other vote, and can't write the epoch that it would lead. */
// runner: computes
import test from 'ava'
import { ChangingMembers } from '../../support/changing-members.js'

/** After so many attempts the disk has room again, or the test would never end. */
const max = 1000

test('ENSEMBLE-24: a server that elects itself alone waits between its attempts to lead', async (t) => {
  const members = new ChangingMembers()
  members.start([1])
  const { disk } = members.member(1)
  const { fault } = disk
  let attempts = 0
  let isFull = true
  disk.fault = (operation, path) => {
    fault?.(operation, path)
    if (!isFull || operation !== 'create' || !path.includes('acceptedEpoch') || ++attempts > max) return
    throw new Error('ENOSPC: no space left on device')
  }
  await members.pass(2000)
  t.true(attempts > 1 && attempts <= 40, `${attempts} attempts`)
  isFull = false
  await members.until('it leads', () => members.server(1).mode === 'leading')
  t.deepEqual(members.failures, [])
})
