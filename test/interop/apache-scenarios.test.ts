/**
 * The scenarios of sessions, watches and access lists on Apache ZooKeeper have the recorded output. Those that configure or restart the
 * server, or wait long, are left out.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { findRoot } from '../../src/base/io/read-rules.js'
import { parseScenario } from '../../src/compare/scenario/scenario-file.js'
import { firstDifference, runScenario } from '../support/scenario/run-scenario.js'
import { PortWorld } from '../support/scenario/port-world.js'
import { currentRelease } from '../../tools/install/apache-releases.js'
import { apacheRelease, isApacheInstalled, startApache } from './apache.js'
import { skip, skipMissing } from '../support/skips.js'

const root = findRoot()

/** Scenarios in which Apache makes another choice than the spec. */
const differs = new Map([
  ['behind-closing.txt', 'Apache may reply to what it has taken already (SESSION-63)'],
])

if (apacheRelease !== currentRelease) {
  skip('scenarios', `they record what Apache ${currentRelease} does`)
} else if (!isApacheInstalled) {
  skipMissing('scenarios', 'zookeeper')
} else {
  const apache = startApache(undefined, [
    'DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=',
  ])
  test.after.always(async () => (await apache).stop())

  for (const folder of ['session', 'watcher', 'acl']) {
    for (const file of readdirSync(join(root, 'spec', folder, 'scenarios'))) {
      const text = readFileSync(join(root, 'spec', folder, 'scenarios', file), 'utf8')
      if (/^(set|wait|restart|reap)\b|: malformed/m.test(text)) continue
      const difference = differs.get(file)
      if (difference !== undefined) {
        skip(`${folder}/${file}: ${difference}`, 'the scenario differs on Apache ZooKeeper')
        continue
      }
      test.serial(`${folder}/${file}: Apache ZooKeeper does what is recorded`, async (t) => {
        const world = await PortWorld.on((await apache).port)
        const scenario = parseScenario(text)
        const followed = await runScenario(scenario, world)
        await world.end()
        t.is(firstDifference(scenario, followed), undefined)
      })
    }
  }
}
