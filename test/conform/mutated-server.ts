/** zoospec's server with a mistake, for the suites to find from outside. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import type { ExecutionContext } from 'ava'
import { bundleMutated } from '../../tools/mutants/import-mutated.js'
import type { Mutant } from '../../tools/mutants/mutant.js'

const sleep = (ms: number) => `await new Promise((resolve) => setTimeout(resolve, ${ms}))`

/**
 * @param snapshotTime milliseconds that each snapshot takes longer, as on a slow disk. A purge then takes a tenth of that for each file
 * @returns the command for `--launch`
 */
export async function mutatedServer(
  t: ExecutionContext,
  mutant: Mutant | readonly Mutant[],
  snapshotTime = 0,
): Promise<string> {
  const file = await bundleMutated('dist/test/conform/serve.js', ...[mutant].flat())
  t.teardown(() => rmSync(file))
  if (snapshotTime > 0) {
    let text = readFileSync(file, 'utf8')
    const delays = [
      [/await fsynced\d*\(file\d*\);\s*isWhole/, `${sleep(snapshotTime)}; $&`],
      [
        /await job\d*\.changeFile\(\(\) => disk\d*\.remove\(file\d*\)\)\)\s*removed/,
        `${sleep(snapshotTime / 10)}, $&`,
      ],
    ] as const
    for (const [place, delayed] of delays) {
      t.true(place.test(text), `the server's code has no ${place.source}`)
      text = text.replace(place, delayed)
    }
    writeFileSync(file, text)
  }
  return `"${process.execPath}" "${file}" {config}`
}
