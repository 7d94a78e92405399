/** Variants of earlier versions name actions that have another name today. */
// runner: computes
import test from 'ava'
import { assign, initialTransition, transition } from 'xstate'
import type { Case } from '../../spec/tree/checks.js'
import { treeMachine } from '../../spec/tree/tree-machine.js'
import { provide } from '../../spec/variants/provide.js'
import { defineVariant, varied } from '../../spec/variants/variant.js'

test('a variant that replaces the tree’s action look changes what a request does', (t) => {
  const look = assign((): never => {
    throw new Error('replaced')
  })
  const variant = defineVariant({
    id: 'earlier',
    title: 'an earlier name',
    bounds: {},
    forbidden: [],
    machines: { tree: provide({ actions: { look } }) },
  })
  const machine = varied(treeMachine, variant)
  const asked = { request: { op: 'create' } } as Case
  t.throws(() => transition(machine, initialTransition(machine)[0], { type: 'REQUEST', asked }), {
    message: 'replaced',
  })
})
