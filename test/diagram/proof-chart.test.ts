/** The full diagram of the abstract protocol says what its steps say. */
// runner: computes
import test from 'ava'
import type { Formula } from '../../spec/proof/logic.js'
import { steps } from '../../spec/proof/zab-steps.js'
import { allTransitions } from '../../src/diagram/chart.js'
import { arrows, proofChart } from '../../src/diagram/full/proof-chart.js'

function relationsIn(formula: Formula): readonly string[] {
  if (formula.is === 'fact') return [formula.relation]
  if ('parts' in formula) return formula.parts.flatMap(relationsIn)
  return 'body' in formula
    ? relationsIn(formula.body(...formula.sorts.map((sort) => ({ sort, name: '' }))))
    : []
}

test('each condition of each step stands once, in its step or on an arrow to it', (t) => {
  const drawn = allTransitions(proofChart()).map(
    ({ source, target = source, description }) => `${target} ${description}`,
  )
  const due = Object.entries(steps).flatMap(([name, { guards }]) =>
    Object.values(guards).map(({ says }) => `${name} if ${says}`),
  )
  t.deepEqual(drawn.toSorted(), due.toSorted())
})

test('an arrow comes from a step that changes what its condition reads', (t) => {
  for (const { from, to, guard } of arrows) {
    const read = relationsIn(steps[to]!.guards[guard]!.holds)
    t.true(
      steps[from]!.effects.some(({ relation }) => read.includes(relation)),
      `${from} → ${to}`,
    )
  }
})
