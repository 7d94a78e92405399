/** Random walks that continue from what earlier ones took. */
// runner: computes, large
import test from 'ava'
import { links } from '../../../tools/bench/links.js'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { networkModel } from '../../../src/check/spaces/network-model.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import { requestOf } from '../../../src/check/io/explore-space.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { walk } from '../../../src/check/io/walk-space.js'
import { addWalked, type WalkedSteps } from '../../../src/base/shards/walked-steps.js'

const bounds = { servers: 3, transactions: 2, crashes: 2, partitions: 1, epochs: 3 }
const request = { model: 'ensemble', bounds }
const take = async (seed: number, earlier: WalkedSteps, more = {}) =>
  walk(await spaceOf(request), { request, seed, walks: 60, depth: 200, earlier, ...more })

test('steps are counted by the faults before them', async (t) => {
  const { walked } = await take(1, {})
  const names = Object.keys(walked)
  t.true(names.includes('cut') && names.some((name) => name.endsWith('after crash, cut')))
})

test('walks that know earlier ones reach more new steps', async (t) => {
  const walks = 300
  const first = (await take(1, {}, { walks })).walked
  const added = async (earlier: WalkedSteps) => {
    const { walked } = await take(2, earlier, { walks })
    return Object.keys(walked).filter((name) => first[name] === undefined).length
  }
  const [uninformed, informed] = [await added({}), await added(first)]
  t.true(informed > 1.3 * uninformed, `${uninformed} new steps, ${informed} with the earlier walks`)
})

test('the counts do not depend on the number of parts', async (t) => {
  const earlier = (await take(1, {})).walked
  const parts = [1, 2, 3].map(async (number) => (await take(2, earlier, { shard: { number, of: 3 } })).walked)
  t.deepEqual(addWalked(await Promise.all(parts)), (await take(2, earlier)).walked)
})

test('ways that other bounds don’t allow are left', async (t) => {
  const earlier = { 'a step': { taken: 1, way: '99 99 99' }, another: { taken: 1, way: 'x' } }
  t.is((await take(1, earlier)).walks, 60)
})

test('such a walk’s counterexample can be replayed', async (t) => {
  const limits = { processes: 3, messages: 4, crashes: 2, cuts: 2, opens: 3, forbidden: 6 }
  const options = { request: requestOf('test'), depth: 200, seed: 1 }
  const { walked } = await walk(networkSpace(links(limits)), { ...options, walks: 1, earlier: {} })
  const found = await walk(networkSpace(links(limits)), { ...options, seed: 2, walks: 200, earlier: walked })
  const { steps } = found.violations[0]!.counterexample
  const again = new ModelWalk(networkModel(links(limits)))
  t.is(again.take(steps.map(({ action }) => action)).refusal, null)
  t.true(again.broken().some(({ rule }) => rule === 'LINKS-2'))
})
