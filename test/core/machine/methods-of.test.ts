/** A machine whose guards and actions are methods has ordinary tables, as xstate expects. */
// runner: computes
import test from 'ava'
import { createActor } from 'xstate'
import { fromInput, setupMethods } from '../../../src/core/machine/methods-of.js'

test('provide replaces one action, and keeps the other guards and actions', (t) => {
  const calls: string[] = []
  const owner = {
    isOpen: (): boolean => true,
    leave: (): void => void calls.push('leave'),
    knock: (): void => void calls.push('knock'),
    enter: (): void => void calls.push('enter'),
  }
  const machine = setupMethods<typeof owner, { type: 'GO' }>().createMachine({
    context: fromInput,
    initial: 'outside',
    states: {
      outside: { exit: 'leave', on: { GO: { guard: 'isOpen', target: 'inside', actions: 'knock' } } },
      inside: { entry: 'enter' },
    },
  })
  const ringing = machine.provide({ actions: { knock: () => void calls.push('ring') } })
  createActor(ringing, { input: owner }).start().send({ type: 'GO' })
  t.deepEqual(calls, ['leave', 'ring', 'enter'])
})
