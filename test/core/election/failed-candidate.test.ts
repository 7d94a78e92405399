/** The delay of votes for a candidate that never leads. */
// runner: computes
import test from 'ava'
import { FailedCandidate } from '../../../src/core/election/failed-candidate.js'
import type { Notification } from '../../../src/core/wire/peer/notification.js'

const vote = (leader: bigint, state = 'LOOKING') => ({ leader, state }) as Notification

/** Server 1 has elected these leaders, and given up on each after a tick of 10 ms. It has looked since time 0. */
function afterFailures(...leaders: bigint[]): FailedCandidate {
  const candidate = new FailedCandidate(1n, 10)
  for (const [at, leader] of leaders.entries()) {
    const electedAt = 10 * (at - leaders.length)
    candidate.elected(leader, electedAt)
    candidate.look(electedAt + 10)
  }
  return candidate
}

test('ELECTION-59: after three failures, the votes for that candidate arrive four ticks late', (t) => {
  const candidate = afterFailures(5n, 5n, 5n)
  for (const from of [3n, 4n, 5n]) t.true(candidate.delay(from, vote(5n), 0))
  t.false(candidate.delay(3n, vote(3n), 0))
  t.false(candidate.delay(5n, vote(5n, 'LEADING'), 0))
  t.deepEqual(candidate.takeDue(39), [])
  t.deepEqual(candidate.takeDue(40), [[4n, vote(5n)]])
})

test('ELECTION-59: only failures in a row of one other server count', (t) => {
  t.false(afterFailures(5n, 4n, 5n, 5n).delay(5n, vote(5n), 0))
  t.false(afterFailures(1n, 1n, 1n).delay(5n, vote(1n), 0))
  const candidate = afterFailures(5n, 5n)
  candidate.elected(5n, 0)
  candidate.established()
  t.is(candidate.look(10), undefined)
})
