/** A variant is checked only by models in which the events occur that it handles differently. */
// runner: computes
import test from 'ava'
import { provide } from '../../../spec/variants/provide.js'
import { variant as twoPending } from '../../../spec/variants/two-changes-pending.js'
import { defineVariant, type Variant } from '../../../spec/variants/variant.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { changedEvents } from '../../../src/check/variants/changed-events.js'
import { modelRequests } from '../../../src/check/plan/model-requests.js'

const changing = (machines: Variant['machines']): Variant =>
  defineVariant({ id: 'own', title: 'own', forbidden: [], bounds: {}, machines })
const modelsOf = (variant: Variant) =>
  modelRequests({ variant: 'own.ts' }, builtInModels, variant).map(({ model }) => model)

test('a change of the step for RECONFIG is checked only where members change', (t) => {
  const variant = changing(twoPending.machines)
  t.deepEqual(changedEvents(variant), ['RECONFIG'])
  t.deepEqual(modelsOf(variant), ['reconfiguration'])
})

test('a change of other steps is checked by every model that runs them', (t) => {
  const variant = changing({ leader: provide({ guards: { isOutstandingAck: () => true } } as never) })
  t.deepEqual(changedEvents(variant), ['ACK'])
  t.deepEqual(modelsOf(variant), ['ensemble', 'broadcast', 'reconfiguration', 'restoration', 'answers'])
})
