/** Runs every scenario file on the spec and on a real server and compares the recorded output. `--update` or UPDATE=1 rewrites it. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { service } from '../../../spec/service/standard-service.js'
import { apacheSettings } from '../../../spec/tree/default-settings.js'
import { parseScenario, formatScenario } from '../../../src/compare/scenario/scenario-file.js'
import { firstDifference, runScenario } from '../../support/scenario/run-scenario.js'
import { SpecWorld } from '../../support/scenario/spec-world.js'
import { clientScenarioFolders, isOfMember } from '../../support/scenario/scenario-folders.js'
import { ServerWorld } from '../../support/scenario/server-world.js'

const isUpdate = process.argv.includes('--update') || process.env.UPDATE === '1'

for (const { subsystem, folder } of clientScenarioFolders()) {
  for (const file of readdirSync(folder).filter((name) => name.endsWith('.txt'))) {
    const path = join(folder, file)
    const scenario = parseScenario(readFileSync(path, 'utf8'))
    const onSpec = () => runScenario(scenario, new SpecWorld(service, apacheSettings))

    test(`${subsystem}/${file}: the spec has the recorded output`, async (t) => {
      const followed = await onSpec()
      if (isUpdate) writeFileSync(path, formatScenario(scenario, followed))
      t.is(isUpdate ? undefined : firstDifference(scenario, followed), undefined)
    })

    if (isOfMember(scenario)) continue

    test(`${subsystem}/${file}: the server has the recorded output`, async (t) => {
      const world = new ServerWorld()
      t.teardown(() => world.end())
      const followed = await runScenario(scenario, world)
      if (isUpdate) t.deepEqual(followed, await onSpec())
      else t.is(firstDifference(scenario, followed), undefined)
    })
  }
}
