/** The tools for mutants: patches are applied, and verdicts are read correctly. */
import test from 'ava'
import {
  applyMutant,
  asClientsSee,
  builtFile,
  distinctMutants,
  MutantError,
  type Mutant,
  withoutExcuse,
} from '../../../tools/mutants/mutant.js'
import { subsystemOf } from '../../../tools/mutants/subsystems.js'
import { runSuite } from '../../../tools/mutants/suite.js'
import { formatScores, formatTable, resultText, scoreSubsystems } from '../../../tools/mutants/table.js'

const mutant: Mutant = {
  id: 'check-skipped',
  file: 'src/a/b.ts',
  find: 'version !== expected',
  replace: 'false',
  rules: ['LAMP-1'],
}

test('a patch replaces its one place', (t) => {
  t.is(applyMutant(mutant, 'if (version !== expected) fail()'), 'if (false) fail()')
  t.is(builtFile(mutant), 'dist/src/a/b.js')
})

test('a patch that no longer fits says which, where and how often', (t) => {
  const none = t.throws(() => applyMutant(mutant, 'nothing'), { instanceOf: MutantError })
  t.regex(none.message, /check-skipped.*0 times in dist\/src\/a\/b\.js/)
  const two = t.throws(() => applyMutant(mutant, 'version !== expected; version !== expected'))
  t.regex(two.message, /2 times/)
  t.throws(() => applyMutant({ ...mutant, replace: mutant.find }, mutant.find), {
    message: /changes nothing/,
  })
})

test('the verdict is the first test that fails', async (t) => {
  const verdictOf = (output: string) =>
    runSuite('.', { program: ['-p', JSON.stringify(output)], seconds: 100, seed: 1 })
  const passing = '  ✔ a\n  - [skip] b\n'
  t.like(await verdictOf(passing), { outcome: 'passed', tests: 1 })
  t.like(await verdictOf(`${passing}  ✘ [fail]: c › LAMP-1: d\n  ✘ [fail]: e`), { by: 'c › LAMP-1: d' })
})

test('the table names survivors and counts them', (t) => {
  const rows = [
    { mutant, verdict: { outcome: 'failed', by: 'c', seconds: 1 } },
    { mutant, verdict: { outcome: 'passed', tests: 3, seconds: 2 } },
    {
      mutant: { ...mutant, survives: 'no client can tell' },
      verdict: { outcome: 'passed', tests: 3, seconds: 2 },
    },
  ] as const
  const text = formatTable(rows)
  t.true(text.endsWith('3 mutants: 1 killed, 1 survive with a reason, 1 unnoticed'))
  t.regex(text, /NOTHING: it survives/)
  t.is(resultText(rows[2]), 'survives: no client can tell')
})

test('a reason why clients see nothing counts for clients alone, and is wrong where they do', (t) => {
  const unseen = { ...mutant, unseen: 'it is about our log' }
  const passed = { outcome: 'passed', tests: 3, seconds: 2 } as const
  const failed = { outcome: 'failed', by: 'c', seconds: 1 } as const
  t.is(resultText({ mutant: unseen, verdict: passed }), 'NOTHING: it survives')
  t.is(resultText({ mutant: asClientsSee(unseen), verdict: passed }), 'survives: it is about our log')
  t.regex(resultText({ mutant: asClientsSee(unseen), verdict: failed }), /^c .*no longer is one/)
  t.is(asClientsSee(mutant), mutant)
})

test('a mutant belongs to its folder, and in server and tree to the subsystem of its rule', (t) => {
  const of = (file: string, ...rules: string[]) => subsystemOf({ ...mutant, file, rules })
  t.is(of('src/core/broadcast/commits.ts', 'SERVICE-n'), 'broadcast')
  t.is(of('src/server/core.ts', 'SERVICE-n', 'SESSION-n'), 'session')
  t.is(of('src/core/tree/prepare.ts', 'TREE-n'), 'tree')
  t.is(of('src/server/storage/recovery.ts', 'BROADCAST-n'), 'storage')
})

test('the score of a model test counts each patch once, and accepts no excuse', (t) => {
  const excused = { ...mutant, replace: 'true', survives: 'no client can tell' }
  const [first, second, ...others] = distinctMutants([mutant, { ...mutant, id: 'again' }, excused])
  t.deepEqual([first, second, others], [mutant, excused, []])
  const score = (survivor: Mutant) =>
    formatScores(
      scoreSubsystems([
        { mutant, verdict: { outcome: 'hung', seconds: 9 } },
        { mutant: survivor, verdict: { outcome: 'passed', tests: 3, seconds: 2 } },
      ]),
    )
  t.is(score(excused), 'a: 1 of 1 killed (100 %), and 1 survive with a reason')
  t.is(score(withoutExcuse(excused)), 'a: 1 of 2 killed (50 %)')
})
