/** The model of a shared value notices a client that ignores a lost connection. */
// runner: computes
import test from 'ava'
import type { valueMachine } from '../../../spec/recipes/value/value-machine.js'
import { patch } from '../../../spec/variants/patch.js'
import { brokenBy } from './recipe-models.js'

test('VALUE-13, CLIENT-42: a client that doesn’t read again after a lost connection shows an old value', async (t) => {
  const keepsWaiting = patch<typeof valueMachine>({
    states: { watching: { states: { waiting: { on: { RECONNECTED: null } } } } },
  })
  t.is(await brokenBy('value', 'VALUE-21', keepsWaiting, { calls: 1 }), 'VALUE-21')
  t.not(await brokenBy('value', 'VALUE-21', keepsWaiting, { calls: 1, faults: false }), 'VALUE-21')
})
