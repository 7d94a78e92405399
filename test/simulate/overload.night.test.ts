/** The schedules that find the mistakes of `tools/mutants/list/overload.ts` break no rule without them. */
// runner: computes
import test from 'ava'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { overloadMutants } from '../../tools/mutants/list/overload.js'

for (const { id, rules, schedule } of overloadMutants)
  test.serial(`${rules.join(', ')}: the server holds under the schedule for ${id}`, async (t) => {
    t.is((await runSchedule(schedule)).violation, undefined)
  })
