/** The liveness phase finds each mistake of `tools/mutants/list/liveness.ts`, also in a saved and shrunk schedule. */
// runner: computes
import test from 'ava'
import type { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { readSchedule, scheduleText } from '../../src/simulate/ensemble/schedule-file.js'
import { shrink } from '../../src/simulate/ensemble/shrink.js'
import { importMutated } from '../../tools/mutants/import-mutated.js'
import { type LivenessMutant, livenessMutants } from '../../tools/mutants/list/liveness.js'

async function loadBroken(mutant: LivenessMutant): Promise<typeof runSchedule> {
  const broken = await importMutated('dist/src/simulate/ensemble/run-schedule.js', mutant)
  return (broken as { runSchedule: typeof runSchedule }).runSchedule
}

for (const mutant of livenessMutants)
  test.serial(`${mutant.rules.join(', ')}: the liveness phase finds ${mutant.id}`, async (t) => {
    const { violation } = await (await loadBroken(mutant))(mutant.schedule)
    t.is(violation?.rule, mutant.rules[0], violation?.message)
  })

test.serial('a run that fails in its liveness phase shrinks, and replays from its file', async (t) => {
  const mutant = livenessMutants.find(({ id }) => id === 'failed-lookup-clears-the-cache')!
  const run = await loadBroken(mutant)
  const { faults } = mutant.schedule
  const padded = {
    ...mutant.schedule,
    faults: [...faults, { at: 7000, fault: { type: 'loseClient', client: 0 } } as const],
  }
  const { schedule, result } = await shrink(padded, await run(padded), 10, () => {}, run)
  t.deepEqual(schedule.faults, faults)
  t.deepEqual(await run(readSchedule(scheduleText(schedule))), result)
})
