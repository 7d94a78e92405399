/** Explores elections with a server that is empty, or has committed writes alone: with the rules that protect data, and without them. */
// runner: computes
import test from 'ava'
import { electionMachine } from '../../../spec/election/election-machine.js'
import type { ServerData } from '../../../spec/election/election-world.js'
import { majority } from '../../../spec/quorum/quorum.js'
import { boundedElection } from '../../../src/check/models/bounded-election.js'
import { compiledElection } from '../../../src/compare/traces/compiled-election.js'
import { explore, type State } from './explore-election.js'

const empty: ServerData = { zxid: 0, peerEpoch: 0, origin: 'empty' }
const asApache = ({ zxid, peerEpoch }: ServerData) => ({ zxid, peerEpoch })
const bounds = { rounds: 1, crashes: 0, lapses: 0, epochs: 1, capacity: 1, repeats: false }
const ensemble = { quorums: [majority([1, 2, 3])], observers: [] }

/** Server 1 has the acknowledged write 2. Counts the states in which it has dropped that write, and those in which all have it. */
function exploreWith(histories: readonly ServerData[]) {
  const count = {
    lost: ({ world }: State) => world.histories[0]!.zxid !== 2,
    spread: ({ world }: State) => world.histories.every(({ zxid }) => zxid === 2),
  }
  return explore(boundedElection({ ...bounds, ensemble, histories }, compiledElection(electionMachine)), {
    count,
  })
}

for (const [title, histories] of [
  [
    'ELECTION-22: an empty server helps no stale one to win',
    [{ zxid: 2, peerEpoch: 1 }, empty, { zxid: 1, peerEpoch: 1 }],
  ],
  [
    'HISTORY-22: a standalone server keeps its writes when two empty servers are added',
    [{ zxid: 2, peerEpoch: 0, term: 1 }, empty, empty],
  ],
] as const)
  test(`${title}, whatever the order of starts`, (t) => {
    const { broken, counts } = exploreWith(histories)
    t.deepEqual({ broken, lost: counts.lost }, { broken: null, lost: 0 })
    t.true(counts.spread! > 0)
    t.true(exploreWith(histories.map(asApache)).counts.lost! > 0, 'without the rule, the write is lost')
  })

test('HISTORY-22: a restored server takes no write from the others, whatever the order of starts', (t) => {
  const member = { zxid: 2, peerEpoch: 1, term: 1 }
  const histories = [member, member, { zxid: 9, peerEpoch: 100, term: 2 }]
  const { broken, counts } = exploreWith(histories)
  t.deepEqual({ broken, lost: counts.lost }, { broken: null, lost: 0 })
  t.true(exploreWith(histories.map(asApache)).counts.lost! > 0, 'without the rule, the write is lost')
})

test('ELECTION-22, ELECTION-87: empty servers can always finish their first election', (t) => {
  const network = boundedElection(
    { ...bounds, ensemble, histories: [empty, empty, empty] },
    compiledElection(electionMachine),
  )
  t.like(explore(network), { broken: null, stuck: null })
})
