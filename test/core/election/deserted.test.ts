/** A leader whose voters elect a better one before its epoch is established. */
// runner: computes
import test from 'ava'
import { Election } from '../../../src/core/election/election.js'
import type { ElectionInput } from '../../../src/core/election/election-steps.js'
import type { PeerState } from '../../../src/core/wire/peer/notification.js'

/** Server 2 of three, with a vote of server 1 for it; server 3 can't be reached. */
function elected() {
  const told: string[] = []
  const isQuorum = (sids: ReadonlySet<bigint>) => sids.size >= 2
  const election = new Election({
    sid: 2n,
    isObserver: false,
    isJoining: false,
    voters: new Set([1n, 2n, 3n]),
    hasObservers: false,
    configText: '',
    isQuorum,
    isActive: () => true,
    canLead: () => true,
  })
  const tell = (input: ElectionInput, now = 10) => {
    for (const effect of election.step(input, now)) {
      if (effect.type === 'DECIDED') told.push(`decided ${effect.leader}`)
      if (effect.type === 'DESERTED') told.push('deserted')
    }
  }
  const hear = (from: bigint, leader: bigint, round = 1n, now = 10, state: PeerState = 'LOOKING') => {
    const notification = { state, leader, round, version: 2, config: '', zxid: 0n, peerEpoch: 0n }
    tell({ type: 'HEARD', from, notification }, now)
  }
  tell({ type: 'LOOK', history: { zxid: 0n, peerEpoch: 0n } }, 0)
  return { election, told, tell, hear }
}

test('ELECTION-48: an elected leader looks again when it loses its voters’ quorum, and only then', (t) => {
  const { told, tell, hear } = elected()
  hear(1n, 2n)
  tell({ type: 'UNREACHABLE', sid: 3n }, 10)
  t.deepEqual(told, ['decided 2'], 'ELECTION-49')
  hear(1n, 2n)
  hear(3n, 3n)
  hear(1n, 1n, 0n)
  t.is(told.length, 1, 'the same vote, a server that had not voted for it, an earlier round')
  hear(1n, 3n)
  t.deepEqual(told.slice(1), ['deserted'])
})

test('RECONFIGURATION-32: a server that its leader names leads at once, until its voters look for another one', (t) => {
  const { election, told, tell, hear } = elected()
  hear(1n, 1n)
  hear(1n, 3n)
  hear(3n, 3n)
  t.is(election.state, 'following')
  tell({ type: 'NAMED', leader: 2n })
  t.is(election.state, 'leading')
  t.deepEqual(told, ['decided 3', 'decided 2'])
  hear(3n, 3n)
  t.is(told.length, 2, 'one of three')
  hear(1n, 3n)
  t.is(told[2], 'deserted')
})

test('ELECTION-48: an established leader stays', (t) => {
  const { told, tell, hear } = elected()
  hear(1n, 2n)
  tell({ type: 'UNREACHABLE', sid: 3n }, 10)
  tell({ type: 'ESTABLISHED', peerEpoch: 1n })
  hear(1n, 1n, 2n)
  t.deepEqual(told, ['decided 2'])
})

test('ELECTION-44, ELECTION-49: the wait includes a server that is reachable again', (t) => {
  const { election, told, tell, hear } = elected()
  tell({ type: 'UNREACHABLE', sid: 3n }, 5)
  hear(3n, 3n, 0n, 8)
  hear(1n, 2n, 1n, 10)
  t.is(election.state, 'looking.settling')
  hear(3n, 3n, 0n, 150)
  tell({ type: 'TICK' }, 300)
  t.deepEqual(told, [], 'its vote of an earlier round has begun the wait anew')
  tell({ type: 'TICK' }, 350)
  t.deepEqual(told, ['decided 2'])
})
