/** ELECTION-63: a repeated notification is dropped, a new one is sent at once. */
// runner: computes
import test from 'ava'
import { RepeatFilter } from '../../../src/core/election/repeated-notifications.js'

const news = { state: 'LOOKING', leader: 3n, zxid: 5n, round: 1n, peerEpoch: 0n, config: '' } as const

test('a repeated notification to the same server waits; another vote, or another server, does not', (t) => {
  const repeated = new RepeatFilter()
  t.false(repeated.isRepeat(2n, news, 100))
  t.true(repeated.isRepeat(2n, { ...news }, 110))
  t.false(repeated.isRepeat(3n, news, 110))
  t.false(repeated.isRepeat(2n, { ...news, round: 2n }, 111))
  t.true(repeated.isRepeat(2n, { ...news, round: 2n }, 130))
  t.false(repeated.isRepeat(2n, { ...news, round: 2n }, 131))
})
