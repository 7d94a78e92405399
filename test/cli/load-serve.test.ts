/** `zoospec serve` comes from one file where that is as new as its modules. */
// runner: computes
import { utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { isNewer } from '../../src/cli/serve/load-serve.js'
import { temporaryFolder } from '../support/folders.js'

test('a bundle is used if nothing was compiled since', (t) => {
  const folder = temporaryFolder(t)
  const [bundle, compiled] = [join(folder, 'bundle'), join(folder, 'compiled')]
  t.false(isNewer(bundle, compiled))
  writeFileSync(bundle, '')
  t.true(isNewer(bundle, compiled))
  writeFileSync(compiled, '')
  utimesSync(bundle, 1, 1)
  t.false(isNewer(bundle, compiled))
  utimesSync(compiled, 0, 0)
  t.true(isNewer(bundle, compiled))
})
