/** A flat machine that is read as a table takes xstate's steps; any other machine is left to xstate. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { type AnyStateMachine, assign, createMachine, not } from 'xstate'
import { permissionMachine } from '../../spec/acl/permission-machine.js'
import { isFlat, stepper, xstateStepper } from '../../spec/notation/stepper.js'
import { passwordOf } from '../../spec/session/password.js'
import { sessionMachine } from '../../spec/session/session-machine.js'
import { defaultSettings as settings } from '../../spec/tree/default-settings.js'
import { OpCode } from '../../spec/vocabulary/index.js'

const acl = fc.array(fc.record({ perms: fc.nat(31), id: fc.constant({ scheme: 'world', id: 'anyone' }) }), {
  maxLength: 1,
})
const time = fc.nat(50_000)
const samples: readonly [AnyStateMachine, object, fc.Arbitrary<{ type: string }>][] = [
  [
    sessionMachine,
    { id: 1n, settings, asked: 5000, connection: 1, now: 0 },
    fc.record({
      type: fc.constantFrom(...sessionMachine.events),
      passwd: fc.constantFrom(passwordOf(1n), passwordOf(2n)),
      connection: fc.nat(2),
      asked: time,
      timeOut: time,
      now: time,
    }),
  ],
  [
    permissionMachine,
    { settings, identities: [] },
    fc.record({
      type: fc.constant('REQUEST'),
      op: fc.constantFrom(...Object.keys(OpCode)),
      znode: acl,
      parent: acl,
    }),
  ],
]

for (const [machine, input, event] of samples)
  test(`the table of the machine ${machine.id} steps as xstate does`, async (t) => {
    t.true(isFlat(machine))
    const [table, xstate] = [stepper(machine), xstateStepper(machine)]
    t.deepEqual(table.initial(input), xstate.initial(input))
    for (const events of await fc.sample(fc.array(event, { minLength: 20 }), { numRuns: 100 })) {
      let state = table.initial(input)
      for (const each of events) {
        const step = table.step(state.value, state.context, each)
        t.deepEqual(step, xstate.step(state.value, state.context, each))
        state = step ?? state
      }
    }
  })

test('a stepper runs inner states, entry actions, wildcards and composed guards', (t) => {
  const after = (a: object, b: object = {}) => {
    const machine = createMachine(
      { context: { count: 0 }, initial: 'a', states: { a, b } },
      { guards: { never: () => false }, actions: { count: assign({ count: 1 }) } },
    )
    const step = stepper(machine).step('a', { count: 0 }, { type: 'GO' })
    return `${step?.value} ${step?.context.count}`
  }
  t.is(after({ on: { GO: 'b' } }, { initial: 'c', states: { c: {} } }), 'b.c 0')
  t.is(after({ on: { GO: 'b' } }, { entry: 'count' }), 'b 1')
  t.is(after({ on: { GO: { actions: 'count' } } }), 'a 1')
  t.is(after({ on: { '*': 'b' } }), 'b 0')
  t.is(after({ on: { GO: { guard: not('never'), target: 'b' } } }), 'b 0')
})
