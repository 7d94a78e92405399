/** `zoospec check --upgrade` for changes of requests and transactions: the advice, and the examples of the reference. */
// runner: alone
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../../src/check/io/engine.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { replayWith } from '../../../src/cli/replay/replay-command.js'
import { exampleFile } from '../../support/example-variant.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { kept } from '../../support/output.js'
import { rotate } from '../../support/skips.js'

const source = JSON.stringify(new URL('./tree-changes.js', import.meta.url).href)
const fileOf = (t: ExecutionContext, name: string) =>
  temporaryFile(
    t,
    'change.mjs',
    `import { changes } from ${source}\nexport const variant = changes.${name}\n`,
  )

async function run(file: string, ...flags: string[]) {
  const output = kept()
  const args = ['--variant', file, '--upgrade', '--workers', '1', ...flags]
  const code = await checkWith(engine, args, output, new AbortController().signal)
  return {
    code,
    advice: output
      .text()
      .split(/^verdict on .*/m)[1]!
      .replaceAll(/\s+/g, ' ')
      .trim(),
  }
}

const advised = [
  ['knowsType', 0, /any order/],
  ['refusedWrite', 0, /any order.*; old servers refuse clear$/],
  ['plainWrite', 1, /clients last.*they must stop before a rollback/],
  ['removedWrite', 1, /stop all servers.*without its old log$/],
  ['quotasLackAcl', 1, /stop all servers.* of \/zookeeper\/quota.*without its old log$/],
  ['misspeltType', 3, /not known: no run of this check has a transaction setData2/],
] as const

for (const [declare, [name, code, says]] of rotate(test.serial, advised, 3))
  declare(`${name} exits with ${code}`, async (t) => {
    t.timeout(600_000)
    const result = await run(fileOf(t, name), '--requests', '1')
    t.regex(result.advice, says)
    t.is(result.code, code)
  })

const reference = readFileSync('spec/variants/README.md', 'utf8')
const ofApache = /^\| \[(\S+)\.ts\]\S+ \| [^|]+ \| ([a-z ]+) \|$/gm
const ofTree = /^\| \[((?:delete|remove|paginated|inherited)\S+)\.ts\].* \| holds \| ([a-z ]+) \|$/gm
const examples = [...reference.matchAll(ofApache), ...reference.matchAll(ofTree)]

for (const [declare, [, name, advice]] of rotate(test.serial, examples, examples.length))
  declare(`${name}: ${advice}`, async (t) => {
    t.timeout(600_000)
    t.regex((await run(exampleFile(name!))).advice, new RegExp(`^upgrade: ${advice}\\b`))
  })

test.serial(
  "a repaired replay excuses no mistake of a mix, and the mix's counterexample replays",
  async (t) => {
    t.timeout(600_000)
    const [out, output, stop] = [temporaryFolder(t), kept(), new AbortController()]
    const args = [
      '--variant',
      exampleFile('listed-ephemerals-with-bug'),
      '--workers',
      '1',
      '--out',
      out,
      '--verbose',
    ]
    // The search for an order would take much longer.
    const write = (text: string) => (text.includes('every mix: violated') && stop.abort(), output.write(text))
    await checkWith(engine, args, { ...output, write }, stop.signal)
    t.regex(output.text(), /^old: violated in replicas.*fuzzy/m)
    const replayed = kept()
    t.is(await replayWith(engine, [join(out, 'replicas-service-25.txt')], replayed), 1)
    t.regex(replayed.text(), /children of \/a is \S+ on new server 1, but \S+ on old server 2/)
  },
)

test.serial("another model's bound is refused", async (t) => {
  await t.throwsAsync(run(fileOf(t, 'newType'), '--servers', '3'), { message: /remove --servers/ })
})
