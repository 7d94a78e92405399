import test from 'ava'
import { bootClock } from '../../../src/client/io/socket-host.js'

test('CLIENT-23: the clock counts sleep, and never goes back when the time of day is set', (t) => {
  let [steady, timeOfDay] = [0, 1_000_000]
  const now = bootClock(
    () => steady,
    () => timeOfDay,
  )
  const pass = (awake: number, ofDay: number): number => {
    ;[steady, timeOfDay] = [steady + awake, timeOfDay + ofDay]
    return now()
  }
  t.is(pass(100, 100), 100)
  t.is(pass(100, 101), 200)
  t.is(pass(100, 60_100), 60_300) // asleep for a minute
  t.is(pass(100, -3_600_000), 60_400) // set back by an hour
  t.is(pass(100, 60_100), 120_500)
})
