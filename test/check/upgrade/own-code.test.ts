/** Which code counts as a variant's own, and which of it has never run. */
import { realpathSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { findSkippedCode } from '../../../src/check/io/own-code.js'
import { recordBuilding, restartRecording } from '../../../src/check/io/recorded-blocks.js'
import { importFile } from '../../../src/check/io/source-file.js'
import { temporaryFolder } from '../../support/folders.js'

/** Loads the file `mine.mjs`, and calls the function `machines.run` of its variant. */
async function findSkipped(t: ExecutionContext, files: Readonly<Record<string, string>>) {
  const directory = realpathSync(temporaryFolder(t))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text)
  const file = join(directory, 'mine.mjs')
  recordBuilding()
  const { variant } = await importFile(file, 'variant', { recordsBlocks: true })
  const blocks = restartRecording()
  ;(variant as { machines: { run(): void } }).machines.run()
  return findSkippedCode(file, Object.fromEntries(blocks))
}

test.serial('a function that is never called counts, also in a table of another file', async (t) => {
  const { places } = await findSkipped(t, {
    'mine.mjs':
      "import { codecs as all } from './codecs.mjs'\nexport const variant = { machines: { run: () => all[0]() } }",
    'codecs.mjs':
      'const keep = () => 1\nfunction invert() {\nreturn 2\n}\nexport const codecs = [keep, invert]\nexport const unused = () => 3',
  })
  t.deepEqual(places, ['codecs.mjs:3 in invert'])
})

test.serial(
  "the code that builds the machines has run, and invariants and the old version don't count",
  async (t) => {
    const source = `const make = (value) => () => value
    const old = { machines: { run: () => 0 } }
    const broken = () => null
    export const variant = { machines: { run: make(1) }, from: old, invariants: [{ broken }, { broken: () => null }] }`
    t.deepEqual(await findSkipped(t, { 'mine.mjs': source }), { places: [], marked: 0 })
  },
)

test.serial('a line that is marked as unreachable is counted instead', async (t) => {
  const source = `function run(x) {
    if (x === 1) return 1 // unreachable
    if (x === 2) {
      // unreachable: no caller passes it
      return 2
    }
    if (x === 3) return 3
  }
  export const variant = { machines: { run } }`
  t.deepEqual(await findSkipped(t, { 'mine.mjs': source }), { places: ['mine.mjs:7 in run'], marked: 2 })
})
