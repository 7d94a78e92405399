/** `zoospec check` with its default search, on the corpus's changes that fail only in larger worlds, and on safe changes. */
// runner: alone
import { readFileSync } from 'node:fs'
import { getPriority, setPriority } from 'node:os'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../../src/check/io/engine.js'
import { checkWith } from '../../../src/cli/check/check-verb.js'
import { exampleFile } from '../../support/example-variant.js'
import { temporaryFile } from '../../support/folders.js'
import { kept } from '../../support/output.js'
import { isNight } from '../../support/runs.js'
import { atNight, rotate } from '../../support/skips.js'
import type { Case } from '../verdicts/corpus/case.js'
import { largerWorlds } from '../verdicts/corpus/larger-worlds.js'
import { safeFollowers } from '../verdicts/corpus/safe-followers.js'
import { safeLeaders } from '../verdicts/corpus/safe-leaders.js'
import { flagsBeyond } from '../../../src/check/larger-bounds/raise-bounds.js'

// At night its threads compute for an hour, beside tests whose servers and clients have timeouts.
if (isNight) setPriority(Math.min(getPriority() + 5, 19))

/** A file with the variant of a case, which other threads can load. */
function fileOf(t: ExecutionContext, { change }: Case): string {
  const url = (name: string) => JSON.stringify(new URL(`../verdicts/corpus/${name}.js`, import.meta.url).href)
  return temporaryFile(
    t,
    'change.mjs',
    `import { variantOf } from ${url('case')}
import { largerWorlds } from ${url('larger-worlds')}
import { safeFollowers } from ${url('safe-followers')}
import { safeLeaders } from ${url('safe-leaders')}
const all = [...largerWorlds, ...safeLeaders, ...safeFollowers]
export const variant = variantOf(all.find(({ change }) => change === ${JSON.stringify(change)}))\n`,
  )
}

/** Runs `check`, and logs its processor time. */
async function run(t: ExecutionContext, file: string, ...more: string[]) {
  t.timeout(1_800_000)
  const output = kept()
  const before = process.cpuUsage()
  const args = ['--variant', file, '--workers', '2', ...more]
  const code = await checkWith(engine, args, output, new AbortController().signal)
  const { user, system } = process.cpuUsage(before)
  t.log(`${output.text().split('\n')[0]}; ${Math.round((user + system) / 1e6)} s of processor time`)
  return { code, text: output.text() }
}

const unsafe = largerWorlds.filter(({ verdict }) => verdict === 'violated')

// The others take up to minutes.
const quick = unsafe.filter(({ change }) =>
  /two buffers|every five servers|its offer twice|of the one before/.test(change),
)
const declared = [
  ...rotate(test.serial, quick, quick.length),
  ...unsafe.filter((each) => !quick.includes(each)).map((each) => [atNight(test.serial), each] as const),
]

for (const [declare, each] of declared)
  declare(`the default search finds that ${each.change}, and its flags repeat the violation`, async (t) => {
    const file = fileOf(t, each)
    const out = join(dirname(file), 'out')
    const { code, text } = await run(t, file, '--model', 'ensemble', '--out', out)
    t.is(code, 1)
    const [, flags = ''] = /^violated: ensemble with (--.*)\n/.exec(text) ?? []
    t.not(flags, '', text)
    const report = readFileSync(join(out, 'report.md'), 'utf8')
    t.regex(report, /: violated\n/)
    // An observer is a third learner too, and the search adds one before it tries any corner.
    if (each.change.includes('two buffers')) t.is(flags, '--observers 1')
    else {
      t.regex(text, /\n {2}corners {6}servers {2}epochs {2}transactions {2}crashes {2}explored\n/)
      t.regex(report, /\n\| servers \| epochs \|/)
    }
    t.is((await run(t, file, '--model', 'ensemble', '--no-beyond', ...flags.split(' '))).code, 1)
  })

const safe = [...safeLeaders, ...safeFollowers].filter(({ verdict }) => verdict === 'holds')

for (const each of [...safe, ...largerWorlds.filter(({ verdict }) => verdict === 'holds')]) {
  const { change, model, bounds, ruleBeyond } = each
  atNight(test.serial)(
    `${ruleBeyond === undefined ? 'no' : 'a'} corner refutes that ${change}`,
    async (t) => {
      const own = flagsBeyond(bounds, {}).split(' ').filter(Boolean)
      const { code, text } = await run(t, fileOf(t, each), '--model', model, ...own)
      t.is(code, ruleBeyond === undefined ? 0 : 1, text)
      t.is(/^(?:violated|unreachable) after step \d+: ([A-Z]+-\d+)/m.exec(text)?.[1], ruleBeyond, text)
    },
  )
}

for (const name of ['flexible-quorums', 'witness'])
  atNight(test.serial)(`the quorums of ${name} are judged at their own number of servers`, async (t) => {
    const { code, text } = await run(t, exampleFile(name))
    t.is(code, 0, text)
    t.regex(text, /\n {2}fixed {8}\d servers/)
  })
