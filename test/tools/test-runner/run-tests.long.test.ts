/** The runner on planted test files, in a copy of a checkout that has no other tests. */
// runner: alone
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, realpathSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import anyTest, { type ExecutionContext } from 'ava'
import { until } from '../../support/until.js'
import { ava, checkoutWith, commit, env, imports, planted } from './planted-checkout.js'

const test = anyTest.serial

const plant = (t: ExecutionContext, tests: string) => checkoutWith(t, tests).npmTest

const ofQuorum = `import { quorum } from '../src/quorum.js'\ntest('quorum', (t) => t.is(quorum, 2))`
const quorum = (size: string) => `export const quorum: number = ${size}`

test('ava and the runner take sources and compiled files, and never run stale output', (t) => {
  const { cwd, save, node, npmTest } = checkoutWith(t, ofQuorum)
  save('src/quorum.ts', quorum('2'))
  t.is(node([ava, planted]).status, 0)
  save('src/quorum.ts', quorum('3'))
  t.regex(node([ava, 'dist/test/planted.test.js']).text, /1 test failed/)
  save('src/quorum.ts', quorum('('))
  t.regex(npmTest('1', planted).text, /^src\/quorum\.ts\(1,\d+\): error [^]*don't compile\.\n$/)
  save('src/quorum.ts', quorum('3'))
  t.regex(npmTest('1', planted).text, /- 3\n +\+ 2\n[^]*planted\.test\.ts:6/)
  save('src/quorum.ts', quorum('2'))
  t.is(node(['dist/tools/test-runner/run-tests.js', planted]).status, 0)
  rmSync(join(cwd, 'src/quorum.ts'))
  t.regex(node([ava]).text, /Cannot find module .*quorum\.js/)
})

test('ava without files runs the tests of a plain npm test', (t) => {
  const { save, node } = checkoutWith(
    t,
    `test('small', (t) => t.pass())\ninGate(test)('large', (t) => t.fail())`,
  )
  const failing = `${imports}test('slow', (t) => t.fail())`
  save('test/large.test.ts', `// runner: large\n${failing}`)
  for (const set of ['long', 'night']) save(`test/slow.${set}.test.ts`, `// runner: computes\n${failing}`)
  for (const flags of [[], ['--timeout', '5m']])
    t.regex(node([ava, ...flags]).text, /─\s+1 test passed\s+1 test skipped\s*$/)
  for (const pattern of [planted, '**/*.night.test.js']) t.regex(node([ava, pattern]).text, /1 test failed/)
})

test('a stack names the lines of the sources', (t) => {
  const { save, node, npmTest } = checkoutWith(
    t,
    `import { vote } from '../src/vote.js'\ntest('vote', () => vote())`,
  )
  save(
    'src/vote.ts',
    `type Erased = never\n\nexport function vote(): Erased {\n  throw new Error('no quorum')\n}`,
  )
  for (const { text } of [npmTest('1'), node([ava])])
    t.regex(text, /src\/vote\.ts:4:9\b.*\n.*test\/planted\.test\.ts:6:20/)
})

test('c8 without flags reports the sources of the product', (t) => {
  const { cwd, save, node } = checkoutWith(t, ofQuorum)
  save('src/quorum.ts', quorum('2'))
  const { read } = node(['node_modules/c8/bin/c8.js', process.execPath, ava])
  const summary = JSON.parse(read('coverage/coverage-summary.json')) as object
  t.deepEqual(Object.keys(summary), ['total', realpathSync(join(cwd, 'src/quorum.ts'))])
})

test('a step of the build runs only for a test that needs it, once for each change', (t) => {
  const { save, npmTest } = checkoutWith(t, `test('plain', (t) => t.pass())`)
  save(
    'tools/build/write-spec-index.ts',
    `import fs from 'node:fs'\nfs.appendFileSync('dist/spec-index.json', 'x')`,
  )
  save('test/index.test.ts', `// runner: needs index\n${imports}test('index', (t) => t.pass())`)
  const builds = (file: string) => npmTest('1', file).read('dist/spec-index.json').length
  t.deepEqual([builds('test/index.test.ts'), builds('test/index.test.ts')], [1, 1])
  save('README.md', 'A rule.')
  t.deepEqual([builds(planted), builds('test/index.test.ts')], [1, 2])
})

test('files that share a process have their own names in failures and in times', (t) => {
  const failing = (name: string) =>
    `test('${name} 1', (t) => t.fail())\ntest.serial('${name} 2', () => { throw 7 })`
  const { save, node, npmTest } = checkoutWith(t, failing('planted'))
  save('test/other.test.ts', imports + failing('other'))
  const { text } = npmTest('1', '--times', '--save-times=times')
  const slowest = node(['dist/tools/test-runner/print-slowest.js', 'times']).text
  t.true(slowest.startsWith('2 files used') && text.includes(slowest), slowest)
  for (const name of ['planted', 'other'])
    for (const line of [
      `✘ test/${name}.test.ts › ${name} 1`,
      `✘ test/${name}.test.ts › ${name} 2`,
      `s  test/${name}.test.ts`,
    ])
      t.true(text.includes(line), text)
  t.notRegex(text, /-quick-/)
  t.regex(text, /\n0 passed, 4 failed, 0 skipped\n$/)
})

test('a run of ava within a test counts once, as the time of that test', (t) => {
  const { save, npmTest } = checkoutWith(
    t,
    `import { execFileSync } from 'node:child_process'
    test('outer', (t) => t.truthy(execFileSync(process.execPath, ['${ava}', 'dist/test/inner.test.js'])))`,
  )
  save('test/inner.test.ts', `${imports}test('inner', (t) => t.pass())`)
  t.regex(npmTest('1', '--times').text, /^2 files used [^]*\n2 passed, 0 failed/m)
})

test('a test that ends its process is located, and one that hangs is named', (t) => {
  const { status, text } = plant(t, `test('quits', () => process.exit(0))`)('1')
  t.is(status, 1)
  t.regex(
    text,
    /✘ Exiting due to process\.exit\(\) when running test\/planted\.test\.ts\n[^]*planted\.test\.ts:5/,
  )
  const hanging = plant(t, `test('hangs', () => new Promise(() => setInterval(() => {}, 1000)))`)
  t.regex(
    hanging('1', '--timeout=15s').text,
    /✘ .*Timed out[^]* pending in test\/planted\.test\.ts\n[^]* hangs\n/,
  )
})

test('npm run watch answers each save, and a save ends a test that hangs', async (t) => {
  const { cwd, save } = checkoutWith(t, ofQuorum)
  save('src/quorum.ts', quorum('2'))
  const watcher = spawn(process.execPath, ['tools/run.js', 'watch'], { cwd, env })
  const closed = once(watcher, 'close')
  t.teardown(async () => void (watcher.kill() && (await closed)))
  let text = ''
  for (const stream of [watcher.stdout, watcher.stderr]) stream.on('data', (more) => (text += more))
  const waits = () => until('the watcher waits', () => text.endsWith('Waiting for a save.\n'))
  const answer = async (source: string) => {
    text = ''
    save('src/quorum.ts', source)
    await waits()
    return text
  }
  await waits()
  t.regex(await answer(quorum('3')), /^✘ .* test\/planted\.test\.ts: 0 passed, 1 failed/m)
  t.regex(await answer(quorum('(')), /don't compile/)
  save('src/quorum.ts', `import fs from 'node:fs'\nfs.writeFileSync('hangs', '')\nfor (;;);\n${quorum('2')}`)
  await until('the test hangs', () => existsSync(join(cwd, 'hangs')))
  t.regex(await answer(quorum('2')), /^\nSaved: src\/quorum\.ts\n✔ .*: 1 passed, 0 failed/)
})

test('a large run is left to the gate, unless its file is named', (t) => {
  const { save, npmTest } = checkoutWith(
    t,
    `test('small', (t) => t.pass())\ninGate(test)('large', (t) => t.pass())`,
  )
  save('test/large.test.ts', `// runner: large\n${imports}test('a large file', (t) => t.pass())`)
  t.regex(npmTest('1').text, /\n1 more file in npm test -- --gate\n[^]*\n1 passed, 0 failed, 1 skipped\n$/)
  for (const flag of ['--gate', 'test'])
    t.regex(npmTest('1', flag).text, /\n3 passed, 0 failed, 0 skipped\n$/)
})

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
  const seed = /^SEED=(\d+) SAMPLE=\d+ repeats/m.exec(first.text)![1]!
  t.is(first.status, 1)
  t.is(seed, '1', 'the seed of a plain run is fixed')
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
  const { status, text } = run('4', 'SAMPLE=7')
  t.is(status, 0, text)
  t.true(
    text.endsWith(`2 skipped: not in this run's sample
1 skipped: runs only in npm run test:night
1 skipped: not installed: zookeeper; run .ci/install
SEED=4 SAMPLE=7 repeats this run.
1 passed, 0 failed, 4 skipped
`),
    text,
  )
  const gate = run('5', 'SAMPLE=7', '--all-installed')
  t.is(gate.status, 1)
  t.is(gate.read('ran'), 'ca')
})

test('soak runs the seeded files with fresh seeds, and lists the failing seeds of each', (t) => {
  const { save, node, npmTest } = checkoutWith(t, `test('steady', (t) => t.pass())`)
  const withoutSeed = `import test from 'ava'\nimport { inGate } from './support/skips.js'\n`
  const withSeed = `${withoutSeed}import { isOdd } from './parity.js'\n`
  save('test/parity.ts', `import { seed } from './support/runs.js'\nexport const isOdd = seed % 2 === 1`)
  save('test/odd.test.ts', `${withSeed}inGate(test)('odd', (t) => t.false(isOdd))`)
  save(
    'test/dies.test.ts',
    `// runner: alone\n${withSeed}test('dies', (t) => isOdd ? t.pass() : process.kill(process.pid, 9))`,
  )
  save('test/unseeded.test.ts', `${withoutSeed}inGate(test)('unseeded', (t) => t.fail())`)
  const soak = (...args: string[]) => node(['tools/run.js', 'soak', ...args])
  const { status, text } = soak('--seeds', '2')
  t.is(status, 1)
  t.regex(text, /^test\/planted\.test\.ts: 2 seeds passed$/m)
  t.regex(text, /^test\/dies\.test\.ts: 1 of 2 seeds FAILED: \d+[02468]$/m)
  t.notRegex(text, /unseeded/)
  const [, seed] = /^test\/odd\.test\.ts: 1 of 2 seeds FAILED: (\d+)$/m.exec(text)!
  t.is(npmTest(seed, 'test/odd.test.ts').status, 1)
  t.is(soak('--minutes', '0.02', planted).status, 0)
  for (const args of [[], ['--minutes', 'ten'], ['--seeds', '1', 'src']]) t.is(soak(...args).status, 2)
})

test('the sample follows the content of the commit, and without git that of the sources', (t) => {
  const { cwd, save, node, npmTest } = checkoutWith(
    t,
    `import { sampleNumber } from './support/runs.js'
test('sample', (t) => t.notThrows(() => fs.writeFileSync('sample.log', String(sampleNumber))))`,
  )
  const sample = (): string => {
    const { text, read } = npmTest('1', planted)
    t.true(text.includes(`SEED=1 SAMPLE=${read('sample.log')} repeats`), text)
    return read('sample.log')
  }
  const printed = (): string => node(['dist/tools/test-runner/print-sample.js']).text.trim()
  rmSync(join(cwd, '.git'), { recursive: true })
  const ofArchive = sample()
  t.is(printed(), ofArchive)
  save('README.md', 'A rule.')
  t.not(printed(), ofArchive)

  commit(cwd)
  const ofCommit = sample()
  commit(cwd, '--amend', '-m', 'Another reason.')
  save('README.md', 'Another rule.')
  rmSync(join(cwd, 'sample.log'))
  t.is(node([ava, planted]).read('sample.log'), ofCommit)
  commit(cwd)
  t.not(printed(), ofCommit)
})
