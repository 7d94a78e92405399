/** `docs/importing.md`: its example of the broadcast core runs, and replicates. */
import { execFileSync } from 'node:child_process'
import test from 'ava'

test('the program replicates its list to both learners', (t) => {
  const printed = execFileSync(process.execPath, ['docs/examples/replicated-list.mjs'], { encoding: 'utf8' })
  t.is(printed, `${'in sync, epoch 1\n'.repeat(3)}[ [ 'hello' ], [ 'hello' ] ]\n`)
})
