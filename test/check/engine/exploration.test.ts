/** Runs: limits, aborts, memory and progress. */
// runner: computes
import test from 'ava'
import { links, type LinksBounds } from '../../../tools/bench/links.js'
import { planTransfers } from '../../../src/check/engine/balance-workers.js'
import { Explorer } from '../../../src/check/engine/explorer.js'
import { makeSharedCounters } from '../../../src/check/engine/shared-counters.js'
import { VisitedSet } from '../../../src/check/engine/visited.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import type { Model } from '../../../src/check/model/model.js'
import { modelSpace } from '../../../src/check/spaces/model-space.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import type { Progress } from '../../../src/check/engine/check-result.js'
import { sourceOf } from '../models/spaces.js'
import { inGate } from '../../support/skips.js'

const request = requestOf('test')
const small: LinksBounds = { processes: 3, messages: 0, crashes: 1, cuts: 0, opens: 1 }
const large: LinksBounds = { processes: 3, messages: 4, crashes: 2, cuts: 2, opens: 4 }

/** Counts up in steps of 1 or 2. */
function counter(broken: (count: number) => string | null): Model<number, number> {
  return {
    name: 'counter',
    processes: [],
    initial: () => [0],
    actions: () => [1, 2],
    next: (count, by) => Math.min(1000, count + by),
    invariants: [{ rule: 'COUNT-1', name: 'it stays low', broken }],
    tell: (_, by) => ({ text: `adds ${by}`, rules: [] }),
    show: (count) => ({ count: String(count) }),
  }
}

test('with symmetry the verdict is the same, of fewer states', async (t) => {
  const all = await exploreSpace(networkSpace(links(small), { symmetry: false }), { request })
  const reduced = await exploreSpace(networkSpace(links(small)), { request })
  t.is(reduced.verdict, all.verdict)
  t.true(all.exhausted && reduced.exhausted)
  t.is(reduced.depth, all.depth)
  t.true(reduced.distinct < all.distinct / 4 && reduced.distinct >= all.distinct / 6)
  t.deepEqual([all.reductions, reduced.reductions], [[], ['symmetry']])
  const bounds = { ...small, messages: 1, forbidden: 3 }
  const [found] = (await exploreSpace(networkSpace(links(bounds), { symmetry: false }), { request }))
    .violations
  const [less] = (await exploreSpace(networkSpace(links(bounds)), { request })).violations
  t.is(less?.violation.name, found!.violation.name)
  t.is(less?.steps.length, found!.steps.length)
})

test('an invariant that breaks at 37 is found after 19 steps', async (t) => {
  const space = modelSpace(counter((count) => (count === 37 ? 'it is 37' : null)))
  const { violations, depth } = await exploreSpace(space, { request })
  t.is(violations[0]?.steps.length, 19)
  t.is(depth, 19)
})

test('different violations are collected, each once', async (t) => {
  const model = counter((count) => (count > 5 ? `it is ${count}` : null))
  const other = { rule: 'COUNT-2', name: 'it is even', broken: (count: number) => (count % 2 ? 'odd' : null) }
  const both = { ...model, invariants: [...model.invariants, other] }
  const { violations } = await exploreSpace(modelSpace(both), { request, maxViolations: 5 })
  t.deepEqual(
    violations.map(({ violation, steps }) => [violation.rule, steps.length]),
    [
      ['COUNT-2', 1],
      ['COUNT-1', 3],
    ],
  )
})

test('an initial state may break something', async (t) => {
  const { violations } = await exploreSpace(modelSpace(counter(() => 'always')), { request })
  t.is(violations[0]?.steps.length, 0)
})

test('an exception of the model is reported as a failure, with the path to it', async (t) => {
  const model = counter(() => null)
  const throwing = {
    ...model,
    next: (count: number, by: number) => {
      if (count > 3) throw new TypeError('no such count')
      return model.next(count, by)
    },
  }
  const { violations, verdict } = await exploreSpace(modelSpace(throwing), { request })
  t.is(verdict, 'failed')
  t.is(violations[0]?.violation.found, 'TypeError: no such count')
  t.is(violations[0]?.steps.length, 2)
})

inGate(test)('a signal ends a run, which sums up what it did', async (t) => {
  for (const workers of [1, 2]) {
    const seen: Progress[] = []
    const source = sourceOf({ model: 'links', bounds: large })
    const controller = new AbortController()
    const result = await exploreSpace(source, {
      request,
      workers,
      signal: controller.signal,
      progressEvery: 0.05,
      progress: (progress) => {
        seen.push(progress)
        if (progress.distinct > 1000) controller.abort()
      },
    })
    t.is(result.verdict, 'unfinished')
    t.is(result.stopped, 'interrupted')
    t.true(result.distinct > 100 && result.generated > result.distinct)
    const last = seen.at(-1)!
    t.true(last.distinct > 0 && last.queue > 0 && last.memoryBytes > 0 && last.ratePerSecond >= 0)
  }
})

test('a run for which the table cannot grow says so', async (t) => {
  const result = await exploreSpace(networkSpace(links(large)), { request, capacity: 10_000, memoryLimit: 1 })
  t.is(result.verdict, 'unfinished')
  t.regex(result.stopped!, /^the memory is full: a larger table/)
  t.true(result.distinct >= 10_000)
})

test('those with most give to those with least', (t) => {
  t.deepEqual(planTransfers([9000, 1000, 2000]), [
    { from: 0, to: 1, count: 3000 },
    { from: 0, to: 2, count: 2000 },
  ])
  t.deepEqual(planTransfers([100, 0]), [])
  t.deepEqual(planTransfers([5000]), [])
})

test('a worker with many states offers some while another has none', (t) => {
  const wide: Model<number, number> = {
    ...counter(() => null),
    actions: (count) => (count === 0 ? Array.from({ length: 3000 }, (_, by) => by + 1) : [count]),
    next: (_, by) => by,
  }
  const shared = makeSharedCounters(2)
  const options = { fingerprintBits: 32, maxStates: Infinity, maxViolations: 1 }
  const thread = { heapIsFull: () => false, now: () => 0 }
  const explorer = new Explorer(modelSpace(wide), VisitedSet.make(10_000, true), options, shared, 0, thread)
  explorer.seed()
  explorer.advance()
  explorer.explore(Infinity)
  t.is(explorer.advance(), 3000)
  // It had no states left, so another thread would.
  t.like(explorer.explore(Infinity), { status: 'surplus', waiting: 3000 })
  explorer.give(2500)
  t.like(explorer.explore(Infinity), { status: 'done', waiting: 0 })
})
