/** A wrong argument proves nothing about changing members. */
// runner: alone
import { spawnSync } from 'node:child_process'
import test, { type ExecutionContext } from 'ava'
import type { Argument, Claim } from '../../../spec/proof/argument.js'
import { changingZab } from '../../../spec/proof/changing-proof.js'
import { firstConfig, ghosts, newConfig, origin, started } from '../../../spec/proof/changing-state.js'
import { holds } from '../../../spec/proof/evaluate.js'
import {
  all,
  and,
  Epoch,
  type Formula,
  no,
  reads,
  same,
  Server,
  set,
  some,
  Zxid,
} from '../../../spec/proof/logic.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { Z } from '../../../spec/proof/zab-steps.js'
import { openSolver } from '../../../src/check/io/solver/solvers.js'
import { arguedObligations } from '../../../src/check/proof/argued-obligations.js'
import { exampleWorld, findFlawInExample } from '../../../src/check/proof/changing-example.js'
import { detailsOf } from '../../../src/check/proof/format-proof.js'
import { prove } from '../../../src/check/proof/prove.js'
import { scriptOf, type Solver } from '../../../src/check/proof/smt-lib.js'
import { ifInstalled, rotate } from '../../support/skips.js'
import { guards, withGuard } from './changing-guards.js'

const withZ3 = ifInstalled(spawnSync('z3', ['--version']).status === 0, 'z3', test.serial)
const { steps, lemmas, axioms } = changingZab

/** The first answer other than `unsat`, among some obligations. */
async function solve(t: ExecutionContext, argument: Argument, names: RegExp): Promise<string> {
  t.timeout(600_000)
  const solver = await openSolver('z3')
  t.teardown(() => solver.close())
  for (const obligation of arguedObligations(argument).filter(({ name }) => names.test(name))) {
    const answer = (await solver.solve(scriptOf(argument, obligation), 0)).trim()
    if (answer !== 'unsat') return answer
  }
  return 'unsat'
}

const claim = (holds: Formula): Claim => ({ rule: 'MINE-1', says: 'so', holds, by: [] })
const claiming = (holds: Formula, how: Partial<Claim>): Argument => ({
  ...changingZab,
  consequences: { mine: { ...claim(holds), ...how }, ...changingZab.consequences },
})

test('PROOF-120: a claim relies neither on itself, nor on a later claim, nor on that of a step', (t) => {
  for (const name of ['mine', 'noGap', 'isFresh'])
    t.throws(() => arguedObligations(claiming(no, { by: [name] })), {
      message: /no axiom, lemma or earlier claim/,
    })
})

test('PROOF-121: only a statement about all values of one sort has instances', (t) => {
  for (const name of ['hasItems', 'itemsAreInOrder', 'firstHasQuorum'])
    t.throws(() => arguedObligations(claiming(no, { at: () => [[name, origin]] })), {
      message: /has no instance/,
    })
})

test('PROOF-122: induction needs all values of one ordered sort', (t) => {
  for (const holds of [no, all([Server], () => no), all([Zxid, Zxid], same), some([Epoch], started)])
    t.throws(() => arguedObligations(claiming(holds, { byInduction: true })), { message: /induction needs/ })
})

test('PROOF-122: induction assumes the claim for exactly the smaller values', (t) => {
  const argument = claiming(all([Epoch], started), { byInduction: true })
  const { premises, constants } = arguedObligations(argument).find(({ name }) => name.endsWith('mine'))!
  const isAssumed = (epochs: readonly number[]) =>
    holds(and(...premises), exampleWorld, { started: epochs }, { [constants![0]!.name]: 2 })
  t.true(isAssumed([0, 1]))
  t.false(isAssumed([1, 2, 3, 4]))
})

withZ3('PROOF-71: the start with changing members has no false lemma', async (t) => {
  t.is(
    await solve(
      t,
      { ...changingZab, lemmas: { ...lemmas, mine: claim(all([Epoch], started)) } },
      /start-has-mine/,
    ),
    'sat',
  )
})

withZ3('PROOF-63: a step that rewrites the configuration of a commit is refuted', async (t) => {
  const skip = { ...steps['skip']!, updates: [set(newConfig, Z, firstConfig)] }
  t.is(await solve(t, { ...changingZab, steps: { skip } }, /skip-keeps-all-committed/), 'sat')
})

// `changing-guards.long.test.ts` has a counterexample for each, so a proof would show a fault of the prover.
for (const [declare, { step, guard, neededBy }] of rotate(withZ3, guards, 12))
  declare(`changing members are not proved without the guard ${guard} of ${step}`, async (t) =>
    t.regex(
      await solve(t, withGuard(step, guard), new RegExp(`-${step}-(implies-|keeps-${neededBy}$)`)),
      /^(sat|unknown)$/,
    ),
  )

const refuting = (name?: string): Solver => ({
  name: 'the solver',
  width: 1,
  solve: (script) => Promise.resolve(script.startsWith(`; ${name}:`) ? 'sat' : 'unsat'),
})

test('a failed obligation about changing members decides the verdict, and is named', async (t) => {
  const name = 'changing-endDiscovery-implies-knowsAll'
  const proof = await prove(zab, refuting(name), undefined, changingZab)
  t.is(proof.verdict, 'refuted')
  t.true(detailsOf(proof, zab)[0]!.startsWith(name))
})

test('PROOF-123: a false axiom, an impossible step or an untaken one is vacuous', async (t) => {
  t.is(findFlawInExample(changingZab), undefined)
  t.regex(findFlawInExample({ ...changingZab, axioms: { ...axioms, mine: claim(no) } })!, /MINE-1/)
  t.regex(
    findFlawInExample({ ...changingZab, steps: { ...steps, mine: steps['see']! } })!,
    /never takes the step mine/,
  )
  t.like(await prove(zab, refuting(), undefined, withGuard('skip', 'isCommitted', no)), {
    verdict: 'vacuous',
  })
})

test('the mapping may leave out the ghosts, since no guard and no other variable depends on them', (t) => {
  const formulas = Object.values(steps).flatMap(({ guards, effects, updates = [] }) => [
    ...Object.values(guards).map(({ holds }) => holds),
    ...effects
      .filter(({ relation }) => !ghosts.includes(relation))
      .map(({ relation, first, sort, holds }) =>
        and({ is: 'fact', relation, terms: first }, all([sort], holds)),
      ),
    ...updates
      .filter(({ field }) => !ghosts.includes(field))
      .map(({ owner, value, when }) => and(same(owner, value), when)),
  ])
  t.deepEqual(
    ghosts.filter((id) => formulas.some((each) => reads(each, id))),
    [],
  )
})
