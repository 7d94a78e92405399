/** The comparison with xstate notices a compiler's mistakes. A compiled machine that differs from its definition plants them. */
// runner: computes
import test from 'ava'
import { and, assign, createMachine } from 'xstate'
import { XstateSample } from '../../../src/check/coverage/xstate-sample.js'
import { compilePure } from '../../../src/core/machine/compile-pure.js'

const machineWith = (mistake: object) =>
  createMachine(
    {
      id: 'm',
      context: { n: 0 },
      initial: 'a',
      states: {
        a: { on: { E: { guard: and([() => true]), target: 'b', actions: ['set', 'ring'], ...mistake } } },
        b: {},
      },
    },
    { actions: { set: assign({ n: 1 }), ring: () => {} } },
  )

test('a wrong guard, target, assignment, call or start is a failure', (t) => {
  const sample = new XstateSample(machineWith({}))
  const [from, event] = [{ value: 'a', context: { n: 0 } }, { type: 'E' }]
  const compared = (mistake: object) => () =>
    sample.compareStep(from, event, compilePure(machineWith(mistake)).step(from.value, from.context, event))
  t.notThrows(compared({}))
  t.throws(compared({ guard: () => false }), { message: /^machine m, E in a: xstate takes a transition/ })
  t.throws(compared({ target: 'a' }), { message: /xstate reaches "b", the checker a/ })
  t.throws(compared({ actions: 'ring' }), { message: /differ in n/ })
  t.throws(compared({ actions: 'set' }), { message: /xstate calls \[ring\], the checker \[\]/ })
  t.throws(() => sample.compareStart(undefined, { value: 'a', context: {} }), { message: /start: .* in n/ })
})

test('the sample has the first step of each transition, however late', (t) => {
  const machine = machineWith({})
  const sample = new XstateSample(machine)
  const taken = machine.root.states['a']!.transitions.get('E')!
  t.is(Array.from({ length: 600 }, () => sample.isDue()).filter(Boolean).length, 52)
  t.deepEqual([sample.isDue(taken), sample.isDue(taken)], [true, false])
})
