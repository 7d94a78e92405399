/** What clients of an ensemble are answered, within small bounds: every state, with and without a crash. */
// runner: computes
import test from 'ava'
import { type AnswersContext, answersMachine, newAnswers } from '../../../spec/answers/answers-machine.js'
import { defineVariant, patch } from '../../../spec/variants/index.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { answers, type AnswersBounds } from '../../../src/check/models/answers-model.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import { compilePure } from '../../../src/core/machine/compile-pure.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'

const explore = (bounds: Partial<AnswersBounds>, variant?: Variant) =>
  exploreSpace(networkSpace(answers(bounds, variant)), { request: { model: 'answers', bounds: {} } })

const bounded: Readonly<Record<string, Partial<AnswersBounds>>> = {
  'two clients ask twice': { crashes: 0 },
  'a server crashes, and another leader is elected': { requests: 1, epochs: 1 },
  'an observer has clients': { servers: 1, observers: 1, crashes: 0 },
}

for (const [name, bounds] of Object.entries(bounded))
  test(`ANSWERS-10 to ANSWERS-22: keep the promises to clients when ${name}`, async (t) => {
    const { verdict, violations } = await explore(bounds)
    t.deepEqual(
      violations.map(({ violation }) => violation),
      [],
    )
    t.is(verdict, 'holds')
  })

test('ANSWERS-14: a member that leaves its role and keeps its clients lets them wait for ever', async (t) => {
  const variant = defineVariant({
    id: 'keeps-clients',
    title: 'a learner that has lost its leader keeps its clients',
    forbidden: ['SERVICE-12'],
    bounds: {},
    machines: {
      answers: patch<typeof answersMachine>({ states: { following: { on: { LEFT: null } } } }),
    },
  })
  const { violations } = await explore({ requests: 1, epochs: 1 }, variant)
  t.is(violations[0]?.violation.rule, 'SERVICE-12')
})

const machine = compilePure(answersMachine)

test('ANSWERS-22: a leader answers no sync of a learner whose connection has ended', (t) => {
  const leader: AnswersContext = { ...newAnswers(1), syncs: [2, 3].map((from) => ({ from, after: 5 })) }
  const { context } = machine.step('leading', leader, { type: 'CLOSED', from: 2 })!
  const committed = { type: 'WRITTEN', stage: 'applied', zxid: 5, request: 1 } as const
  t.deepEqual(machine.step('leading', context, committed)!.context.syncsTo, [3])
})
