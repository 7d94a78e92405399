/** The runner on planted test files, in a copy of a checkout that has no other tests. */
// runner: alone
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { ScratchFolder } from '../../../src/base/io/scratch-folder.js'
import { runNode } from '../../support/cli.js'

const copied = [
  ...[
    'package.json',
    'ava.config.js',
    'dist/tools/checkout.js',
    'dist/tools/test-runner',
    'dist/src/base/text',
  ],
  ...['file-time', 'yield-processor', 'seed-properties', 'runs', 'skips', 'take-turns', 'without-maps'].map(
    (name) => `dist/test/support/${name}.js`,
  ),
]

/** @returns a function that runs `npm test` in a checkout with one test file */
function plant(t: ExecutionContext, tests: string) {
  const folder = new ScratchFolder('runner')
  t.teardown(() => folder.remove())
  const { path } = folder
  for (const name of copied) cpSync(name, join(path, name), { recursive: true })
  symlinkSync(join(process.cwd(), 'node_modules'), join(path, 'node_modules'))
  mkdirSync(join(path, '.git'))
  const imports = `import * as fs from 'node:fs'
import test from 'ava'
import fc from 'fast-check'
import { atNight, ifInstalled, rotate } from './support/skips.js'
`
  writeFileSync(join(path, 'dist/test/planted.test.js'), imports + tests)
  return (SEED: string | undefined, ...flags: string[]) => {
    const options = { cwd: path, env: { ...process.env, NIGHT: undefined, SEED } }
    const { status, stdout, stderr } = runNode(['dist/tools/test-runner/run-tests.js', ...flags], options)
    return { status, text: stdout + stderr, read: (name: string) => readFileSync(join(path, name), 'utf8') }
  }
}

test('a test that fails once, and would pass the second time, fails the run', (t) => {
  const run = plant(
    t,
    `test('steady', (t) => t.pass())
test('flaky', (t) => {
  fs.appendFileSync('runs', 'x')
  t.not(fs.readFileSync('runs', 'utf8'), 'x')
})`,
  )
  const { status, text, read } = run(undefined)
  t.is(status, 1, text)
  t.regex(text, /\n1 passed, 1 failed, 0 skipped\n$/)
  t.is(read('runs'), 'x')
})

test('the printed seed repeats a counterexample', (t) => {
  const run = plant(
    t,
    `test('false', (t) => fc.assert(fc.property(fc.uuid(), () => false), { endOnFailure: true }))`,
  )
  const counterexample = (text: string) => /Counterexample: (.*)/.exec(text)![1]
  const first = run(undefined)
  const seed = /^SEED=(\d+) repeats/m.exec(first.text)![1]!
  t.is(first.status, 1)
  t.is(counterexample(run(seed).text), counterexample(first.text))
  t.not(counterexample(run(String(Number(seed) + 1)).text), counterexample(first.text))
  t.like(run('seven'), {
    status: 2,
    text: 'SEED must be a whole number from 0 to 2147483647, found "seven"\n',
  })
})

test('tests that do not run are counted with their reasons, and the gate refuses a missing package', (t) => {
  const run = plant(
    t,
    `atNight(test)('slow', (t) => t.fail())
ifInstalled(false, 'zookeeper', test)('with Apache', (t) => t.fail())
for (const [declare, name] of rotate(test, ['a', 'b', 'c'], 3))
  declare(name, (t) => t.notThrows(() => fs.appendFileSync('ran', name)))`,
  )
  const { status, text } = run('4')
  t.is(status, 0, text)
  t.true(
    text.endsWith(`2 skipped: not in this seed's sample
1 skipped: runs only in npm run test:night
1 skipped: not installed: zookeeper; run .ci/install
SEED=4 repeats this run.
1 passed, 0 failed, 4 skipped
`),
    text,
  )
  const gate = run('5', '--all-installed')
  t.is(gate.status, 1)
  t.is(gate.read('ran'), 'bc')
})
