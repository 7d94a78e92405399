/** Members that change, within small bounds: every state of an ensemble that servers join and leave. */
// runner: computes, large
import { readFileSync } from 'node:fs'
import test from 'ava'
import {
  type FollowerContext,
  type FollowerEvent,
  type On,
  seeMembers,
} from '../../../spec/broadcast/follower-actions.js'
import { named } from '../../../spec/notation/named.js'
import type { ElectionContext, ElectionEvent } from '../../../spec/election/election-types.js'
import { isEnoughToJoin, supportersOfProposal } from '../../../spec/election/tally.js'
import { variant as observerEpochFirst } from '../../../spec/variants/observer-epoch-first.js'
import { provide } from '../../../spec/variants/provide.js'
import { defineVariant, type Variant } from '../../../spec/variants/variant.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import {
  reconfiguration,
  type ReconfigurationBounds,
} from '../../../src/check/models/reconfiguration/reconfiguration-model.js'
import { electing } from '../../../src/check/models/reconfiguration/electing-model.js'
import { runEnsembleScenario } from '../../support/scenario/played.js'
import { parseScenario } from '../../../src/compare/scenario/scenario-file.js'
import { findModel } from '../../../src/check/models/built-in-models.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'

const explore = (bounds: Partial<ReconfigurationBounds>, variant?: Variant, symmetry = true) =>
  exploreSpace(networkSpace(reconfiguration(bounds, variant), { symmetry }), {
    request: { model: 'reconfiguration', bounds: {} },
  })

const bounded: Readonly<
  Record<string, { readonly bounds: Partial<ReconfigurationBounds>; readonly distinct: number }>
> = {
  'a server is replaced': { bounds: { servers: 2, crashes: 0 }, distinct: 1_812 },
  'a server joins, then another leaves': { bounds: { servers: 2, crashes: 0, apart: true }, distinct: 2_584 },
  'all servers are replaced by one': { bounds: { servers: 2, leaving: 2, crashes: 0 }, distinct: 979 },
  'a server that joins gets the weight to decide alone': {
    bounds: { servers: 2, crashes: 0, weighted: true },
    distinct: 2_338,
  },
  'a server leaves, and one is silent': {
    bounds: { servers: 2, joining: 0, crashes: 0, silences: 1 },
    distinct: 1_617,
  },
  'an observer is promoted': { bounds: { joining: 0, leaving: 0, promoted: 1 }, distinct: 14_869 },
  'a voter becomes an observer, and back': {
    bounds: { joining: 0, demoted: true, undone: true },
    distinct: 2_127,
  },
  'an observer watches a server leave': { bounds: { joining: 0, observers: 1, crashes: 0 }, distinct: 1_795 },
  'a server connects while it is added and removed': {
    bounds: { leaving: 0, late: true, undone: true, crashes: 0 },
    distinct: 2_474,
  },
  'a client writes while a server leaves': {
    bounds: { servers: 2, joining: 0, transactions: 1 },
    distinct: 14_579,
  },
}

const held = 'RECONFIGURATION-20 to RECONFIGURATION-24, RECONFIGURATION-80 to RECONFIGURATION-85'

for (const [name, { bounds, distinct }] of Object.entries(bounded))
  test(`${held}: hold in every state when ${name}`, async (t) => {
    const result = await explore(bounds)
    t.deepEqual(
      result.violations.map(({ violation }) => violation.found),
      [],
    )
    t.true(result.exhausted)
    t.is(result.distinct, distinct)
  })

test('servers that are members at the same times are alike: with symmetry and without, the verdict is the same', async (t) => {
  const bounds = { servers: 3, joining: 0, crashes: 0 }
  const [reduced, whole] = [await explore(bounds), await explore(bounds, undefined, false)]
  t.is(reduced.verdict, 'holds')
  t.is(whole.verdict, 'holds')
  t.true(whole.distinct > 1.3 * reduced.distinct, `${whole.distinct} and ${reduced.distinct}`)
})

test('RECONFIGURATION-83: fails where a learner takes older members for active', async (t) => {
  const { does } = named<FollowerContext, FollowerEvent>()
  const variant = defineVariant({
    id: 'members-back',
    title: 'a learner forgets its active members',
    forbidden: ['RECONFIGURATION-83'],
    bounds: {},
    machines: {
      follower: provide({
        actions: {
          seeMembers: does<'NEWLEADER'>((follower: FollowerContext, event: On<'NEWLEADER'>) => {
            const seen = seeMembers(follower, event)
            return { ...seen, ensemble: { ...seen.ensemble, version: 1 } }
          }),
        },
      }),
    },
  })
  const { violations } = await explore({ servers: 2, crashes: 0 }, variant)
  t.is(violations[0]?.violation.rule, 'RECONFIGURATION-83')
})

const mistake = (machines: Variant['machines']): Variant => ({
  id: 'mistake',
  title: 'a mistake',
  forbidden: [],
  bounds: {},
  machines,
})
const inElection = named<ElectionContext, ElectionEvent>()

test('RECONFIGURATION-24: fails where an observer keeps its old members', async (t) => {
  const informMembers = named<FollowerContext, FollowerEvent>().does((follower) => follower)
  const variant = mistake({ follower: provide({ actions: { informMembers } }) })
  const { violations } = await explore({ observers: 1, crashes: 0 }, variant)
  t.is(violations[0]?.violation.rule, 'RECONFIGURATION-24')
})

test('BROADCAST-71: a promoted observer that stored its epoch first leads without a committed write', (t) => {
  const file = 'spec/reconfiguration/scenarios/promoted-observer.txt'
  const run = (variant?: Variant) =>
    runEnsembleScenario(parseScenario(readFileSync(file, 'utf8')), file, variant).join()
  t.notRegex(run(), /broken/)
  t.regex(run(observerEpochFirst), /broken: BROADCAST-71: server 4 leads epoch 3 without 0x100000002/)
})

test('RECONFIGURATION-43: fails where an election ignores the pending members', async (t) => {
  const hasQuorum = inElection.when((context) => isEnoughToJoin(context, supportersOfProposal(context)))
  const model = findModel('election')!
  const bounds = { ...defaultsOf(model), servers: 2, pending: true }
  const space = model.make(bounds, mistake({ election: provide({ guards: { hasQuorum } }) }))
  const { violations } = await exploreSpace(space, { request: { model: model.name, bounds } })
  t.is(violations[0]?.violation.rule, 'ELECTION-82')
})

test('ELECTION-77: with elections message by message, a server needs a new round for new members', async (t) => {
  const run = (variant?: Variant) =>
    exploreSpace(networkSpace(electing({ servers: 1, added: 1, transactions: 0 }, variant)), {
      request: { model: 'composed', bounds: {} },
    })
  t.is((await run()).verdict, 'holds')
  const restartRound = inElection.does(() => ({}))
  t.is((await run(mistake({ election: provide({ actions: { restartRound } }) }))).verdict, 'violated')
})
