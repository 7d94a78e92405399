/** Folders are created, or refused at once. */
// runner: large
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { makeFolder } from '../../../src/base/io/make-folder.js'
import { runNode } from '../../support/cli.js'
import { temporaryFolder } from '../../support/folders.js'
import { skipUnless } from '../../support/skips.js'

test('a folder is created with those above it, and stays if it exists', (t) => {
  const scratch = temporaryFolder(t)
  const folder = join(scratch, 'a/b/c')
  makeFolder(folder)
  makeFolder(folder)
  t.true(existsSync(folder))
  writeFileSync(join(folder, 'file'), '')
  t.throws(() => makeFolder(join(folder, 'file')), { code: 'EEXIST' })
})

skipUnless(
  process.platform === 'linux',
  'needs /proc of Linux',
  test,
)('a folder where nothing can be created is refused at once', (t) => {
  const module = new URL('../../../src/base/io/make-folder.js', import.meta.url).href
  const script = `import(${JSON.stringify(module)}).then(({ makeFolder }) => makeFolder('/proc/zoospec/version-2'))`
  // In a process of its own: a call that never returns would stop the tests.
  const { status, stderr } = runNode(['-e', script], { timeout: 20_000 })
  t.is(status, 1)
  t.regex(stderr, /ENOENT.*mkdir '\/proc\/zoospec'/)
})
