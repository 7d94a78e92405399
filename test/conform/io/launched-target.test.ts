/** Servers that a command starts for the conformance suite. */
import { existsSync } from 'node:fs'
import test from 'ava'
import { LaunchedTarget } from '../../../src/conform/io/launched-target.js'
import { onPosix } from '../../support/skips.js'
import { until } from '../../support/until.js'

onPosix(test.serial)('servers that were removed can’t be started anew, and leave no folder', async (t) => {
  const target = await LaunchedTarget.launch('echo {config}; sleep 9')
  await until('the command prints its zoo.cfg', () => target.outputOf(1).includes('zoo.cfg'))
  const config = target.outputOf(1).trim()
  t.true(existsSync(config))
  await target.remove()
  await t.throwsAsync(target.renew(), { message: /already removed/ })
  t.false(existsSync(config.replace(/(zoospec-target-[^/]+).*/, '$1')))
})
