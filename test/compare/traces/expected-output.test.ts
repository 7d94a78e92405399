/** The oracle must not stall on many notifications: its own clients would miss their pings. */
// runner: computes
import test from 'ava'
import type { ServiceOutput } from '../../../spec/service/service-events.js'
import { EventType, KeeperState } from '../../../spec/vocabulary/index.js'
import { ExpectedOutputs } from '../../../src/compare/traces/expected-output.js'

const deletion = (nth: number): ServiceOutput => ({
  type: 'notification',
  connection: 1,
  notification: {
    zxid: 7n,
    event: { type: EventType.NodeDeleted, state: KeeperState.SyncConnected, path: `/${nth}` },
  },
})

test("SERVICE-45: each notification of a session's end is compared once, in any order", (t) => {
  let comparisons = 0
  const expected = new ExpectedOutputs((output) => {
    comparisons++
    return output
  })
  const outputs = Array.from({ length: 100 }, (_, nth) => deletion(nth))
  expected.add(outputs, ['SERVICE-57'], true)
  t.true(outputs.toReversed().every((each) => expected.remove(each)))
  t.is(comparisons, outputs.length)
})
