/** How long a leader excuses a learner's missing report. */
// runner: computes
import test from 'ava'
import { SessionReports } from '../../../src/server/ensemble/session-reports.js'

const tickTime = 800

type Connection = 'idle' | 'packet' | 'partial' | 'backedUp'

/** The first and last time at which a learner that never reports is excused, within ten ticks. */
function excused(connectionAt: (now: number) => Connection) {
  const reports = new SessionReports(tickTime, 10 * tickTime, 0)
  const times = []
  for (let now = 100; now <= 10 * tickTime; now += 100) {
    const connection = connectionAt(now)
    if (connection === 'packet') reports.heard()
    reports.tick(now, connection === 'backedUp', connection === 'partial')
    if (reports.heardUntil === 0) times.push(now)
  }
  return [times[0], times.at(-1)]
}

test('SESSION-56: packets excuse a late report until the connection has been idle for half a tick', (t) => {
  t.deepEqual(
    excused((now) => (now === 2000 ? 'packet' : 'idle')),
    [2000, 2300],
  )
  t.deepEqual(
    excused((now) => (now <= 5000 ? 'packet' : 'idle')),
    [700, 5300],
  )
})

test('SESSION-56: a packet that stalls halfway excuses a late report for two ticks', (t) => {
  t.deepEqual(
    excused((now) => (now < 2000 ? 'idle' : now === 2000 ? 'packet' : 'partial')),
    [2000, 3500],
  )
})

test('SESSION-56: the leader’s own backlog excuses an idle learner for two ticks', (t) => {
  t.deepEqual(
    excused((now) => (now === 2000 ? 'backedUp' : 'idle')),
    [2000, 3500],
  )
})

test('SESSION-57: packets without a report delay expiries until the timeout, which skips the leader’s pause', (t) => {
  const reports = new SessionReports(tickTime, 4000, 0)
  const delayAfter = (from: number, to: number) => {
    for (let now = from; now <= to; now += 100) {
      reports.heard()
      reports.tick(now, true, true)
    }
    return to - reports.heardUntil
  }
  t.is(delayAfter(100, 3000), 3000)
  t.is(delayAfter(3100, 20_000), 4000)
  t.true(delayAfter(30_000, 30_000) > 10_000)
  t.is(delayAfter(30_100, 40_000), 4000)
})
