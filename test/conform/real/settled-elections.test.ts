// runner: computes
import test from 'ava'
import { type EnsembleWalk, type WalkedStep, walkPath } from '../../../src/simulate/on-servers/walked-path.js'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { settledElections } from '../../../src/conform/real/settled-elections.js'
import { readCounterexampleFile } from '../../../src/check/io/counterexample-files.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'

test('the first servers elect a leader, and later ones find it', async (t) => {
  const scenario = readCounterexampleFile('docs/findings/acknowledged-write-lost-with-elections.txt')
  const { plain } = await spaceOf(scenario.request)
  const found = settledElections(walkPath(scenario, new ModelWalk(plain) as unknown as EnsembleWalk))
  t.deepEqual(
    [...found].map(([{ step: told }, election]) => [told.text, election]),
    [
      ['server 3 has waited long enough, and settles', { do: 'elect', leader: 3, quorum: [3, 2] }],
      ['server 1 has waited long enough, and settles', { do: 'join', server: 1, leader: 3 }],
      [
        'server 3 takes "leading (3, 0, epoch 1) in round 1" from server 3',
        { do: 'join', server: 2, leader: 3 },
      ],
    ].map(([text, election]) => [String(text).replace('server 3 takes', 'server 2 takes'), election]),
  )
})

/** Steps between states of three servers: each one's leader, which may be itself, or 0 while it is looking. */
function pathOf(...states: readonly (readonly number[])[]): readonly WalkedStep[] {
  const ensemble = { participants: [1, 2, 3], observers: [] }
  const stateOf = (leaders: readonly number[]) => ({
    locals: leaders.map((leader, at) => {
      const life = leader === 0 ? 'looking' : leader === at + 1 ? 'leading' : 'following'
      return { life, peer: { leader, ensemble } }
    }),
  })
  return states.slice(1).map((after, at) => ({
    before: stateOf(states[at]!),
    after: stateOf(after),
  })) as unknown as readonly WalkedStep[]
}

function electionsOf(path: readonly WalkedStep[]) {
  return [...settledElections(path)].map(([step, election]) => [path.indexOf(step), election])
}

test('an election waits until all its servers are looking', (t) => {
  // 1 settles on 2, which still follows 3.
  const path = pathOf([0, 3, 3], [2, 3, 3], [2, 0, 3], [2, 2, 3])
  t.deepEqual(electionsOf(path), [[2, { do: 'elect', leader: 2, quorum: [2, 1] }]])
})

test('a vote for a server without a quorum has no election', (t) => {
  t.deepEqual(electionsOf(pathOf([0, 0, 0], [2, 0, 0], [0, 0, 0])), [])
  t.deepEqual(electionsOf(pathOf([0, 0, 0], [0, 2, 0], [0, 0, 0])), [])
})
