/** A variant holds only if each of its new transitions was taken. */
// runner: computes, large
import test from 'ava'
import { sessionMachine } from '../../../spec/session/session-machine.js'
import type { treeMachine } from '../../../spec/tree/tree-machine.js'
import { add, bring, chain, type Change, patch, provide } from '../../../spec/variants/index.js'
import { Coverage } from '../../../src/check/coverage/coverage.js'
import { findUntested } from '../../../src/check/coverage/untested-parts.js'
import { jointVerdicts } from '../../../src/check/engine/verdict.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { formatCovered } from '../../../src/check/report/format-covered.js'
import { boundsOf, spaceOf } from '../verdicts/compared-models.js'

function checkTree(...changes: Change[]) {
  const machines = { tree: chain(...changes) }
  const variant = { id: 'strict', title: '', forbidden: [], bounds: {}, machines, replaces: ['TREE-40'] }
  const request = { model: 'tree', bounds: boundsOf('tree', { requests: 2 }) }
  return exploreSpace(spaceOf('tree', request.bounds, variant), { request })
}

const stricter = provide<typeof treeMachine>({
  guards: { quotaAllowsCreation: ({ context }) => !Object.values(context.asked!.request).includes('/a/b') },
})

test('a guard that refuses more differs from the spec', async (t) => {
  const { verdict, covered } = await checkTree(stricter)
  t.is(verdict, 'holds')
  t.regex(formatCovered(covered)!.join('\n'), /quotaAllowsCreation.*differs from the spec/)
})

test('a variant that differs is not exercised while a new transition is never taken', async (t) => {
  const never = bring({ guards: { isHuge: () => false } })
  const result = await checkTree(stricter, never, add({ on: { PURGE: {}, REQUEST: { guard: 'isHuge' } } }))
  t.is(result.verdict, 'not exercised')
  t.deepEqual(findUntested(result.covered), [
    'tree: PURGE: the model causes no PURGE',
    'tree: REQUEST [isHuge]: no request or value of the model makes isHuge true in this state',
  ])

  const taking = (event: string) => {
    const all = result.covered.transitions.map((each) =>
      each.event === event ? { ...each, taken: 1 } : each,
    )
    return { ...result, covered: { ...result.covered, transitions: all } }
  }
  t.deepEqual(jointVerdicts([taking('PURGE'), result]), ['not exercised', 'not exercised'])
  t.deepEqual(jointVerdicts([taking('PURGE'), taking('REQUEST')]), ['holds', 'holds'])
})

test('transitions that have moved, or that a new state repeats, need not be taken', (t) => {
  const { DISCONNECT } = sessionMachine.config.states!['attached']!.on as { DISCONNECT: object }
  const first = { ...DISCONNECT, guard: 'isIdle' }
  const change = chain(
    bring({ guards: { isIdle: () => false } }),
    add({ states: { idle: { on: { DISCONNECT } } } }),
    patch({ states: { attached: { on: { DISCONNECT: [first, DISCONNECT] } } } }),
  )
  const coverage = new Coverage()
  coverage.add(sessionMachine, change(sessionMachine))
  const untested = findUntested(coverage.covered())
  t.is(untested.length, 1)
  t.regex(untested[0]!, /^session attached: DISCONNECT \[isIdle\]/)
})
