// runner: computes
import test from 'ava'
import type { ScenarioOutcome } from '../../../src/conform/real/io/run-scenario.js'
import { scenarioResult } from '../../../src/conform/real/io/scenario-result.js'
import { findNotTested } from '../../../src/conform/suite/report/not-tested.js'

function findGaps(matches: readonly string[], restarted: readonly number[]) {
  const steps = matches.map((as) => ({ text: '', match: { as, why: '' } }))
  const outcome = { steps, broken: null, exited: [], restarted } as unknown as ScenarioOutcome
  const { rules, unchecked } = findNotTested([scenarioResult('a.txt', outcome, 0)])
  return { unchecked, isLivenessTested: !rules.includes('BROADCAST-85') }
}

test('a passed scenario names its unmatched steps and its restarts', (t) => {
  t.deepEqual(findGaps(['same'], []), { unchecked: undefined, isLivenessTested: true })
  t.deepEqual(findGaps(['same', 'other', 'none'], [2]), {
    unchecked: [
      "a.txt: the steps that the servers didn't take as written: 2, 3",
      'a.txt: whether server 2 would have served without a restart',
    ],
    isLivenessTested: false,
  })
})
