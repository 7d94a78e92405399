/** zoospec's server with one mistake, for the suites to find from outside. */
import { rmSync } from 'node:fs'
import type { ExecutionContext } from 'ava'
import { bundleMutated } from '../../tools/mutants/import-mutated.js'
import type { Mutant } from '../../tools/mutants/mutant.js'

/** @returns the command for `--launch` */
export async function mutatedServer(t: ExecutionContext, mutant: Mutant): Promise<string> {
  const file = await bundleMutated('dist/test/conform/serve.js', mutant)
  t.teardown(() => rmSync(file))
  return `"${process.execPath}" "${file}" {config}`
}
