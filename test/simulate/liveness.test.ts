/** A healed quorum makes progress beside permanent faults. `LIVENESS_SEEDS=n` takes n seeds. */
// runner: computes, large
import test from 'ava'
import { drawLivenessSchedule } from '../../src/simulate/ensemble/draw-schedule.js'
import type { Fault, Schedule } from '../../src/simulate/ensemble/fault.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { readSchedule, scheduleText } from '../../src/simulate/ensemble/schedule-file.js'
import { tickTime } from '../../src/simulate/liveness/bounds.js'
import { Deadlines } from '../../src/simulate/liveness/deadlines.js'
import { endOfFaults, extendFaults, observationTime } from '../../src/simulate/liveness/phase.js'
import { firstSeed, isNight, isSmall } from '../support/runs.js'

const count = Number(process.env['LIVENESS_SEEDS'] ?? (isNight ? 40 : isSmall ? 1 : 4))

function draw(seed: number): Schedule {
  const servers = [3, 3, 5, 2, 1, 3][seed % 6]!
  const observers = servers === 1 ? 1 : Math.floor(seed / 6) % 2
  return drawLivenessSchedule(seed, { servers, observers, clients: 4, duration: 20_000 })
}

for (let seed = firstSeed(count); seed < firstSeed(count) + count; seed++)
  test.serial(
    `BROADCAST-86, SESSION-57, WIRE-92: a healed quorum makes progress, with seed ${seed}`,
    async (t) => {
      const schedule = draw(seed)
      const { violation, liveness } = await runSchedule(schedule)
      t.is(violation, undefined, scheduleText(schedule))
      // A leader with thin links may commit nothing in the whole phase.
      const isUnbounded = liveness!.unboundedMs > observationTime(schedule) / 2
      t.true(isUnbounded || Object.values(liveness!.waits).every((waits) => waits.count > 0))
    },
  )

const calm: Schedule = {
  ...draw(1),
  duration: 20_000,
  liveness: { quorum: [1, 2], socketBuffer: 256 },
  faults: [],
}
const hang = (sid: number, time = 1000): Fault => ({ type: 'hungDisk', sid, files: 'log', for: time })

test('only the faults that reach the liveness phase become permanent', (t) => {
  const schedule = { ...calm, faults: [5000, 19_500, 25_000].map((at) => ({ at, fault: hang(3) })) }
  const end = endOfFaults(schedule)
  t.deepEqual(
    extendFaults(schedule).map(({ fault }) => fault),
    [hang(3), hang(3, end - 19_500), hang(3, end - 25_000)],
  )
})

test('repeated elections extend a deadline by one failover at most (BROADCAST-86)', (t) => {
  const queue = { now: calm.duration }
  const deadlines = new Deadlines(calm, queue)
  const electAndCheck = () => {
    queue.now += tickTime
    deadlines.observe(false)
    deadlines.observe(true)
    deadlines.check('commit', 0, deadlines.bounds.commit, () => 'no commit')
  }
  for (let tick = 0; tick < 17; tick++) electAndCheck()
  t.throws(electAndCheck, { message: 'no commit within 17 ticks' })
})

test('schedules with a liveness phase are read as they were written', (t) => {
  for (let seed = 1; seed <= 50; seed++) t.deepEqual(readSchedule(scheduleText(draw(seed))), draw(seed))
})

test('a schedule is refused if its liveness phase is missing, or has no healthy quorum', (t) => {
  const refuses = (changes: object, message: RegExp) =>
    t.throws(() => readSchedule(JSON.stringify({ ...calm, ...changes })), { message })
  refuses({ liveness: undefined, faults: [{ at: 0, fault: hang(3) }] }, /hungDisk needs a liveness phase/)
  refuses({ liveness: { quorum: [1, 1], socketBuffer: 1 } }, /must be a majority of the voters/)
  refuses({ liveness: { quorum: [1, 2] } }, /socketBuffer must be .*, found nothing/)
  refuses(
    { liveness: { ...calm.liveness, timing: { tickTime: 0 } } },
    /timing.tickTime must be an integer from 100 to/,
  )
  refuses({ faults: [{ at: 25_000, fault: hang(2) }] }, /hungDisk harms the healed quorum/)
})
