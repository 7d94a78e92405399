/** A build removes the outputs of deleted sources. */
// runner: computes
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import test from 'ava'
import { removeStaleOutput } from '../../../tools/build/stale-output.js'
import { temporaryFolder } from '../../support/folders.js'

test('what was compiled from a moved test goes, all else stays', (t) => {
  const checkout = temporaryFolder(t)
  const write = (...files: string[]) => {
    for (const file of files) {
      mkdirSync(dirname(join(checkout, file)), { recursive: true })
      writeFileSync(join(checkout, file), '')
    }
  }
  write('test/core/tree/new.test.ts', 'src/cli/main.ts', 'tools/build/old-names.json')
  writeFileSync(join(checkout, 'tools/build/old-names.json'), '{ "spec/tree/old": "spec/tree/new" }')
  const kept = [
    'dist/test/core/tree/new.test.js',
    'dist/src/cli/main.js',
    'dist/src/cli/main.d.ts',
    'dist/site/pages.js',
    'dist/spec/tree/old.js',
    'dist/spec/tree/old.d.ts',
  ]
  const gone = ['dist/test/old.test.js', 'dist/test/old.test.js.map', 'dist/test/old.test.d.ts']
  write(...kept, ...gone)

  t.deepEqual([...removeStaleOutput(checkout)].sort(), [...gone].sort())
  t.deepEqual(
    [...kept, ...gone].filter((file) => existsSync(join(checkout, file))),
    kept,
  )
})
