/** A command's output files: wrong names are refused before it starts, and a failed write doesn't lose the result. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { InputError } from '../../src/check/model/input-error.js'
import { checkWith } from '../../src/cli/check/check-command.js'
import { conformPeerWith } from '../../src/cli/conform-peer/conform-peer-command.js'
import { conformWith } from '../../src/cli/conform/conform-command.js'
import { main as diagrams } from '../../src/cli/diagrams.js'
import { diffWith } from '../../src/cli/diff/diff-command.js'
import { checkWritable, writeOrReport } from '../../src/cli/arguments/output-files.js'
import { main as merge } from '../../src/cli/merge/merge-command.js'
import { main as simulate } from '../../src/cli/simulate/simulate-command.js'
import { main as traces } from '../../src/cli/traces/traces-command.js'
import { UsageError } from '../../src/cli/usage.js'
import { runCli } from '../support/cli.js'
import { temporaryFile, temporaryFolder } from '../support/folders.js'
import { kept } from '../support/output.js'
import { type EngineRequests, smallEngine } from '../support/small-engine.js'
import { onPosix, skipUnless } from '../support/skips.js'

const never = new AbortController().signal

onPosix(test)('a file that can’t be written is refused before the run', async (t) => {
  const there = temporaryFolder(t)
  const missing = join(there, 'missing', 'out')
  const launched = ['--launch', 'false']
  const commands: readonly (readonly [name: string, run: () => Promise<number>])[] = [
    ...['html', 'junit', 'tap'].flatMap((flag) => [
      [flag, () => conformWith([...launched, `--${flag}`, missing], kept())] as const,
      [flag, () => conformPeerWith([...launched, `--${flag}`, missing], kept())] as const,
    ]),
    ['out', () => simulate(['--out', missing], kept())],
    ['out', () => traces(['--model', 'session', '--out', missing], kept())],
  ]
  for (const [name, run] of commands) {
    const error = await t.throwsAsync(run, { instanceOf: UsageError })
    t.regex(error!.message, new RegExp(`^--${name}: .*missing/out can't be written: ENOENT`))
  }
  t.throws(() => checkWritable(there, '--html'), {
    message: /is a directory/,
  })
  checkWritable(join(there, 'new'), '--html')
  t.deepEqual(readdirSync(there), [])
})

test('a file where a folder is to be is refused before the run', async (t) => {
  const file = temporaryFile(t, 'file', 'mine')
  const requests: EngineRequests = []
  for (const run of [
    () => checkWith(smallEngine(requests), ['--out', file], kept(), never),
    () => checkWith(smallEngine(requests), ['--out', join(file, 'below')], kept(), never),
    () => checkWith(smallEngine(requests), ['--checkpoint', file], kept(), never),
    () => diffWith(smallEngine(requests), ['spec', 'spec', '--out', file], kept(), never),
    () => traces(['--model', 'session', '--format', 'itf', '--out', file], kept()),
    () => diagrams(['--out', file]),
  ])
    await t.throwsAsync(run, { instanceOf: UsageError, message: /file is a file/ })
  t.deepEqual(requests, [])
})

test.serial('diagrams writes a poster', (t) => {
  const out = temporaryFolder(t)
  t.is(runCli(['diagrams', '--out', out, '--only', 'poster-leader-and-follower']).status, 0)
  t.regex(readFileSync(join(out, 'poster-leader-and-follower.svg'), 'utf8'), /<g class="poster /)
})

test('a counterexample is printed where its folder has gone meanwhile', async (t) => {
  const out = join(temporaryFolder(t), 'out')
  const engine = smallEngine([])
  const output = kept()
  const spoiling: typeof engine = {
    ...engine,
    runCheck(...args) {
      writeFileSync(out, '')
      return engine.runCheck(...args)
    },
  }
  t.is(await checkWith(spoiling, ['--model', 'lease', '--lease', '--out', out], output, never), 1)
  t.regex(output.text(), /is violated after/)
  t.regex(output.said(), /could not be written to .*out: EEXIST/)
})

test('a report that can no longer be written causes an error message', (t) => {
  const gone = join(temporaryFolder(t), 'gone')
  const output = kept()
  t.false(writeOrReport(join(gone, 'report'), 'text', output))
  t.regex(output.said(), /gone.report is not written: ENOENT/)
  mkdirSync(gone)
  t.true(writeOrReport(join(gone, 'report'), 'text', output))
  t.true(existsSync(join(gone, 'report')))
})

const onFullDisk = skipUnless(existsSync('/dev/full'), 'this system has no /dev/full', test)
onFullDisk('traces that can’t be written any more end with the name of their file', async (t) => {
  const small = ['--model', 'session', '--count', '5', '--states', '500']
  await t.throwsAsync(traces([...small, '--out', '/dev/full'], kept()), {
    instanceOf: InputError,
    message: /^--out: \/dev\/full can't be written: ENOSPC/,
  })
})

onFullDisk('a run that passes exits with 2 if its report is lost', async (t) => {
  const folder = temporaryFolder(t)
  const walk = ['--model', 'quiet', '--walk', '--states', '10', '--workers', '1']
  const check = (...more: string[]) => checkWith(smallEngine([]), [...walk, ...more], kept(), never)
  t.is(await check('--report', folder, '--out', folder), 0)
  t.is(await merge([folder], kept()), 0)
  t.is(await merge([folder, '--out', '/dev/full'], kept()), 2)
  mkdirSync(join(folder, 'out', 'report.md'), { recursive: true })
  t.is(await check('--out', join(folder, 'out')), 2)
})
