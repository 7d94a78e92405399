/** Folders with scenarios of clients' commands. Scenarios of several servers have their own commands. */
import type { Scenario } from '../../../src/compare/scenario/scenario-file.js'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { findRoot } from '../../../src/base/io/read-rules.js'

/** Folders of `spec/` with scenarios that don't run on a service; `test/compare/scenario` has a runner for each. */
const others = ['election', 'ensemble', 'reconfiguration', 'restoration']

/** The subsystem, and the folder of its scenarios. */
export function clientScenarioFolders(): { readonly subsystem: string; readonly folder: string }[] {
  const spec = join(findRoot(), 'spec')
  return readdirSync(spec)
    .filter((subsystem) => !others.includes(subsystem))
    .map((subsystem) => ({ subsystem, folder: join(spec, subsystem, 'scenarios') }))
    .filter(({ folder }) => existsSync(folder))
}

/** Whether a scenario needs a member of an ensemble: `scenario/local-sessions.test.ts` runs it. */
export const isOfMember = ({ blocks }: Scenario): boolean =>
  blocks.some(({ commands }) => commands.includes('set localSessionsEnabled=true'))
