/** Which of a variant's changes make a difference. */
// runner: computes
import test from 'ava'
import { sessionMachine } from '../../../spec/session/session-machine.js'
import { patch } from '../../../spec/variants/patch.js'
import { Coverage } from '../../../src/check/coverage/coverage.js'
import { coveredMachine } from '../../../src/check/coverage/covered-steps.js'
import { variantOf } from '../models/explore-model.js'

test('a removed transition differs from the spec once its event comes', (t) => {
  const coverage = new Coverage()
  const change = patch({ states: { detached: { on: { TOUCH: null } } } })
  const machine = coveredMachine(sessionMachine, variantOf('session', change), coverage)
  const settings = { tickTime: 2, minSessionTimeout: 2, maxSessionTimeout: 4 }
  const context = { id: 1n, settings, timeOut: 2, expiresAt: 4, connection: null }
  const removed = () => coverage.covered().transitions.filter((each) => each.change === 'gone')
  t.deepEqual(
    removed().map(({ event, differs }) => [event, differs]),
    [['TOUCH', undefined]],
  )
  t.is(machine.step('detached', context, { type: 'TOUCH', now: 1 }), null)
  t.true(removed()[0]!.differs)
})
