/** The checker and the simple explorer find the same states and verdicts. */
// runner: computes, large
import test from 'ava'
import { provide } from '../../../spec/variants/index.js'
import { named } from '../../../spec/notation/named.js'
import { compareExplorers, compareSpace } from './compare-explorers.js'
import { type Bounds, boundsOf, simpleModelOf, spaceOf } from './compared-models.js'

const tiny: Readonly<Record<string, Bounds>> = {
  ensemble: { servers: 2, epochs: 1, crashes: 0, symmetry: false },
  broadcast: { servers: 2, committed: 0, uncommitted: 0, transactions: 1, symmetry: false },
  election: { servers: 2 },
  composed: { servers: 2, rounds: 1, transactions: 0, crashes: 0 },
  service: { sessions: 1, requests: 1, symmetry: false },
  session: { sessions: 1, connections: 1 },
  watcher: { connections: 1, paths: 1, watches: 1, symmetry: false },
  tree: { requests: 1 },
  acl: { connections: 1, symmetry: false },
  wire: {},
}

for (const [model, bounds] of Object.entries(tiny))
  test(`${model}: the same states, and nothing broken`, async (t) => {
    const { differs, rule, states } = await compareExplorers(model, bounds)
    t.is(differs, null)
    t.is(rule, null)
    t.true(states > 1)
  })

test('ENSEMBLE-34, ENSEMBLE-35: connections of a silent server end unnoticed in both', async (t) => {
  const bounds = { servers: 2, epochs: 2, transactions: 0, crashes: 0, silences: 1, symmetry: false }
  const { differs, rule } = await compareExplorers('ensemble', bounds)
  t.is(differs, null)
  t.is(rule, null)
})

const { does } = named<Record<string, unknown>, { type: string }>()
const forgetful = {
  id: 'forgetful',
  title: 'a leader commits nothing',
  forbidden: [],
  bounds: {},
  machines: { leader: provide({ actions: { commitAcked: does((leader) => leader) } }) },
}

test('a variant breaks the same rule', async (t) => {
  const { differs, rule } = await compareExplorers('ensemble', tiny['ensemble']!, forgetful)
  t.is(differs, null)
  t.is(rule, 'BROADCAST-85')
})

test('a checker that explores other states is detected', async (t) => {
  const bounds = boundsOf('ensemble', tiny['ensemble']!)
  const simple = simpleModelOf('ensemble', bounds)
  const { differs } = await compareSpace(spaceOf('ensemble', bounds, forgetful), simple)
  t.regex(differs!, /^the checker finds goal BROADCAST-85 after \d+; there is nothing$/)
  const more = await compareSpace(spaceOf('ensemble', { ...bounds, errors: 1 }), simple)
  t.regex(more.differs!, /^the checker finds [\d ]+ states by depth; there are [\d ]+$/)
})
