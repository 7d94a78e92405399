/** The copy of the build in which mutants are tested. */
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { makeWorkspace } from '../../../tools/mutants/workspace.js'
import { temporaryFolder } from '../../support/folders.js'
import { onPosix } from '../../support/skips.js'

onPosix(test)('a workspace leaves out the files that another run may delete during the copy', async (t) => {
  const checkout = temporaryFolder(t)
  for (const name of ['src', 'run-a1b2c3', '.compile-cache'])
    mkdirSync(join(checkout, 'dist', name), { recursive: true })
  for (const name of ['package.json', 'ava.config.js', 'dist/.tsconfig-7.json'])
    writeFileSync(join(checkout, name), '')
  const workspace = await makeWorkspace(checkout)
  t.teardown(() => workspace.remove())
  t.deepEqual(readdirSync(join(workspace.folder, 'dist')), ['src'])
})
