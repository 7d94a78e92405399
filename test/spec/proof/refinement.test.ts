/** The mapping on observations that are written by hand: a way that stays within the proof, and each kind of departure. */
// runner: computes
import test from 'ava'
import { makeZxid, type Sid } from '../../../spec/broadcast/zxid.js'
import { factsOf, type State } from '../../../spec/proof/evaluate.js'
import { Departure, type Observed, refinementOf } from '../../../spec/proof/refinement.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { majority } from '../../../spec/quorum/quorum.js'

const servers = [1, 2, 3]
const observer = 4
const mapping = refinementOf(zab, [...servers, observer], {
  epoch: majority(servers),
  write: majority(servers),
})
const [first, second] = [makeZxid(1, 1), makeZxid(1, 2)]

/** A server, and what has changed on it. */
type Change = readonly [Sid, Partial<Observed>]

const fresh: Observed = {
  acceptedEpoch: 0,
  currentEpoch: 0,
  disk: [],
  leader: 0,
  leads: 0,
  proposed: [],
  committed: [],
  served: null,
}

/** Throws an Error if another change than the last one departs. */
function follow(...changes: readonly Change[]): State | Departure {
  const seen = new Map<Sid, Observed>()
  return changes.reduce((state, [sid, change]) => {
    if (state instanceof Departure) throw new Error(`an earlier step departs: ${state.found}`)
    seen.set(sid, { ...(seen.get(sid) ?? fresh), proposed: [], committed: [], ...change })
    return mapping.follow(state, sid, seen.get(sid)!)
  }, mapping.initial)
}

// Server 1 leads epoch 1 with server 2, and commits a write. Then server 2 leads epoch 2 with server 3, which lacks the write.
const offered: readonly Change[] = [[1, { acceptedEpoch: 1, leader: 1 }]]
const promised: readonly Change[] = [...offered, [2, { acceptedEpoch: 1, leader: 1 }]]
const established: readonly Change[] = [
  ...promised,
  [1, { leads: 1, currentEpoch: 1 }],
  [2, { currentEpoch: 1 }],
]
const proposed: readonly Change[] = [...established, [1, { proposed: [first], disk: [first] }]]
const logged: readonly Change[] = [...proposed, [2, { disk: [first] }]]
const committed: readonly Change[] = [...logged, [1, { committed: [first], served: [first] }]]
const succeeded: readonly Change[] = [
  ...committed,
  [2, { acceptedEpoch: 2, leader: 2 }],
  [3, { acceptedEpoch: 2, leader: 2 }],
]

function factsAfter(
  changes: readonly Change[],
  relation: string,
  ...of: readonly number[]
): readonly number[] {
  const state = follow(...changes)
  if (state instanceof Departure) throw new Error(state.found)
  return factsOf(state, relation, ...of)
}

test('PROOF-50: discovery ends with the promises of a quorum, and the history begins with the disk of the leader', (t) => {
  t.deepEqual(factsAfter(offered, 'started'), [])
  t.deepEqual(factsAfter(promised, 'leads', 1), [1])
  t.deepEqual(factsAfter(succeeded, 'history', 2), [first])
})

test('PROOF-53: a server acknowledges its disk once it has the currentEpoch', (t) => {
  const copied: readonly Change[] = [...succeeded, [3, { disk: [first] }]]
  t.deepEqual(factsAfter(copied, 'acked', 3, 2), [])
  t.deepEqual(factsAfter([...copied, [3, { currentEpoch: 2 }]], 'acked', 3, 2), [first])
})

test('PROOF-52: a server may cut an uncommitted write, and its acknowledgement goes with it', (t) => {
  t.deepEqual(factsAfter(logged, 'acked', 2, 1), [first])
  t.deepEqual(factsAfter([...logged, [2, { disk: [] }]], 'acked', 2, 1), [])
})

test('PROOF-54: a write that a client can read is committed', (t) => {
  t.deepEqual(factsAfter(logged, 'committed', 1), [])
  t.deepEqual(factsAfter([...logged, [2, { served: [first] }]], 'committed', 1), [first])
})

test('PROOF-55: a server that has not changed takes no step', (t) => {
  t.deepEqual(follow(...committed, [1, {}]), follow(...committed))
})

test('PROOF-11: quorums that need not meet leave the proof at the start', (t) => {
  const { initial } = refinementOf(zab, servers, { epoch: majority(servers), write: majority([1]) })
  t.regex((initial as Departure).found, /each quorum for an epoch has a server of each quorum for a write/)
})

const twoLogged: readonly Change[] = [
  ...logged,
  [1, { proposed: [second], disk: [first, second] }],
  [2, { disk: [first, second] }],
]

const departures: Readonly<
  Record<string, readonly [changes: readonly Change[], found: RegExp, lemma: string]>
> = {
  'PROOF-50: an acceptedEpoch that falls': [
    [...promised, [2, { acceptedEpoch: 0 }]],
    /acceptedEpoch of server 2 falls from 1 to 0/,
    'epochsRise',
  ],
  'PROOF-50: a leader without the promises of a quorum': [
    [...offered, [1, { leads: 1 }]],
    /false: a quorum has promised server 1/,
    'leadersHaveQuorums',
  ],
  'PROOF-50: a leader that counts a server which is ahead of it': [
    [
      ...committed,
      [3, { acceptedEpoch: 2, leader: 3 }],
      [2, { acceptedEpoch: 2, leader: 3 }],
      [3, { leads: 2 }],
    ],
    /false: a quorum has promised server 3/,
    'leadersHaveQuorums',
  ],
  'PROOF-51: a proposal of a follower': [
    [...established, [2, { proposed: [first] }]],
    /false: server 2 has ended discovery/,
    'historiesMatch',
  ],
  'PROOF-51: a zxid that is proposed twice': [
    [...proposed, [1, { proposed: [first] }]],
    /false: 0x100000001 is later than/,
    'disksMatch',
  ],
  'PROOF-52: a logged write that no leader proposed': [
    [...established, [2, { disk: [first] }]],
    /false: the history of epoch 1 has 0x100000001/,
    'acksStay',
  ],
  'PROOF-52: a hole in a log': [
    [...proposed, [1, { proposed: [second] }], [2, { disk: [second] }]],
    /has 0x100000002, where the history has 0x100000001, 0x100000002/,
    'disksMatch',
  ],
  'PROOF-52: a write that is logged twice': [
    [...logged, [2, { disk: [first, first] }]],
    /has 0x100000001, 0x100000001, where/,
    'disksMatch',
  ],
  'PROOF-52: the cut of a committed write': [
    [...committed, [2, { disk: [] }]],
    /false: a quorum without server 2/,
    'commitsHaveQuorums',
  ],
  'PROOF-52: the cut of a write with which the epoch began': [
    [...succeeded, [2, { disk: [] }]],
    /false: server 2 keeps the writes/,
    'epochsClaimHistory',
  ],
  'PROOF-52: a currentEpoch before its writes': [
    [...succeeded, [3, { currentEpoch: 2 }]],
    /false: server 3 has the writes with which epoch 2 began/,
    'epochsClaimHistory',
  ],
  "PROOF-52: an observer's currentEpoch before its writes": [
    [...succeeded, [observer, { acceptedEpoch: 2, leader: 2 }], [observer, { currentEpoch: 2 }]],
    /false: server 4 has the writes with which epoch 2 began/,
    'epochsClaimHistory',
  ],
  'PROOF-52: a currentEpoch that falls': [
    [...established, [2, { currentEpoch: 0 }]],
    /currentEpoch of server 2 falls from 1 to 0/,
    'acksStay',
  ],
  'PROOF-54: a commit without a quorum': [
    [...proposed, [1, { committed: [first] }]],
    /false: a quorum has 0x100000001 on disk/,
    'commitsHaveQuorums',
  ],
  'PROOF-54: a served write without a quorum': [
    [...proposed, [1, { served: [first] }]],
    /false: a quorum has 0x100000001 on disk/,
    'commitsHaveQuorums',
  ],
  'PROOF-54: a hole in what is served': [
    [...twoLogged, [2, { served: [second] }]],
    /serves 0x100000002, where the history has 0x100000001, 0x100000002/,
    'historiesMatch',
  ],
  'PROOF-54: a leader that serves less than its epoch began with': [
    [...succeeded, [2, { leads: 2, served: [] }]],
    /serves nothing, where the history has 0x100000001/,
    'historiesMatch',
  ],
}

for (const [title, [changes, found, lemma]] of Object.entries(departures))
  test(`${title} leaves the proof`, (t) => {
    const departure = follow(...changes)
    if (!t.true(departure instanceof Departure)) return
    t.regex((departure as Departure).found, found)
    t.is((departure as Departure).lemma, lemma)
  })
