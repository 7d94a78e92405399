/** Each import gets its own mutants. */
import test from 'ava'
import { importMutated } from '../../../tools/mutants/import-mutated.js'
import type { Mutant } from '../../../tools/mutants/mutant.js'

test('two imports with as many mutants and the same last one stay distinct', async (t) => {
  const file = 'src/conform/suite/skip.ts'
  const last: Mutant = { id: 'last', file, find: ': ${cause}`', replace: '! ${cause}`', rules: [] }
  const describeWith = async (replace: string) => {
    const first: Mutant = { id: replace, file, find: '`not reached', replace: `\`${replace}`, rules: [] }
    const mutated = await importMutated('dist/src/conform/suite/skip.js', first, last)
    return (mutated as { notReached: (cause: string) => { text: string } }).notReached('x').text
  }
  t.deepEqual([await describeWith('one'), await describeWith('two')], ['one! x', 'two! x'])
})
