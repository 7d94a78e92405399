/** A simulated ensemble without a quorum shows the spec's state. */
// runner: computes
import test from 'ava'
import type { Fault, Schedule } from '../../src/simulate/ensemble/fault.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'

const kill = (sid: number): Fault => ({ type: 'crash', sid, kind: 'kill', for: 12_000 })

test('SERVICE-81, SERVICE-82: an isolated server shows committed data, and writes nothing', async (t) => {
  // Half of the seeds have servers that may be read-only, and a client that reads there.
  const schedule: Schedule = {
    seed: 1,
    servers: 3,
    observers: 0,
    clients: 2,
    duration: 20_000,
    faults: [2, 3].map((sid) => ({ at: 5000, fault: kill(sid) })),
  }
  const { violation, readOnly } = await runSchedule(schedule)
  t.is(violation, undefined)
  t.true(readOnly > 10, `${readOnly} reads judged`)
})
