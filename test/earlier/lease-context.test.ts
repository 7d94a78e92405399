/** Programs may write a `LeaseContext` without its optional members, and read those members without a check. */
// runner: computes
import test from 'ava'
import { transition } from 'xstate'
import { type LeaseContext, leaseMachine } from '../../spec/session/ensemble/lease-machine.js'

test('a LeaseContext of 18520874 renews its lease, and code of 557b43db reads the result', (t) => {
  const context: LeaseContext = {
    timeout: 6,
    trustsAnyAnswer: false,
    stopsOnDisconnect: false,
    left: 3,
    promised: 0,
    quiet: 2,
  }
  const idle = leaseMachine.resolveState({ value: 'idle', context })
  t.like(transition(leaseMachine, idle, { type: 'KEEP_ALIVE' })[0], {
    value: 'syncing',
    context: { promised: 4 },
  })
  const read = ({ age, reportIn }: LeaseContext): number[] => [age, reportIn]
  t.deepEqual(read(transition(leaseMachine, idle, { type: 'HALF_TICK' })[0].context), [3, 0])
})
