/** Generated mutants: each is a valid program that differs from the build, and the seed chooses the sample. */
// runner: computes
import { globSync, readFileSync } from 'node:fs'
import test from 'ava'
import { transformSync } from 'esbuild'
import { generateMutants, sampleMutants } from '../../../tools/mutants/generate.js'
import { applyMutant, builtFile } from '../../../tools/mutants/mutant.js'
import { quickTestsOf, subsystemOf } from '../../../tools/mutants/subsystems.js'

test('generated mutants change the built file, and compile', async (t) => {
  const mutants = await generateMutants('watcher')
  t.true(mutants.length > 100)
  t.is(new Set(mutants.map(({ id }) => id)).size, mutants.length)
  for (const mutant of mutants) {
    const built = readFileSync(builtFile(mutant), 'utf8')
    const mutated = applyMutant(mutant, built)
    t.not(mutated, built, mutant.id)
    t.notThrows(() => transformSync(mutated, { logLevel: 'silent' }), mutant.id)
  }
  t.is(sampleMutants(mutants, 20, 1).length, 20)
  t.deepEqual(sampleMutants(mutants, 20, 1), sampleMutants(mutants, 20, 1))
  t.notDeepEqual(sampleMutants(mutants, 20, 1), sampleMutants(mutants, 20, 2))
})

test('each generated mutant has quick tests, and none changes only the rule that a transition names', async (t) => {
  const mutants = await generateMutants('broadcast')
  const subsystems = new Set(mutants.map(subsystemOf))
  t.deepEqual(subsystems, new Set(['broadcast', 'hosted']))
  for (const [files] of [...subsystems].flatMap(quickTestsOf)) t.true(globSync(files!).length > 0, files)
  t.deepEqual(
    mutants.filter(({ find }) => find.startsWith('{ rule:')),
    [],
  )
})
