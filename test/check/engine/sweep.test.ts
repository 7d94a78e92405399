/** One search of many bounds agrees with a plain run at each of them. */
// runner: computes, large
import test, { type ExecutionContext } from 'ava'
import { sweep } from '../../../src/check/engine/sweep.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { searchRanges } from '../../../src/check/larger-bounds/search-ranges.js'
import type { Bounds } from '../../../src/check/larger-bounds/raise-bounds.js'
import type { ModelRequest } from '../../../src/check/model/counterexample.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import type { NetworkSpace } from '../../../src/check/spaces/network-space.js'
import { uncounted } from '../../../src/check/models/budget.js'
import { findModel } from '../../../src/check/models/built-in-models.js'
import { exampleFile } from '../../support/example-variant.js'
import { temporaryFile } from '../../support/folders.js'

function subjectOf(model: string, bounds: Bounds = {}, variant?: string) {
  const ranges = Object.entries(searchRanges[model]!.ranges!)
  const at = (used: readonly number[]): ModelRequest => ({
    model,
    bounds: {
      ...defaultsOf(findModel(model)!),
      servers: 2,
      ...bounds,
      ...Object.fromEntries(ranges.map(([name], index) => [name, used[index]!])),
    },
    ...(variant && { variant }),
  })
  const [from, to] = [ranges.map(([, range]) => range[0]), ranges.map(([, range]) => range[1])]
  return {
    plain: async (used: readonly number[]) => exploreSpace(await spaceOf(at(used)), { request: at(used) }),
    async swept(states: number, isExact = false, mustStop = () => false) {
      const space = (await spaceOf(at(from.map(() => uncounted)))) as NetworkSpace
      return sweep(space, { from, to, states, isExact }, mustStop)
    },
  }
}

const subjects: readonly (readonly [model: string, bounds: Bounds, variant?: string])[] = [
  ['ensemble', {}],
  ['ensemble', { forwarded: 1, history: 1 }, 'batched-acks'],
  ['answers', {}],
  ['answers', { upgrade: true }, 'negotiated-acks'],
  ['reconfiguration', { servers: 1, leaving: 0, empty: true }],
  ['restoration', {}],
]

for (const [model, bounds, variant] of subjects)
  test(`without dominance, a sweep of ${model} with ${JSON.stringify(bounds)} counts the states of a plain run`, async (t) => {
    const { plain, swept } = subjectOf(model, bounds, variant && exampleFile(variant))
    const { complete, suspect } = await swept(1500, true)
    t.is(suspect, null)
    t.true(complete.length > 1)
    for (const { used, states } of complete) {
      const { distinct, violations } = await plain(used)
      t.deepEqual([states, violations], [distinct, []], used.join('/'))
    }
  })

test('dominance completes the same bounds and more, with fewer states', async (t) => {
  const { swept } = subjectOf('ensemble')
  const [exact, dominated] = [await swept(3000, true), await swept(3000)]
  const states = new Map(dominated.complete.map((each) => [each.used.join(), each.states]))
  t.true(exact.complete.every((each) => states.get(each.used.join())! <= each.states))
  t.true(dominated.complete.length > exact.complete.length)
})

test('a sweep that is stopped keeps the bounds that are complete', async (t) => {
  const { plain, swept } = subjectOf('ensemble')
  let calls = 0
  const { complete } = await swept(100_000, true, () => ++calls > 20)
  const last = complete.at(-1)!
  t.is(last.states, (await plain(last.used)).distinct)
})

const skipping = (t: ExecutionContext, ...mistake: readonly (string | number)[]) =>
  temporaryFile(
    t,
    'change.mjs',
    `import { skipOccurrence } from ${JSON.stringify(new URL('../changes/skip-occurrence.js', import.meta.url).href)}
export const variant = skipOccurrence(...${JSON.stringify(mistake)})\n`,
  )

for (const [kind, ...mistake] of [
  ['goal', 'leader', 'sendUptodate', 2],
  ['goal', 'leader', 'propose', 3],
  ['goal', 'follower', 'ackLogged', 3],
  ['invariant', 'follower', 'truncateLog', 2],
] as const)
  test(`a sweep suspects bounds with a violated ${kind}, and passes none: ${mistake.join(' ')}`, async (t) => {
    const { plain, swept } = subjectOf('ensemble', {}, skipping(t, ...mistake))
    const { complete, suspect } = await swept(20_000)
    t.is((await plain(suspect!)).violations[0]?.violation.kind, kind)
    for (const { used } of complete.filter(({ states }) => states < 1000))
      t.deepEqual((await plain(used)).violations, [], used.join('/'))
  })
