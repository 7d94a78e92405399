/** The scenarios of local sessions, which need a member of an ensemble. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { findRoot } from '../../src/base/io/read-rules.js'
import { firstDifference, runScenario } from './scenario/run-scenario.js'
import { parseScenario } from '../../src/compare/scenario/scenario-file.js'
import { PortWorld } from './scenario/port-world.js'

const folder = join(findRoot(), 'spec/session/scenarios')
const upgrading = 'set localSessionsUpgradingEnabled=true'
/** The credentials of the user `super`, who cleans up after a scenario. */
export const superDigest = 'super:D/InIHSb7yEEbrWz8b9l71RjZJU='

/** The differences from the recorded output, for all scenarios of local sessions, on one server of an ensemble. */
export async function differencesOn(
  port: number,
  { isUpgrading, isLeader }: { readonly isUpgrading: boolean; readonly isLeader: boolean },
): Promise<readonly string[]> {
  const found: string[] = []
  for (const file of readdirSync(folder).filter((name) => name.startsWith('local'))) {
    const text = readFileSync(join(folder, file), 'utf8')
    // SESSION-97: a learner's leader doesn't know the reason for the refusal.
    if (text.includes(upgrading) !== isUpgrading || (!isLeader && file === 'local-multi.txt')) continue
    const scenario = parseScenario(text)
    const world = await PortWorld.on(port)
    const difference = firstDifference(scenario, await runScenario(scenario, world))
    await world.end()
    if (difference !== undefined) found.push(`${file}: ${difference}`)
  }
  return found
}
