/** `zoospec replay`: mistakes in a file are reported with their lines, and which steps are shown. */
// runner: computes
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { InputError } from '../../src/check/model/input-error.js'
import { replayWith } from '../../src/cli/replay/replay-command.js'
import { engine } from '../../src/check/io/engine.js'
import { temporaryFolder } from '../support/folders.js'
import { kept } from '../support/output.js'
import { inGate } from '../support/skips.js'

const mistakes: readonly (readonly [what: string, right: string, wrong: string, message: RegExp])[] = [
  [
    'a deed',
    '"do":"request"',
    '"do":"reqest"',
    /line 39: there is no action reqest; there are elect, .*did you mean request\?/,
  ],
  ['an event', '"type":"LOG"', '"type":"LOGG"', /line 45: there is no action LOGG; .*did you mean LOG\?/],
  ['a kind', '"kind":"deliver"', '"kind":"delivr"', /line 14: there is no action delivr; /],
  [
    'a server',
    '"do":"request","server":1',
    '"do":"request","server":9',
    /line 39: there is no server 9; there are 1 to 3/,
  ],
  [
    'a field',
    '"do":"request","server":1',
    '"do":"request","sever":1',
    /line 39: the action .* has no action\.server; one of its kind is /,
  ],
  ['a bound', ' epochs=', ' epcohs=', /the model ensemble has no bound epcohs; did you mean epochs\?/],
]
for (const [what, right, wrong, message] of mistakes)
  test(`an invalid file is reported as an error, not as a violation that is gone: ${what}`, async (t) => {
    const path = temporaryFolder(t)
    const scenario = readFileSync('docs/bugs/zookeeper-4685.txt', 'utf8').replace(/^variant .*\n/m, '')
    t.true(scenario.includes(right))
    writeFileSync(join(path, 'x.txt'), scenario.replace(right, wrong))
    await t.throwsAsync(replayWith(engine, [join(path, 'x.txt')], kept()), {
      instanceOf: InputError,
      message,
    })
  })

inGate(test)('--all shows the steps that only get an ensemble going', async (t) => {
  const [folded, all] = [kept(), kept()]
  await replayWith(engine, ['docs/bugs/zookeeper-4685.txt', '--sequence'], folded)
  await replayWith(engine, ['docs/bugs/zookeeper-4685.txt', '--sequence', '--all'], all)
  t.regex(folded.text(), /^1-19 elected 1, .* \(19 steps; --all shows them\)$/m)
  t.regex(folded.text(), /^1-19 +● /m)
  t.false(/^ {2}2 {2}/m.test(folded.text()))
  t.is(all.text().match(/^ {2}2 {2}/gm)?.length, 2)
})
