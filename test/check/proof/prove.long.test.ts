/** The proof with real solvers: it holds, nothing in it is superfluous, and mistakes are refuted with a small state. */
// runner: alone
import { execFile, spawnSync } from 'node:child_process'
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import test, { type ExecutionContext } from 'ava'
import { assign, no } from '../../../spec/proof/logic.js'
import { changedProtocol, type ProtocolChange } from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { committed, E, history, leads, N, started } from '../../../spec/proof/zab-steps.js'
import { openSolver, type SolverName } from '../../../src/check/io/solver/solvers.js'
import { obligationsOf } from '../../../src/check/proof/obligations.js'
import { discharge, type Proof, prove } from '../../../src/check/proof/prove.js'
import { cliPath, runCli } from '../../support/cli.js'
import { temporaryFolder } from '../../support/folders.js'
import { sampleOf } from '../../support/runs.js'
import { atNight, ifInstalled, onPosix, rotate } from '../../support/skips.js'
import { withFakeZ3 } from './fake-z3.js'
import { mistakes } from './mistakes.js'

const has = (program: string) => spawnSync(program, ['--version']).status === 0
const withZ3 = ifInstalled(has('z3'), 'z3', test.serial)
const withCvc5 = ifInstalled(has('cvc5'), 'cvc5', test.serial)

async function solverFor(t: ExecutionContext, name: SolverName) {
  t.timeout(600_000)
  const solver = await openSolver(name)
  t.teardown(() => solver.close())
  return solver
}

/** The first failure among the obligations of one lemma. */
async function failureOf(
  t: ExecutionContext,
  change: ProtocolChange,
  names: RegExp,
  name: SolverName = 'z3',
) {
  const [protocol, solver] = [changedProtocol(zab, change), await solverFor(t, name)]
  for (const obligation of obligationsOf(protocol).filter(({ name, goal }) =>
    names.test(`${name} ${goal.rule}`),
  )) {
    const failure = await discharge(protocol, obligation, solver)
    if (failure !== undefined) return failure
  }
  return undefined
}

const isRefuted = (proof: Proof | undefined) =>
  proof?.verdict === 'refuted' && proof.counterexample.length > 0

const zoospec = (...args: string[]) =>
  new Promise<{ code: unknown; text: string }>((resolve) =>
    execFile(process.execPath, [cliPath, ...args], (error, out, aside) =>
      resolve({ code: error?.code ?? 0, text: out + aside }),
    ),
  )

test.serial(
  'PROOF-10 to PROOF-12, PROOF-20 to PROOF-28, PROOF-30 to PROOF-41, PROOF-70 to PROOF-73, PROOF-80 to PROOF-91, PROOF-116: prove needs nothing but npm ci',
  async (t) => {
    t.timeout(600_000)
    const { code, text } = await zoospec('prove')
    t.is(code, 0, text)
    t.regex(
      text,
      /^proved: the abstract protocol[^]*BROADCAST-77[^]*not proved[^]*changing members[^]*RECONFIGURATION-80[^]*z3-solver/,
    )
  },
)

withZ3('z3 discharges the written obligations, and none of an earlier run is left', async (t) => {
  t.timeout(600_000)
  const folder = temporaryFolder(t)
  for (const name of ['copy-keeps-anEarlierLemma', 'changing-copy-implies-anEarlierClaim'])
    writeFileSync(join(folder, `${name}.smt2`), '(check-sat)')
  const { code, text } = await zoospec('prove', '--solver', 'z3', '--out', folder, '--json')
  t.is(code, 0, text)
  const files = readdirSync(folder)
  t.like(JSON.parse(text.split('\n')[0]!), { verdict: 'proved', obligations: files.length })
  for (const file of sampleOf(files))
    t.is((await promisify(execFile)('z3', [join(folder, file)])).stdout, 'unsat\n', file)
})

withCvc5('cvc5 proves it too', async (t) =>
  t.is((await prove(zab, await solverFor(t, 'cvc5'))).verdict, 'proved'),
)

atNight(withCvc5)('cvc5 proves it for changing members too', async (t) => {
  t.timeout(600_000)
  const { code, text } = await zoospec('prove', '--solver', 'cvc5')
  t.is(code, 0, text)
})

for (const [declare, [mistake, [change, lemma]]] of rotate(withZ3, Object.entries(mistakes), 3))
  declare(`${lemma} fails if ${mistake}`, async (t) =>
    t.true(isRefuted(await failureOf(t, change, new RegExp(lemma)))),
  )

const guards = Object.entries(zab.steps).flatMap(([step, { guards }]) =>
  Object.entries(guards).map(([guard, { neededBy }]) => ({ step, guard, neededBy })),
)
for (const [declare, { step, guard, neededBy }] of rotate(withZ3, guards, 3))
  declare(`the lemma ${neededBy} needs the guard ${guard} of ${step}`, async (t) => {
    const change = { steps: { [step]: { guards: { [guard]: null } } } }
    t.true(isRefuted(await failureOf(t, change, new RegExp(`^${step}-keeps-${neededBy} `))))
  })

for (const [declare, lemma] of rotate(withZ3, Object.keys(zab.lemmas), 11))
  declare(`the proof needs the lemma ${lemma}`, async (t) =>
    t.true(
      isRefuted(await prove(changedProtocol(zab, { lemmas: { [lemma]: null } }), await solverFor(t, 'z3'))),
    ),
  )

for (const [declare, name] of [
  [test.serial, 'z3-solver'],
  [withCvc5, 'cvc5'],
] as const)
  declare(`${name} refutes a mistake with a state and a step in the spec's words`, async (t) => {
    const failure = await failureOf(t, mistakes['TRUNC cuts a commit']![0], /^truncate-keeps-commits/, name)
    t.regex(
      failure?.verdict === 'refuted' ? failure.counterexample.join('\n') : '',
      /epoch 1 has committed write 1[^]*removes write 1 and all later writes from its disk \(PROOF-23\)[^]*- server \d, in epoch 1, has acknowledged write 1/,
    )
  })

withZ3('the example of a changed abstract protocol is proved', async (t) => {
  t.timeout(600_000)
  const { code, text } = await zoospec(
    'prove',
    '--solver',
    'z3',
    '--variant',
    'docs/examples/witness-proved.ts',
  )
  t.is(code, 0, text)
})

withZ3('PROOF-63: a step that erases a record is refuted', async (t) => {
  const never = () => no
  for (const effect of [
    assign(leads, [N], never),
    assign(started, [], never),
    assign(history, [E], never),
    assign(committed, [E], never),
  ])
    t.true(
      isRefuted(await failureOf(t, { steps: { accept: { effects: [effect] } } }, /^accept.*PROOF-63/)),
      effect.relation,
    )
})

onPosix(test.serial)('PROOF-67: unsat from a solver that then fails is no answer', (t) => {
  for (const [end, named] of [
    ['exit 7', 'exit code 7'],
    ['kill -9 $$', 'signal SIGKILL'],
  ]) {
    const { status, stderr } = runCli(['prove', '--solver', 'z3'], withFakeZ3(t, `echo unsat; ${end}`))
    t.is(status, 2)
    t.regex(stderr, new RegExp(`^z3 ended with ${named}, so its answer doesn't count`, 'm'))
  }
})
