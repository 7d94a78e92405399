/** A simulated ensemble holds under overload, and the simulation finds each mistake in the server's limits. */
// runner: computes
import test from 'ava'
import { drawSchedule, faultTypes } from '../../src/simulate/ensemble/draw-schedule.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { readSchedule, scheduleText } from '../../src/simulate/ensemble/schedule-file.js'
import { importMutated } from '../../tools/mutants/import-mutated.js'
import { overloadMutants } from '../../tools/mutants/list/overload.js'
import type { Mutant } from '../../tools/mutants/mutant.js'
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

test.serial(
  'sessions may expire on a slow follower that has not yet noticed its disconnection',
  async (t) => {
    t.is((await runSchedule({ ...drawSchedule(5178555, size), undeclared: true })).violation, undefined)
  },
)

async function loadBroken(mutant: Mutant): Promise<typeof runSchedule> {
  const broken = await importMutated('dist/src/simulate/ensemble/run-schedule.js', mutant)
  return (broken as { runSchedule: typeof runSchedule }).runSchedule
}

for (const mutant of overloadMutants)
  test.serial(`${mutant.rules.join(', ')}: the simulation finds ${mutant.id}`, async (t) => {
    const { violation } = await (await loadBroken(mutant))(mutant.schedule)
    t.is(violation?.rule, mutant.rules[0], violation?.message)
  })

test.serial('WIRE-87: slow faults do not excuse a leader that drops every learner', async (t) => {
  const run = await loadBroken(overloadMutants.find(({ id }) => id === 'leader-drops-every-learner')!)
  for (const seed of [1, 3, 4]) t.is((await run(drawSchedule(seed, size))).violation?.rule, 'WIRE-87')
})

test.serial(
  'WIRE-87: changes of members excuse the roles that they end, and no leader that drops every learner',
  async (t) => {
    const drawn = drawSchedule(3, size, ['reconfigure'])
    const schedule = { ...drawn, faults: drawn.faults.filter(({ fault }) => fault.type === 'reconfigure') }
    const { violation, reconfigurations } = await runSchedule(schedule)
    t.is(violation, undefined)
    t.true(reconfigurations > 0)
    const run = await loadBroken(overloadMutants.find(({ id }) => id === 'leader-drops-every-learner')!)
    t.is((await run(schedule)).violation?.rule, 'WIRE-87')
  },
)

for (const [seed, servers, only, situation] of [
  [18, 4, faultTypes(), 'a pending configuration needs the vote of an observer'],
  [43, 3, ['reconfigure'], 'a learner joins a leader that hands over'],
] as const)
  test.serial(`WIRE-87: a role may end if ${situation}`, async (t) => {
    const drawn = drawSchedule(seed, { ...size, servers, clients: 1 }, only)
    const faults = drawn.faults.filter(({ fault }) => fault.type !== 'rudeClients')
    t.is((await runSchedule({ ...drawn, faults })).violation, undefined)
  })

test('a schedule with overload is read as it was written, and its faults need the small limits', (t) => {
  const schedule = drawSchedule(1, size)
  t.deepEqual(readSchedule(scheduleText(schedule)), schedule)
  t.throws(() => readSchedule(scheduleText({ ...schedule, overload: false })), {
    message: /expected "overload": true/,
  })
})
