/** The checker repeats only the steps that can run a variant's code, so it must not overlook any of them. */
// runner: computes
import test from 'ava'
import { createMachine } from 'xstate'
import { changedSteps } from '../../../src/check/coverage/transitions-of.js'

const [act, other] = [() => {}, () => {}]

const lamp = ({ onPush = act, onEntry = act, more = {} } = {}) =>
  createMachine({
    initial: 'off',
    states: {
      off: { on: { PUSH: 'on' } },
      on: {
        initial: 'dim',
        entry: onEntry,
        on: { PUSH: { actions: onPush }, CUT: 'off' },
        states: { dim: more },
      },
      online: { on: { PUSH: 'off' } },
    },
  })

const steps = ['off', 'on.dim', 'online'].flatMap((state) => ['PUSH', 'CUT'].map((type) => ({ state, type })))

function listChanged(changes: Parameters<typeof lamp>[0]): readonly string[] {
  const isChanged = changedSteps(lamp(), lamp(changes))
  return steps
    .filter(({ state, type }) => isChanged(state, { type }))
    .map(({ state, type }) => `${state} ${type}`)
}

test('a changed transition affects its event, in its state and in the states below it', (t) => {
  t.deepEqual(listChanged({}), [])
  t.deepEqual(listChanged({ onPush: other }), ['on.dim PUSH'])
})

test('a changed entry action, wildcard or always transition affects every step', (t) => {
  const always = { always: { guard: () => false, actions: act } }
  for (const changes of [{ onEntry: other }, { more: { on: { '*': { actions: act } } } }, { more: always }])
    t.is(listChanged(changes).length, steps.length)
})
