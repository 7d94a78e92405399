/** A restoration that faults interrupt: all servers have the backup in the end, or all the earlier tree, and the report is right. */
// runner: computes, large
import test from 'ava'
import { demandSound, restoreWith } from '../support/simulation/restored-ensemble.js'

test('RESTORATION-23: a leader that crashes before the snapshot is installed leaves the earlier data', async (t) => {
  const outcome = await restoreWith(1, (sid) => [
    { at: 0, fault: { type: 'crashAtDisk', sid, operation: 20, for: 4000 } },
  ])
  demandSound(t, outcome)
  t.deepEqual(outcome.isRestored, [false, false, false])
})

test('RESTORATION-32: the result is unknown if the earlier leader is cut off when it has replaced its data', async (t) => {
  const outcome = await restoreWith(1, (sid) => [{ at: 0, fault: { type: 'isolate', sid, for: 15_000 } }])
  demandSound(t, outcome)
  t.is(outcome.reported, 'unknown')
})
