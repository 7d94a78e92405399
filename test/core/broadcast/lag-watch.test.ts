/** When a learner is reported as lagging, and when as caught up. */
// runner: computes
import test from 'ava'
import { LagWatch } from '../../../src/core/broadcast/lag-watch.js'

class WatchedLearner {
  readonly said: string[] = []
  private readonly watch = new LagWatch<{
    id: number
    isVoter: boolean
    heardAt: number
    logged: bigint
  }>(({ id }, isBehind) => this.said.push(`${id} ${isBehind ? 'behind' : 'back'}`))
  private now = 0
  private proposed = 100n

  /** Half ticks, in each of which `writes` are proposed. Learner 1 follows, and has logged all but `missing`; 2 observes. */
  pass(halfTicks: number, missing: bigint, { writes = 10n, silentFor = 0 } = {}): string[] {
    for (let left = halfTicks; left > 0; left--) {
      this.now++
      this.proposed += writes
      this.watch.halfTick(this.now, this.proposed, [
        { id: 1, isVoter: true, heardAt: this.now, logged: this.proposed - missing },
        { id: 2, isVoter: false, heardAt: this.now - silentFor, logged: 0n },
      ])
    }
    return this.said.splice(0)
  }
}

test('a follower lags when it has not logged a proposal after a tick, until it keeps up again', (t) => {
  const learner = new WatchedLearner()
  t.deepEqual(learner.pass(20, 19n), [], 'in time')
  t.deepEqual(learner.pass(20, 25n), ['1 behind'], 'said once')
  t.deepEqual(learner.pass(5, 0n), [], 'not at once: it may fall behind again')
  t.deepEqual(learner.pass(5, 25n), [])
  t.deepEqual(learner.pass(20, 0n), ['1 back'])
})

test('a learner that does not answer lags, with or without a vote', (t) => {
  const learner = new WatchedLearner()
  t.deepEqual(learner.pass(10, 0n, { silentFor: 2 }), [])
  t.deepEqual(learner.pass(10, 0n, { silentFor: 3 }), ['2 behind'])
  t.deepEqual(learner.pass(20, 0n), ['2 back'])
})

test('a follower need not acknowledge proposals from before its connection', (t) => {
  t.deepEqual(new WatchedLearner().pass(20, 90n, { writes: 0n }), [])
})
