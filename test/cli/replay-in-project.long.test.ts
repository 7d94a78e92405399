/** `zoospec replay` in another project: exit codes, both file formats, and the generated test, which fails and then passes. */
// runner: alone
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { counterexampleFiles } from '../../src/check/io/counterexample-files.js'
import { cliPath, runNode } from '../support/cli.js'
import { temporaryFolder } from '../support/folders.js'
import { bothWork } from '../support/lease-paths.js'

const modelText = readFileSync('test/support/lease-model.ts', 'utf8')
const file = 'lease-model-lease-9'

/** A project of somebody else's, with ava, zoospec, a model and its counterexample in it. */
function project(t: ExecutionContext): string {
  const path = temporaryFolder(t)
  writeFileSync(join(path, 'package.json'), '{ "type": "module" }')
  mkdirSync(join(path, 'node_modules'))
  symlinkSync(resolve('node_modules/ava'), join(path, 'node_modules/ava'))
  symlinkSync(resolve('node_modules/@types'), join(path, 'node_modules/@types'))
  symlinkSync(resolve('.'), join(path, 'node_modules/zoospec'))
  writeFileSync(join(path, 'lease-model.ts'), modelText)
  for (const { name, text } of counterexampleFiles(bothWork('./lease-model.ts'), { folder: '.' }))
    writeFileSync(join(path, name), text)
  return path
}

function run(cwd: string, ...args: string[]) {
  const { status, stdout, stderr } = runNode(args, { cwd, env: { ...process.env, AVA_FORCE_CI: 'not-ci' } })
  return { status, stdout, stderr }
}

/** The model's lease no longer ends while its holder works. */
function mend(path: string) {
  const mended = modelText.replace("bounds['lease'] === true || ", '')
  if (mended === modelText) throw new Error('there is nothing to mend')
  writeFileSync(join(path, 'lease-model.ts'), mended)
}

const forms = ['txt', 'json']

for (const form of forms) {
  test(`a ${form} file replays: 1 while the violation is there, 0 when it is gone`, (t) => {
    const path = project(t)
    const broken = run(path, cliPath, 'replay', `${file}.${form}`)
    t.is(broken.status, 1, broken.stderr)
    t.regex(broken.stdout, /still there\nviolated after step 7: LEASE-9 at most one client works\n/)
    mend(path)
    const gone = run(resolve('.'), cliPath, 'replay', join(path, `${file}.${form}`), '--sequence')
    t.is(gone.status, 0, gone.stderr)
    t.regex(gone.stdout, /step 4 is no longer allowed: the lease ends/)
    t.regex(gone.stdout, /^gone: /m)
  })
}

for (const out of [undefined, 'gone.test.ts']) {
  test(`the test that is written (${out ?? 'beside the file'}) ${out === undefined ? 'fails under ava, and passes when the violation is gone' : 'compiles'}`, (t) => {
    const path = project(t)
    const written = run(
      path,
      cliPath,
      'replay',
      `${file}.txt`,
      '--as-test',
      ...(out === undefined ? [] : [out]),
    )
    t.is(written.status, 0, written.stderr)
    const test = out ?? `${file}.test.js`
    if (out !== undefined) {
      // A project that tests in TypeScript compiles it first.
      const options = '--noEmit --strict --module nodenext --target es2023 --skipLibCheck --types node'.split(
        ' ',
      )
      const compiled = run(path, resolve('node_modules/typescript-7/bin/tsc'), ...options, test)
      t.is(compiled.status, 0, compiled.stdout)
      return
    }
    const ava = resolve('node_modules/ava/entrypoints/cli.js')
    const fails = run(path, ava, test)
    t.is(fails.status, 1, fails.stdout)
    t.regex(fails.stdout, /1 test failed/)
    t.regex(fails.stdout, /violated after step 7: LEASE-9/)
    mend(path)
    const passes = run(path, ava, test)
    t.is(passes.status, 0, passes.stdout)
    t.regex(passes.stdout, /1 test passed/)
  })
}

test('a variant is found from the folder of the file that names it, wherever one works', (t) => {
  const path = project(t)
  const scenario = resolve('docs/bugs/zookeeper-4685.txt')
  const { status, stdout, stderr } = run(path, cliPath, 'replay', scenario)
  t.is(status, 1, stderr)
  t.regex(stdout, /still there\nviolated after step 30: BROADCAST-82/)

  // What check keeps in a folder names the variant from there.
  const variant = join(path, 'late.ts')
  writeFileSync(
    variant,
    readFileSync('spec/variants/zookeeper-4394.ts', 'utf8')
      .replaceAll("'../", "'zoospec/spec/")
      .replaceAll(/'\.\/\w+\.js'/g, "'zoospec/variant'")
      .replaceAll('.js', ''),
  )
  const found = run(path, cliPath, 'check', '--variant', 'late.ts', '--out', 'found')
  t.is(found.status, 1, found.stderr)
  t.regex(readFileSync(join(path, 'found/ensemble-broadcast-82.txt'), 'utf8'), /^variant \.\.\/late\.ts$/m)
  for (const form of forms)
    t.is(
      run(join(path, 'node_modules'), cliPath, 'replay', `../found/ensemble-broadcast-82.${form}`).status,
      1,
    )
})

test('a file that can’t be replayed exits with 2 and the reason', (t) => {
  const path = project(t)
  const says = (pattern: RegExp, ...args: string[]) => {
    const { status, stderr } = run(path, cliPath, 'replay', ...args)
    t.is(status, 2, stderr)
    t.regex(stderr, pattern)
  }
  says(/^zoospec replay needs a FILE/)
  says(/^none\.json: there is no such file/, 'none.json')
  says(/is one argument too many/, `${file}.json`, 'out.js')
  writeFileSync(join(path, 'odd.json'), '{"format":"zoospec-trace/1"}')
  says(/^odd\.json: format must be "zoospec-counterexample\/2"/, 'odd.json')
  writeFileSync(join(path, 'lease-model.ts'), 'export const modle = {}\n')
  says(/expected export const model, or recipe; found exports modle/, `${file}.json`)
  rmSync(join(path, 'lease-model.ts'))
  says(/lease-model\.ts: no such file/, `${file}.json`)
})
