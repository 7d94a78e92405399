/** The server makes progress in one small schedule for each kind of endless wait. */
// runner: computes
import test from 'ava'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { livenessExamples } from '../../tools/mutants/list/liveness.js'

for (const [name, schedule] of Object.entries(livenessExamples))
  test.serial(`BROADCAST-86, SESSION-57, WIRE-92: the quorum makes progress in ${name}`, async (t) => {
    t.is((await runSchedule(schedule)).violation, undefined)
  })
