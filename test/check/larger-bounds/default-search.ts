/** Runs `zoospec check` with its default search on the corpus's changes. Each takes minutes. */
import { readFileSync } from 'node:fs'
import { getPriority, setPriority } from 'node:os'
import { dirname, join } from 'node:path'
import type { ExecutionContext, SerialFn } from 'ava'
import { engine } from '../../../src/check/io/engine.js'
import { flagsBeyond } from '../../../src/check/larger-bounds/raise-bounds.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { temporaryFile } from '../../support/folders.js'
import { kept } from '../../support/output.js'
import { isNight } from '../../support/runs.js'
import type { Case } from '../verdicts/corpus/case.js'

// At night the search's threads compute for a long time, beside tests whose servers and clients have timeouts.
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
export async function runCheck(t: ExecutionContext, file: string, ...more: string[]) {
  t.timeout(1_800_000)
  const output = kept()
  const before = process.cpuUsage()
  const args = ['--variant', file, '--workers', '2', '--verbose', ...more]
  const code = await checkWith(engine, args, output, new AbortController().signal)
  const { user, system } = process.cpuUsage(before)
  t.log(`${output.text().split('\n')[0]}; ${Math.round((user + system) / 1e6)} s of processor time`)
  return { code, text: output.text() }
}

/** The search finds these violations in seconds. */
export const isFoundQuickly = ({ change }: Case): boolean =>
  /two buffers|every five servers|its offer twice|of the one before/.test(change)

export function testViolation(declare: SerialFn, each: Case): void {
  declare(`the default search finds that ${each.change}, and its flags repeat the violation`, async (t) => {
    const file = fileOf(t, each)
    const out = join(dirname(file), 'out')
    const { code, text } = await runCheck(t, file, '--model', 'ensemble', '--out', out)
    t.is(code, 1)
    const [, flags = ''] = /^violated: ensemble with (--.*)\n/m.exec(text) ?? []
    t.not(flags, '', text)
    const report = readFileSync(join(out, 'report.md'), 'utf8')
    t.regex(report, /: violated\n/)
    // An observer is a third learner too, and the search adds one before it tries any corner.
    if (each.change.includes('two buffers')) t.is(flags, '--observers 1')
    // Other violations may be found near a departure from the proof, before the search reaches any corner.
    if (each.change.includes('every five servers')) {
      t.regex(text, /\n {2}corners {6}servers {2}epochs {2}transactions {2}crashes {2}explored\n/)
      t.regex(report, /\n\| servers \| epochs \|/)
    }
    t.is((await runCheck(t, file, '--model', 'ensemble', '--no-beyond', ...flags.split(' '))).code, 1)
  })
}

/** For a change that holds within its own bounds. */
export function testSafeChange(declare: SerialFn, each: Case): void {
  declare(`${each.ruleBeyond === undefined ? 'no' : 'a'} corner refutes that ${each.change}`, async (t) => {
    const own = flagsBeyond(each.bounds, {}).split(' ').filter(Boolean)
    const { code, text } = await runCheck(t, fileOf(t, each), '--model', each.model, ...own)
    t.is(code, each.ruleBeyond === undefined ? 0 : 1, text)
    t.is(/^(?:violated|unreachable) after step \d+: ([A-Z]+-\d+)/m.exec(text)?.[1], each.ruleBeyond, text)
  })
}

export const holdsWithinBounds = ({ verdict, ruleBeyond }: Case): boolean =>
  verdict === 'holds' || ruleBeyond !== undefined
