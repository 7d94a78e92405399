/** A change that has landed in the spec no longer differs from it. So the corpus's wrong changes must violate an invariant too. */
// runner: computes
import test from 'ava'
import { isComparison } from '../../../src/check/model/model.js'
import type { AnyModel } from '../../../src/check/model/space.js'
import type { StepViolation } from '../../../src/check/models/statements.js'
import { subsystems } from '../../../src/check/models/subsystems.js'
import { explore } from '../models/explore-model.js'
import { variantOf } from './corpus/case.js'
import { corpus } from './test-corpus.js'

/** The wrong changes that only the comparison catches, each with the reason. */
const survivors: Readonly<Record<string, string>> = {}

function withoutComparison(model: AnyModel): AnyModel {
  const plain = { ...model }
  delete plain.unreduced
  delete plain.forReaders
  return {
    ...plain,
    next(state, action) {
      const after = model.next(state, action) as { readonly broken: readonly StepViolation[] }
      return { ...after, broken: after.broken.filter((each) => !isComparison(each)) }
    },
  }
}

// The corpus's own test shows that a change with a `rule` violates that invariant.
const wrong = corpus.filter(({ verdict, rule }) => verdict === 'violated' && rule === undefined)
const comparing = subsystems.filter(({ make }) => make({}).invariants.some(isComparison))

for (const { name, make } of comparing)
  for (const each of wrong.filter(({ model }) => model === name)) {
    const reason = survivors[each.change]
    test.serial(
      `${each.change}: ${reason ? `survives, as ${reason}` : 'violated without the comparison'}`,
      async (t) => {
        const { verdict } = await explore(withoutComparison(make(each.bounds, variantOf(each))))
        t.is(verdict, reason ? 'holds' : 'violated')
      },
    )
  }
