/** The mapping for changing members, on single observations. */
// runner: computes
import test from 'ava'
import { makeZxid, type Sid } from '../../../spec/broadcast/zxid.js'
import { changingRefinement } from '../../../spec/proof/changing-refinement.js'
import { Departure, type ObservedMember } from '../../../spec/proof/observed.js'

type Change = readonly [Sid, Partial<ObservedMember>]

/** Server 1 leads epoch 1, and at first only it votes. Returns the departure, or `within`. */
function follow(...changes: readonly Change[]): string {
  const mapping = changingRefinement([1, 2, 3], { participants: [1] })
  const events = { proposed: [], committed: [], reconfigs: [], inSync: [1, 2, 3] }
  const empty = {
    acceptedEpoch: 1,
    currentEpoch: 0,
    disk: [],
    leader: 1,
    leads: 0,
    served: null,
    active: 0,
    seen: 0,
  }
  const servers = new Map<Sid, ObservedMember>()
  let state = mapping.initial
  for (const [sid, change] of [established, ...changes]) {
    servers.set(sid, { ...empty, ...servers.get(sid), ...events, ...change })
    if (!(state instanceof Departure)) state = mapping.follow(state, sid, servers.get(sid)!)
  }
  return state instanceof Departure ? state.found : 'within'
}

const [opening, first, second] = [makeZxid(1, 0), makeZxid(1, 1), makeZxid(1, 2)]
const established: Change = [
  1,
  { leads: 1, currentEpoch: 1, committed: [opening], active: opening, seen: opening },
]
const proposing = (version: number, participants = [1]): Change => [
  1,
  {
    proposed: [version],
    reconfigs: [{ version, participants, observers: [] }],
    seen: version,
    disk: [first, second].filter((zxid) => zxid <= version),
  },
]
const committing = (version: number, inSync = [1, 2]): Change => [
  1,
  { committed: [version], active: version, inSync },
]

test('PROOF-84, PROOF-130: a learner skips a configuration only to one that is committed', (t) => {
  const changes = [proposing(first), committing(first), proposing(second)]
  const skipping: Change = [2, { seen: second, disk: [first], currentEpoch: 1 }]
  t.regex(follow(...changes, skipping), /PROOF-87/)
  t.is(follow(...changes, committing(second), skipping), 'within')
})

test('PROOF-132: a commit counts only synchronized learners', (t) => {
  const changes: Change[] = [proposing(first, [1, 2]), [2, { seen: first, disk: [first], currentEpoch: 1 }]]
  t.is(follow(...changes, committing(first)), 'within')
  t.regex(follow(...changes, committing(first, [1])), /a quorum of its new configuration/)
})

test('PROOF-130 to PROOF-132: each wrong change of a member names what it lacks', (t) => {
  const wrong: readonly (readonly [Change, RegExp])[] = [
    [[2, { active: first, seen: first }], /PROOF-85/],
    [[1, { seen: opening }], /PROOF-83/],
    [[1, { acceptedEpoch: 0 }], /falls from 1 to 0/],
    [[1, { currentEpoch: 0 }], /PROOF-88/],
    [[1, { served: [first] }], /PROOF-91/],
    [[1, { disk: [first, first] }], /where the history has/],
    [[2, { proposed: [second] }], /PROOF-90/],
    [[3, { leader: 3, acceptedEpoch: 2, leads: 2 }], /PROOF-82/],
    [proposing(second), /no other configuration is pending/],
  ]
  for (const [change, found] of wrong) t.regex(follow(proposing(first, [1, 2]), change), found)
})
