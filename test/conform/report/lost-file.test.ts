/** The exit code of a run whose report file can't be written. */
import { existsSync } from 'node:fs'
import test from 'ava'
import { skipUnless } from '../../support/skips.js'
import { fails, passes, report } from './runs.js'

const onFullDisk = skipUnless(existsSync('/dev/full'), 'this system has no /dev/full', test)

onFullDisk('a lost report turns a pass into exit code 2, and leaves a violation at 1', (t) => {
  const name = 'TREE-49: a case'
  t.is(report([passes(name)]).code, 0)
  t.is(report([passes(name)], ['--junit', '/dev/full']).code, 2)
  t.is(report([fails(name)], ['--junit', '/dev/full']).code, 1)
})
