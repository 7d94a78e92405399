/** Variants of fecbd58d load, although their machines have got transitions that they don't know. */
// runner: computes
import test from 'ava'
import type { AnyStateMachine } from 'xstate'
import { lockMachine } from '../../spec/recipes/lock/lock-machine.js'
import { queueMachine } from '../../spec/recipes/queue/queue-machine.js'
import { sessionMachine } from '../../spec/session/session-machine.js'
import { add, patch } from '../../spec/variants/patch.js'

const targetsOf = (machine: AnyStateMachine, state: string, event: string) =>
  machine
    .getStateNodeById(`${machine.id}.${state}`)
    .transitions.get(event)
    ?.map(({ target }) => target?.[0]?.key)

const withoutDetached = (closing = {}) =>
  patch({
    states: {
      detached: null,
      opening: { on: { CREATED: { '#2': null } } },
      attached: { on: { DISCONNECT: 'closing', RENEW: { '#2': null } } },
      closing,
    },
  })(sessionMachine)

test('a removed state takes the optional transitions to it along, unless the variant redirects them', (t) => {
  const machine = withoutDetached({ on: { NEW_LEADER: { target: 'ended' } } })
  t.is(targetsOf(machine, 'attached', 'NEW_LEADER'), undefined)
  t.deepEqual(targetsOf(machine, 'closing', 'NEW_LEADER'), ['ended'])
})

test('optional transitions stay while their target exists', (t) => {
  t.deepEqual(patch({})(lockMachine).config, lockMachine.config)
})

test('any other transition to a removed state is refused', (t) => {
  const message = /'detached' does not exist/
  t.throws(() => patch({ states: { detached: null } })(sessionMachine), { message })
  t.throws(() => withoutDetached({ on: { NEW_LEADER: { actions: 'detach' } } }), { message })
})

test('a variant can add an event that has only optional transitions', (t) => {
  const machine = add({ states: { putting: { on: { REFUSED: 'idle' } } } })(queueMachine)
  t.deepEqual(targetsOf(machine, 'putting', 'REFUSED'), ['idle', 'withdrawing'])
})
