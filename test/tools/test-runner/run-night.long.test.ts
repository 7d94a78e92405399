/** The nightly run, on planted test files. */
// runner: alone
import { spawn } from 'node:child_process'
import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import anyTest, { type ExecutionContext } from 'ava'
import { eventually } from '../../support/until.js'
import { checkoutWith, commit, env, imports, planted } from './planted-checkout.js'

const test = anyTest.serial

/** A committed checkout whose night has these files, one file with each earlier release, and none that ignores the night. */
function nightWith(t: ExecutionContext, files: Readonly<Record<string, string>>) {
  const note = (name: string) =>
    `test('notes', (t) => t.notThrows(() => fs.appendFileSync('ran.log', [${name}, process.env.SEED, process.env.NIGHT].join() + '\\n')))\n`
  const { cwd, save, node } = checkoutWith(t, note('process.env.APACHE ?? "planted"'))
  for (const [name, tests] of Object.entries(files))
    save(`test/${name}.test.ts`, `${imports}${note(`'${name}'`)}${tests}`)
  save('test/fixed.test.ts', `import * as fs from 'node:fs'\nimport test from 'ava'\n${note("'fixed'")}`)
  const jobs = 'tools/test-runner/night-jobs.ts'
  const releases = `{ '3.8.7': ['${planted}'], '3.8.0': ['${planted}'] }`
  save(jobs, readFileSync(jobs, 'utf8').replace(/(?<=const earlierReleases = ).*/, releases))
  commit(cwd)
  const part = (minutes?: string, SEED?: string) => {
    writeFileSync(join(cwd, 'ran.log'), '')
    const { status, text, read } = node(
      ['tools/run.js', 'night', ...(minutes ? ['--minutes', minutes] : [])],
      SEED,
    )
    return { status, text, ran: read('ran.log').split('\n').slice(0, -1).sort() }
  }
  return { cwd, save, part }
}

test('the parts of a night run each file once, with one seed, and another commit begins again', (t) => {
  const { cwd, save, part } = nightWith(t, { a: '', b: '', c: '', d: '' })
  const first = part('0.0001')
  const seed = /^SEED=(\d+) /m.exec(first.text)![1]!
  const ran = (...names: string[]) => names.map((name) => `${name},${seed},1`)
  t.like(first, { status: 3, ran: ran('a', 'b', 'c', 'd') })
  t.regex(first.text, /\n4 passed, 0 failed, 0 skipped\n3 of 7 files remain\n$/)

  t.regex(part('9', `${Number(seed) + 1}`).text, /^This night has SEED=.*delete \.night\.\n$/)
  save('README.md', 'A rule.')
  t.regex(part('9').text, /README\.md\n.*commit or remove these changes\.\n$/)
  rmSync(join(cwd, 'README.md'))
  commit(cwd, '--amend', '-m', 'Another reason.')

  const second = part()
  t.is(second.status, 0, second.text)
  t.deepEqual(second.ran, ran('3.8.0', '3.8.7', 'planted'))
  t.regex(second.text, /^7 files used .* of processor time:\n(.* test\/.*\n){7}/m)
  t.regex(second.text, /\n7 passed, 0 failed, 0 skipped\n0 of 7 files remain\n$/)

  save('README.md', 'A rule.')
  commit(cwd)
  t.deepEqual(part('0.0001', '5').ran, ['a,5,1', 'b,5,1', 'c,5,1', 'd,5,1'])
})

test('a file that fails, dies or lacks a package remains, and a later pass does not hide its failure', (t) => {
  const { part } = nightWith(t, {
    a: `test('flaky', (t) => { const was = fs.existsSync('a.log'); fs.writeFileSync('a.log', ''); t.true(was) })`,
    b: `test.after(() => { process.kill(process.pid, 9) })`,
    c: `ifInstalled(false, 'zookeeper', test)('with Apache', (t) => t.pass())`,
    d: `import { skip } from './support/skips.js'\nskip('dark', 'too dark')`,
  })
  const first = part('0.0001', '5')
  t.is(first.status, 1)
  t.regex(first.text, /\n1 skipped: too dark\n[^]*\n6 of 7 files remain\n$/)
  const second = part('0.0001')
  t.is(second.status, 1)
  t.deepEqual(second.ran, ['3.8.0,5,1', '3.8.7,5,1', 'a,5,1', 'planted,5,1'])
  t.regex(second.text, /^FAILED, and passed later: test\/a\.test\.ts$/m)
  t.regex(second.text, /\n2 of 7 files remain\n$/)
})

test('a night keeps the results before a kill, and none after an edit', async (t) => {
  const { cwd, part } = nightWith(t, {
    a: `test('waits', async (t) => { while (!fs.existsSync('go.log')) await new Promise((go) => setTimeout(go, 50)); t.pass() })`,
    b: `test('edits', (t) => t.notThrows(() => fs.existsSync('go.log') && fs.writeFileSync('README.md', '')))`,
  })
  const night = spawn(process.execPath, ['tools/run.js', 'night', '--minutes=9'], {
    cwd,
    env,
    detached: true,
  })
  const record = join(cwd, '.night')
  const lines = () => (existsSync(record) ? readFileSync(record, 'utf8').split('\n').length : 0)
  const hasFourResults = await eventually(() => lines() === 5, 120_000)
  process.kill(-night.pid!, 'SIGKILL')
  t.true(hasFourResults)
  appendFileSync(record, '\n{"job":"test/a.te')
  writeFileSync(join(cwd, 'go.log'), '')
  const { status, ran } = part('9')
  t.deepEqual([status, ran.length], [0, 1])

  rmSync(record)
  const edited = part('9')
  t.is(edited.status, 3)
  t.regex(edited.text, /^README\.md changed during this part[^]*\n[1-5] of 5 files remain$/m)
})

test('a file belongs to the night if it is named so, or if it or a helper depends on the run', (t) => {
  const { cwd, save, part } = nightWith(t, {})
  const noting = (name: string, more = '') =>
    `import * as fs from 'node:fs'\nimport test from 'ava'\n${more}
    test('notes', (t) => t.notThrows(() => fs.appendFileSync('ran.log', '${name}\\n')))`
  save('test/helper.ts', `export { runs } from './support/runs.js'`)
  save('test/helped.test.ts', noting('helped', `import './helper.js'`))
  save('test/slow.night.test.ts', noting('slow', '// runner: computes'))
  save('test/sampled.test.ts', noting('sampled', `import { rotate } from './support/skips.js'`))
  save('test/skipping.test.ts', noting('skipping', `import { onPosix } from './support/skips.js'`))
  commit(cwd)
  const { ran, text } = part(undefined, '5')
  t.deepEqual(ran, ['3.8.0,5,1', '3.8.7,5,1', 'helped', 'planted,5,1', 'sampled', 'slow'], text)
})
