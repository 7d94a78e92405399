/** The prover refuses a proof for changing members that assumes something unproved, whatever the solver answers. */
// runner: computes
import test from 'ava'
import type { Argument, Claim } from '../../../spec/proof/argument.js'
import { changingZab } from '../../../spec/proof/changing-proof.js'
import * as s from '../../../spec/proof/changing-state.js'
import { Q } from '../../../spec/proof/changing-steps.js'
import {
  add,
  all,
  type AnySort,
  Config,
  Epoch,
  type Formula,
  implies,
  member,
  Offer,
  parameter,
  Quorum,
  same,
  Server,
  set,
  some,
  upTo,
  yes,
  Zxid,
} from '../../../spec/proof/logic.js'
import type { Step } from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { E, N, Z } from '../../../spec/proof/zab-steps.js'
import { prove } from '../../../src/check/proof/prove.js'
import { inGate } from '../../support/skips.js'

type Change = Partial<Argument>

const agreeing = { name: 'the solver', width: 1, solve: () => Promise.resolve('unsat') }
const proveWith = (change: Change) => prove(zab, agreeing, undefined, { ...changingZab, ...change })

const { axioms, lemmas, steps, guarantees } = changingZab
const claim = (holds: Formula): Claim => ({ rule: 'MINE-1', says: 'so', holds, by: [] })
const axiom = (holds: Formula): Change => ({ axioms: { ...axioms, mine: claim(holds) } })
const lemma = (mine: Claim): Change => ({ lemmas: { ...lemmas, mine } })
const commit = (change: Partial<Step<AnySort>>): Change => ({
  steps: { ...steps, commit: { ...steps['commit']!, ...change } },
})

for (const [subject, holds] of Object.entries({
  'a relation': all([Zxid], (z) => implies(s.item(z), s.committed(z))),
  'a relation at 0': s.committed(s.origin),
  'a field': all([Server], (n) => some([Quorum], (q) => s.quorumOf(s.active(n), q))),
  offers: all([Offer, Offer], same),
  epochs: some([Epoch], (last) => all([Epoch], (e) => upTo(e, last))),
  versions: some([Config], (last) => all([Config], (c) => upTo(c, last))),
}))
  test(`PROOF-61: with changing members, an axiom about ${subject} is refused`, async (t) => {
    await t.throwsAsync(proveWith(axiom(holds)), { message: /axiom mine .*PROOF-61/ })
  })

const slips: Readonly<Record<string, readonly [Change, RegExp]>> = {
  'a state that is called fixed': [{ fixed: ['quorumOf', 'leads'] }, /changes leads/],
  'a step that changes quorums': [
    commit({ effects: [add(s.quorumOf, s.firstConfig, Q)] }),
    /changes quorumOf/,
  ],
  'an axiom about quorums that are not fixed': [{ fixed: [] }, /axiom quorumsMeet/],
  'an axiom about a parameter': [axiom(member(N, Q)), /N is no parameter/],
  'a lemma about a parameter': [lemma(claim(s.committed(Z))), /Z is no parameter/],
  'a guard about the variable of a goal': [
    commit({ guards: { mine: { ...claim(s.item(parameter('any0', Zxid))), neededBy: '' } } }),
    /any0 is no parameter/,
  ],
  'a claim about the parameter of another step': [
    { claims: { commit: { mine: claim(member(N, Q)) } } },
    /N is no parameter/,
  ],
  'an instance for a bound variable': [
    lemma({ ...claim(yes), at: () => [['hasCause', parameter('z0', Zxid)]] }),
    /z0 is no parameter/,
  ],
  'a parameter with the name of a variable': [commit({ parameters: [parameter('last', Zxid)] }), /capital/],
  'two effects on a relation': [commit({ effects: [add(s.item, Z), add(s.item, Z)] }), /two effects assign/],
  'two effects on a field': [
    commit({ updates: [set(s.lastItem, E, Z), set(s.lastItem, E, Z)] }),
    /two effects set/,
  ],
  'a name of two lines': [{ lemmas: { ...lemmas, 'a\nb': claim(yes) } }, /letters and digits/],
  'a removed step': [{ steps: {} }, /can't be removed/],
  'a weaker guarantee': [{ guarantees: { ...guarantees, durability: claim(yes) } }, /durability/],
  'a removed record': [{ records: {} }, /one of the records/],
}

for (const [slip, [change, message]] of Object.entries(slips))
  test(`PROOF-60: with changing members, ${slip} is refused`, async (t) => {
    await t.throwsAsync(proveWith(change), { message })
  })

inGate(test)('PROOF-61: with changing members, an axiom about quorums narrows the claim', async (t) => {
  const allHaveQuorums = all([Config], (c) => some([Quorum], (q) => s.quorumOf(c, q)))
  t.like(await proveWith(axiom(allHaveQuorums)), { verdict: 'proved', hasOwnAxioms: true })
  t.like(await proveWith({}), { verdict: 'proved', hasOwnAxioms: undefined })
})
