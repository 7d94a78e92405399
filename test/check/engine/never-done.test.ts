/** A system that refuses or forgets all requests violates no invariant, so requests must succeed in some state. */
// runner: computes, large
import test from 'ava'
import { patch, provide, type Variant } from 'zoospec/variant'
import { named } from '../../../spec/notation/named.js'
import { exploreAlone } from '../../../src/check/engine/explore-alone.js'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { replay } from '../../../src/check/replay/replay-counterexample.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'

const { does } = named<Record<string, unknown>, { type: string }>()
const nothing = does((context) => context)

const cases: readonly (readonly [
  what: string,
  model: string,
  bounds: Readonly<Record<string, number>>,
  machines: Variant['machines'],
  rule: string,
])[] = [
  [
    'a leader that takes no request',
    'ensemble',
    {},
    { leader: patch({ states: { broadcast: { on: { CLIENT: null, REQUEST: null } } } }) },
    'BROADCAST-85',
  ],
  [
    'a leader that takes no request, elected message by message,',
    'composed',
    { rounds: 1, transactions: 1, crashes: 0 },
    { leader: patch({ states: { broadcast: { on: { CLIENT: null, REQUEST: null } } } }) },
    'BROADCAST-85',
  ],
  [
    'a leader that proposes nothing',
    'ensemble',
    {},
    { leader: provide({ actions: { propose: nothing } }) },
    'BROADCAST-85',
  ],
  [
    'a follower that forwards nothing',
    'ensemble',
    { transactions: 0, forwarded: 1 },
    { follower: provide({ actions: { forwardRequest: nothing } }) },
    'BROADCAST-85',
  ],
  [
    'a service that forgets requests',
    'service',
    { requests: 1 },
    { service: provide({ actions: { enqueue: nothing } }) },
    'SERVICE-11',
  ],
  [
    'a server whose sessions end only when clients close them',
    'session',
    { sessions: 1 },
    { session: provide({ guards: { isOverdue: () => false } }) },
    'SESSION-33',
  ],
]

for (const [what, name, given, machines, rule] of cases)
  test(`${what} breaks ${rule}`, async (t) => {
    const builtIn = builtInModels.find((each) => each.name === name)!
    const small = name === 'ensemble' ? { servers: 2, epochs: 1, crashes: 0 } : {}
    const request = { model: name, bounds: { ...defaultsOf(builtIn), ...small, ...given } }
    const variant: Variant = { id: 'idle', title: what, forbidden: [], bounds: {}, machines }
    const { violations } = await exploreSpace(builtIn.make(request.bounds, variant), { request })
    t.is(violations[0]?.violation.rule, rule)

    const page = { request, maxStates: Infinity, now: () => performance.now(), onProgress: () => {} }
    t.is((await exploreAlone(builtIn.make(request.bounds, variant), page)).found?.violation.rule, rule)
    const onVariant = new ModelWalk(builtIn.make(request.bounds, variant).plain)
    t.is(replay(violations[0]!, onVariant).violation?.rule, rule)
  })
