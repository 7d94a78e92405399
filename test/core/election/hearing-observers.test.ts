/** ELECTION-62, ELECTION-35: an observer's notifications don't keep a voter from resending its own. */
// runner: computes
import test from 'ava'
import { Election } from '../../../src/core/election/election.js'
import type { ElectionInput } from '../../../src/core/election/election-steps.js'

test('a voter that constantly hears an observer still sends its vote to the voters again', (t) => {
  const told: bigint[] = []
  const election = new Election({
    sid: 1n,
    isObserver: false,
    isJoining: false,
    voters: new Set([1n, 2n, 3n]),
    hasObservers: true,
    isQuorum: (sids) => sids.size > 1,
    isActive: () => true,
    canLead: () => true,
    configText: '',
  })
  const tell = (input: ElectionInput, now: number) => {
    for (const effect of election.step(input, now)) if (effect.type === 'SEND') told.push(effect.to)
  }
  tell({ type: 'LOOK', history: { zxid: 5n, peerEpoch: 0n } }, 0)
  told.length = 0
  const news = {
    version: 2,
    state: 'OBSERVING',
    leader: 3n,
    zxid: 5n,
    round: 1n,
    peerEpoch: 0n,
    config: null,
  } as const
  for (let now = 10; now <= 1000; now += 10) {
    tell({ type: 'HEARD', from: 4n, notification: { ...news, leader: 3n } }, now)
    tell({ type: 'TICK' }, now)
  }
  t.true(told.filter((to) => to === 2n).length >= 1, 'server 2 is told again')
  const asked = told.length
  // A voter's notification restarts the interval.
  for (let now = 1010; now <= 1400; now += 10) {
    const notification = { ...news, state: 'LOOKING' as const, leader: 1n, zxid: -1n }
    tell({ type: 'HEARD', from: 2n, notification }, now)
    tell({ type: 'TICK' }, now)
  }
  t.is(told.slice(asked).filter((to) => to === 3n).length, 0)
})
