/** Members that change, within small bounds: every state of an ensemble that servers join and leave. */
// runner: computes, large
import test from 'ava'
import {
  type FollowerContext,
  type FollowerEvent,
  type On,
  seeMembers,
} from '../../../spec/broadcast/follower-actions.js'
import { named } from '../../../spec/notation/named.js'
import { provide } from '../../../spec/variants/provide.js'
import { defineVariant, type Variant } from '../../../spec/variants/variant.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import {
  reconfiguration,
  type ReconfigurationBounds,
} from '../../../src/check/systems/reconfiguration/reconfiguration-system.js'
import { check } from '../../../src/check/io/explore-space.js'

const explore = (bounds: Partial<ReconfigurationBounds>, variant?: Variant, symmetry = true) =>
  check(networkSpace(reconfiguration(bounds, variant), { symmetry }), {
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
  'a client writes while a server leaves': {
    bounds: { servers: 2, joining: 0, transactions: 1 },
    distinct: 14_513,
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
