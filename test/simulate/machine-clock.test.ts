/** A machine's clock continues from its current time when its rate changes. */
// runner: computes
import test from 'ava'
import { EventQueue } from '../../src/simulate/ensemble/event-queue.js'
import { MachineClock, setRate } from '../../src/simulate/ensemble/machine-clock.js'

test('a clock that is too fast for a while neither jumps nor goes back', async (t) => {
  const queue = new EventQueue()
  const error = { rate: 1, ahead: 0, skipped: 0 }
  const clock = new MachineClock(queue, error)
  const at = async (time: number) => {
    await queue.runUntil(time, () => false)
    return Math.round(clock.elapsed())
  }
  t.is(await at(1_000_000), 1_000_000)
  setRate(error, 1.5, queue)
  t.is(await at(1_000_000), 1_000_000)
  t.is(await at(1_000_100), 1_000_150)
  setRate(error, 1, queue)
  t.is(await at(1_000_200), 1_000_250)
})
