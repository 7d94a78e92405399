/** zoospec's server with one mistake, for the suites to find from outside. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import type { ExecutionContext } from 'ava'
import { bundleMutated } from '../../tools/mutants/import-mutated.js'
import type { Mutant } from '../../tools/mutants/mutant.js'

/**
 * @param snapshotTime milliseconds that each snapshot takes longer, as on a slow disk
 * @returns the command for `--launch`
 */
export async function mutatedServer(t: ExecutionContext, mutant: Mutant, snapshotTime = 0): Promise<string> {
  const file = await bundleMutated('dist/test/conform/serve.js', mutant)
  t.teardown(() => rmSync(file))
  if (snapshotTime > 0) {
    const text = readFileSync(file, 'utf8')
    const sleep = `await new Promise((resolve) => setTimeout(resolve, ${snapshotTime}));`
    const slow = text.replace(/isWhole\d* = !isCancelled\d*\(\)/, `${sleep} $&`)
    t.true(slow !== text, 'the end of saveSnapshot was not found')
    writeFileSync(file, slow)
  }
  return `"${process.execPath}" "${file}" {config}`
}
