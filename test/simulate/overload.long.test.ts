/** A simulated ensemble holds under overload, and the simulation finds each mistake in the server's limits. */
// runner: computes
import test from 'ava'
import { drawSchedule } from '../../src/simulate/ensemble/draw-schedule.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { readSchedule, scheduleText } from '../../src/simulate/ensemble/schedule-file.js'
import { importMutated } from '../../tools/mutants/import-mutated.js'
import { overloadMutants } from '../../tools/mutants/list/overload.js'
import { firstSeed, runs } from '../support/runs.js'

const size = { servers: 3, observers: 1, clients: 2, duration: 15_000, overload: true }
const count = runs(10)
const seeds = new Set([
  // A learner with a slow disk answers a handshake after the new session has expired (SESSION-27).
  5178555,
  ...Array.from({ length: count }, (_, at) => firstSeed(count) + at),
])

for (const seed of seeds)
  test.serial(`WIRE-84, WIRE-86, WIRE-87: abusive clients break no rule, with seed ${seed}`, async (t) => {
    const schedule = drawSchedule(seed, size)
    const { violation } = await runSchedule(schedule)
    t.is(violation, undefined, scheduleText(schedule))
  })

for (const mutant of overloadMutants)
  test.serial(`${mutant.rules.join(', ')}: the simulation finds ${mutant.id}`, async (t) => {
    const broken = (await importMutated('dist/src/simulate/ensemble/run-schedule.js', mutant)) as {
      runSchedule: typeof runSchedule
    }
    const { violation } = await broken.runSchedule(mutant.schedule)
    t.is(violation?.rule, mutant.rules[0], violation?.message)
  })

test('a schedule with overload is read as it was written, and its faults need the small limits', (t) => {
  const schedule = drawSchedule(1, size)
  t.deepEqual(readSchedule(scheduleText(schedule)), schedule)
  t.throws(() => readSchedule(scheduleText({ ...schedule, overload: false })), {
    message: /expected "overload": true/,
  })
})
