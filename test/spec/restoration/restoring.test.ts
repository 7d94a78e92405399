/** A backup that is restored, within small bounds: every state, whichever servers crash. */
// runner: computes, large
import test from 'ava'
import { provide } from '../../../spec/variants/provide.js'
import { defineVariant } from '../../../spec/variants/variant.js'
import type { RestorationBounds } from '../../../src/check/models/restoration/restoration-model.js'
import { exploreRestorations, when } from '../../support/restorations.js'

const bounded: Readonly<Record<string, Partial<RestorationBounds>>> = {
  'of two servers one crashes, and clients write': { servers: 2, transactions: 1, crashes: 1 },
  'an observer takes the tree over': { servers: 2, observers: 1, transactions: 1, crashes: 0 },
  'the backup is of a later epoch': { servers: 2, transactions: 1, crashes: 1, later: true },
  'a server is silent': { servers: 2, crashes: 0, silences: 1 },
  'a server is away': { servers: 3, epochs: 1, transactions: 1, crashes: 0 },
}

for (const [name, bounds] of Object.entries(bounded))
  test(`RESTORATION-20 to RESTORATION-33, RESTORATION-80, RESTORATION-81: hold when ${name}`, async (t) => {
    const result = await exploreRestorations(bounds)
    t.deepEqual(
      result.violations.map(({ violation }) => violation),
      [],
    )
    t.true(result.exhausted)
    const taken = result
      .covered!.transitions.filter(({ machine, taken }) => machine === 'restoration' && taken > 0)
      .flatMap(({ rules }) => rules)
    t.true(taken.includes('RESTORATION-30'), taken.join())
  })

test('RESTORATION-81: fails if a leader takes a backup of a later epoch at once', async (t) => {
  const atOnce = provide({ guards: { isOfLaterEpoch: when<'LEADS'>(() => false) } })
  const variant = defineVariant({
    id: 'at-once',
    title: 'a leader restores a backup of a later epoch in its own',
    forbidden: ['RESTORATION-20'],
    bounds: {},
    machines: { restoration: atOnce },
  })
  const { violations } = await exploreRestorations({ servers: 2, crashes: 0, later: true }, variant)
  t.is(violations[0]?.violation.rule, 'RESTORATION-81')
})
