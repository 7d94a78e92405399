/** Opens a server for tests that run single cases of the conformance suite on it. */
import type { ProgramRunner } from '../../src/conform/suite/random-programs.js'
import type { Result } from '../../src/conform/suite/result.js'
import { openTarget } from '../../src/conform/suite/run/open-target.js'
import type { SuiteOptions } from '../../src/conform/suite/run/options.js'
import { runCase } from '../../src/conform/suite/run/run-suite.js'
import type { Address } from '../../src/conform/suite/target/target.js'

export async function withTarget<T>(
  where: Address | readonly Address[],
  options: SuiteOptions,
  work: (probed: ProgramRunner & { readonly faults: readonly Result[] }) => Promise<T>,
): Promise<T> {
  await using open = await openTarget(where, options)
  const { target, faults } = await open.probe('all')
  return await work({ target, faults, run: (each) => runCase(each, open) })
}
