/** Which changes of the corpus leave the proof. `src/check/README.md` has the sums. */
// runner: computes, alone
import test from 'ava'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { refinementName, refinementRule } from '../../../src/check/proof/within-proof.js'
import { refinementModel } from '../../../src/check/models/built-in-models.js'
import { boundsOf } from '../../check/verdicts/compared-models.js'
import { type Case, variantOf } from '../../check/verdicts/corpus/case.js'
import { atNight, rotate } from '../../support/skips.js'
import { changes, isUnsafe, leaves, outcomeOf, smallerBounds, stateLimits } from './classified-changes.js'
import { figuresOf, sumsOf } from './figures.js'

const isSlow = ({ change, isLong }: Case): boolean => isLong === true || change in stateLimits
const declared = [
  ...rotate(
    test.serial,
    changes.filter((each) => !isSlow(each)),
    10,
  ),
  ...changes.filter(isSlow).map((each) => [atNight(test.serial), each] as const),
]

for (const [declare, each] of declared)
  declare(`PROOF-55: ${each.change}: ${outcomeOf(each)}`, async (t) => {
    const isLeaving = outcomeOf(each) === leaves
    const bounds = boundsOf('ensemble', { ...each.bounds, ...smallerBounds[each.change] })
    const { violations, exhausted } = await exploreSpace(refinementModel.make(bounds, variantOf(each)), {
      request: { model: refinementName, bounds },
      maxStates: stateLimits[each.change],
      // A packet without a rule ends its path. A departure may lie on another one.
      maxViolations: isLeaving ? 1 : 2,
    })
    const departure = violations.find(({ violation }) => violation.rule === refinementRule)
    t.is(departure !== undefined, isLeaving, departure?.violation.found)
    if (!isLeaving) t.is(exhausted, !(each.change in stateLimits))
  })

test('PROOF-55: src/check/README.md counts the changes as they are classified', (t) => {
  t.deepEqual(figuresOf('unsafe changes'), sumsOf(changes.filter(isUnsafe).map(outcomeOf)))
  t.deepEqual(figuresOf('safe changes'), sumsOf(changes.filter((each) => !isUnsafe(each)).map(outcomeOf)))
})
