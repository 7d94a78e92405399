/** What is no proof, whatever a solver answers. */
// runner: computes
import test from 'ava'
import { all, and, Epoch, EpochQuorum, member, no, not, Server, some } from '../../../spec/proof/logic.js'
import { changedProtocol, type ProtocolChange } from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { disk, E, history, N, started, Z } from '../../../spec/proof/zab-steps.js'
import { headlineOf } from '../../../src/check/proof/format-proof.js'
import { contradictionIn } from '../../../src/check/proof/example-run.js'
import { prove } from '../../../src/check/proof/prove.js'
import type { Solver } from '../../../src/check/proof/smt-lib.js'
import { inGate } from '../../support/skips.js'

/** Gives one answer for one obligation, and `unsat` for all others. */
const answering = (answer: string, name = 'copy-keeps-acksStay'): Solver => ({
  name: 'the solver',
  width: 2,
  solve: (script) =>
    Promise.resolve(script.includes(name) && !script.includes('QF_UFLIA') ? answer : 'unsat\n'),
})

test('unknown is never proved', async (t) => {
  t.like(await prove(zab, answering('unknown\n')), {
    verdict: 'unknown',
    obligation: { name: 'copy-keeps-acksStay' },
  })
})

test('sat refutes, also without a small state', async (t) => {
  t.like(await prove(zab, answering('sat\n')), { verdict: 'refuted', counterexample: [] })
})

test('unsat after an error, and no answer at all, are errors', async (t) => {
  for (const answer of ['(error "line 3: unknown constant")\nunsat\n', ''])
    await t.throwsAsync(prove(zab, answering(answer)), {
      message: /can't solve the obligation copy-keeps-acksStay/,
    })
})

inGate(test)(
  'a protocol that meets no axiom, or that can never take a step or commit, is not proved',
  async (t) => {
    const never = { says: 'never', holds: no, neededBy: 'acksStay' }
    const empty = all([Server, EpochQuorum], (n, q) => not(member(n, q)))
    const changes: readonly (readonly [ProtocolChange, RegExp])[] = [
      [
        { axioms: { empty: { rule: 'MINE-1', says: 'quorums are empty', holds: empty } } },
        /the axioms hold in none/,
      ],
      [{ steps: { truncate: { guards: { never } } } }, /takes the step PROOF-23/],
      [{ steps: { commit: { effects: [] } } }, /takes the step PROOF-28/],
      [
        { steps: { endDiscovery: { guards: { once: { ...never, holds: not(some([Epoch], started)) } } } } },
        /two leaders/,
      ],
    ]
    for (const [change, found] of changes) {
      const proof = await prove(changedProtocol(zab, change), answering('unsat\n'))
      t.regex(proof.verdict === 'vacuous' ? proof.found : proof.verdict, found)
    }
    t.is(contradictionIn(zab), undefined)
  },
)

test('a change with a wrong name is refused, with the names that exist', (t) => {
  const wrong: readonly (readonly [unknown, RegExp])[] = [
    [{ guarantees: { durability: null } }, /guarantees is no key; there are axioms, steps, lemmas/],
    [{ steps: { comit: {} } }, /comit is no step; there are accept/],
    [{ steps: { commit: { guards: { hasQorum: null } } } }, /hasQorum is no guard of the step commit/],
    [{ lemmas: { mine: { rule: 'MINE-1', says: 'so', holds: true } } }, /the lemma mine needs .* a formula/],
  ]
  for (const [change, message] of wrong)
    t.throws(() => changedProtocol(zab, change as ProtocolChange), { message })
})

test('PROOF-61: an axiom about the state is refused, and one about quorums narrows the claim', async (t) => {
  const moved = zab.lemmas['acksStay']!
  await t.throwsAsync(prove(changedProtocol(zab, { axioms: { moved } }), answering('unsat')), {
    message: /the axiom moved is about the state/,
  })
  const unanimous = { ...moved, holds: all([Server, EpochQuorum], member) }
  t.regex(
    headlineOf(await prove(changedProtocol(zab, { axioms: { unanimous } }), answering('unsat'))),
    /in ensembles that meet its own axioms$/,
  )
})

test('PROOF-64: a step that needs a fault is not vacuous', (t) => {
  const mine = { says: 'N has diverged', holds: and(disk(N, Z), not(history(E, Z))), neededBy: 'acksStay' }
  t.is(contradictionIn(changedProtocol(zab, { steps: { truncate: { guards: { mine } } } })), undefined)
})
