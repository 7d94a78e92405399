/** Each guard of the protocol with changing members is needed. The evidence is runs from the start, so no solver is involved. */
// runner: computes
import test from 'ava'
import type { Claims } from '../../../spec/proof/argument.js'
import { changingZab } from '../../../spec/proof/changing-proof.js'
import { after, type Arguments, holds, type State } from '../../../spec/proof/evaluate.js'
import { example, exampleWorld, runScript } from '../../../src/check/proof/changing-example.js'
import { sampleOf } from '../../support/runs.js'
import { guards, withGuard } from './changing-guards.js'

const { steps, lemmas, consequences, guarantees } = changingZab
const { states } = runScript(changingZab, example)
const falseIn = (state: State, claims: Claims) =>
  Object.keys(claims).filter((name) => !holds(claims[name]!.holds, exampleWorld, state))

test('PROOF-100 to PROOF-115, PROOF-117: the evaluator finds all that is proved in the states of the example', (t) => {
  for (const state of sampleOf(states, 10))
    t.deepEqual(falseIn(state, { ...lemmas, ...consequences, ...guarantees }), [])
})

const proposed = 'lead 1 3 2; sync 1 1 2 3 4 5; decide 10; reconfigure 1 11 1'
const changed = `${proposed}; log 11 2 3 4; decide 11`
const written = 'propose 1 12; log 12 3 4; decide 12'
const accidents = [
  ['commit', 'hasNewQuorum', `${proposed}; log 11 2 3; decide 11; learn 11 4; lead 2 4 5`],
  ['commit', 'hasOldQuorum', `${proposed}; log 11 3 4; decide 11; lead 2 1 2`],
  [
    'reconfigure',
    'isAlone',
    `${proposed}; reconfigure 1 12 2; log 11 2 3 4; decide 11; learn 11 1 2 4; log 12 1 2; decide 12; lead 2 4 5`,
  ],
  ['endDiscovery', 'hasNewQuorum', `${changed}; lead 2 2 1; learn 11 3 4; ${written}`],
  ['endDiscovery', 'hasOldQuorum', `${proposed}; log 11 3; lead 2 3 4; lead 2 1 2`],
  ['activate', 'isCommitted', `${proposed}; learn 11 4; lead 2 4 5; lead 2 1 2`],
  ['promise', 'isNotNewer', `${changed}; learn 11 3 4; ${written}; lead 2 2 1 4 5`],
  ['acknowledge', 'hasActivated', `${changed}; learn 11 3; ${written}; lead 2 2 1 4 5`],
  ['see', 'keepsPending', `${changed}; reconfigure 1 12 2; see 2 1 2; lead 2 2 1; learn 11 4; lead 2 4 5`],
  ['skip', 'isCommitted', `${changed}; reconfigure 1 12 2; skip 2 12; lead 2 2 1; learn 11 4; lead 2 4 5`],
  [
    'writeCurrentEpoch',
    'hasBeginning',
    `${changed}; lead 2 2 1 4 5; see 5 2 1; writeCurrentEpoch 5 2; learn 11 5; lead 3 5 4`,
  ],
] as const

for (const [step, guard, script] of accidents)
  test(`without the guard ${guard} of ${step}, changing members lose a write or get two leaders`, (t) => {
    t.true(runScript(changingZab, script).refusal?.endsWith(steps[step]!.guards[guard]!.says))
    const run = runScript(withGuard(step, guard), script)
    t.is(run.refusal, undefined)
    t.regex(falseIn(run.states.at(-1)!, guarantees).join(), /oneLeader|leadersAreComplete/)
  })

const unlogged = `${proposed}; see 2 1 1; lead 2 2 1 4 5`
const skipping = `${unlogged}; sync 2 1 2 4 5; decide 20; learn 20 1 2 4 5; see 4 2 2; lead 3 4 5 1 2`
const situations = [
  // A leader has a pending configuration without its log entry. Later, server 3 knows only the one after it.
  unlogged,
  `${skipping}; sync 3 1 2 4 5; decide 30; propose 3 31; accept 3 3; see 3 3 2`,
  // Server 4 leaves an epoch before it acknowledges a write.
  `${changed}; propose 1 12; copy 4 1 12; lead 2 2 1 4 5; learn 11 4`,
  ...accidents.map(([, , script]) => script),
]
const reachable = [...situations.map((script) => runScript(changingZab, script).states.at(-1)!), ...states]

for (const { step: name, guard, neededBy } of guards)
  test(`with changing members, the lemma ${neededBy} needs the guard ${guard} of ${name}`, (t) => {
    const step = steps[name]!
    const choices = step.parameters.reduce<readonly Arguments[]>(
      (all, { name, sort }) =>
        all.flatMap((given) => exampleWorld.elements[sort]!.map((value) => ({ ...given, [name]: value }))),
      [{}],
    )
    const conditions = Object.entries(step.guards)
    const breaks = (state: State, given: Arguments) =>
      conditions.every(
        ([each, condition]) => holds(condition.holds, exampleWorld, state, given) === (each !== guard),
      ) && !holds(lemmas[neededBy]!.holds, exampleWorld, after(step, exampleWorld, state, given))
    t.true(reachable.some((state) => choices.some((given) => breaks(state, given))))
  })
