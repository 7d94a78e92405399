/** Variants that change timeouts meet silent servers by default. */
// runner: computes
import test from 'ava'
import { patch } from '../../../spec/variants/patch.js'
import { defineVariant, type Variant } from '../../../spec/variants/variant.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { faultsFor } from '../../../src/check/variants/changed-events.js'

const changing = (machines: Variant['machines']) =>
  defineVariant({ id: 'v', title: 'v', forbidden: [], bounds: {}, machines })
const modelOf = (name: string) => builtInModels.find((model) => model.name === name)!

test('ENSEMBLE-34: a variant without a timeout gets a silent server, in models that have them', (t) => {
  const variant = changing({ leader: patch({ on: { GIVE_UP: null } }) })
  t.deepEqual(faultsFor(variant, modelOf('ensemble')), { silences: 1, crashes: 0 })
  t.deepEqual(faultsFor(variant, modelOf('answers')), {})
})

test('other variants, and the spec, keep the default faults', (t) => {
  const variant = changing({
    follower: patch({ states: { broadcast: { on: { CLOSED: { actions: 'flushLog' } } } } }),
  })
  t.deepEqual(faultsFor(variant, modelOf('ensemble')), {})
  t.deepEqual(faultsFor(undefined, modelOf('ensemble')), {})
})
