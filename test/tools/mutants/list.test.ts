/** The list of mutants: each patch still matches the build, and the result is a valid program. */
// runner: computes
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { transformSync } from 'esbuild'
import { mutants } from '../../../tools/mutants/list/index.js'
import { peerMutants } from '../../../tools/mutants/list/peers.js'
import { applyMutant, builtFile } from '../../../tools/mutants/mutant.js'
import { exactMutants } from '../../../tools/mutants/list/exact.js'
import { keeperDifferences } from '../../../tools/mutants/list/keeper.js'

const checkout = join(import.meta.dirname, '..', '..', '..', '..')

test('there are at least forty, each with an id of its own', (t) => {
  t.true(mutants.length >= 40, `${mutants.length}`)
  t.is(new Set(mutants.map(({ id }) => id)).size, mutants.length)
})

test('each patch fits the built file once, and leaves a program behind', (t) => {
  const problems = [...mutants, ...peerMutants, ...keeperDifferences, ...exactMutants.flat()].flatMap(
    (mutant) => {
      try {
        const text = applyMutant(mutant, readFileSync(join(checkout, builtFile(mutant)), 'utf8'))
        transformSync(text, { logLevel: 'silent' })
        return []
      } catch (error) {
        return [(error as Error).message]
      }
    },
  )
  t.deepEqual(problems, [])
})
test('each says which rules it breaks', (t) => {
  t.deepEqual(
    mutants.filter(({ rules }) => rules.length === 0).map(({ id }) => id),
    [],
  )
})

test('each mutant names only test files that exist', (t) => {
  const named = mutants.flatMap(({ tests }) => tests ?? []).filter((file) => !file.includes('*'))
  t.true(named.length > 20)
  t.deepEqual(
    named.filter((file) => !existsSync(join(checkout, file))),
    [],
  )
})
