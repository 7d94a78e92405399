/** A copy of the test runner in a temporary folder, with planted test files and no others. */
import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, renameSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { ExecutionContext } from 'ava'
import { runNode } from '../../support/cli.js'
import { temporaryFolder } from '../../support/folders.js'

const copied = [
  'package.json',
  'tsconfig.json',
  'ava.config.js',
  '.c8rc.json',
  'src/base/text',
  ...['run.js', 'run-task.ts', 'tasks.ts', 'checkout.ts', 'build', 'test-runner'].map(
    (name) => `tools/${name}`,
  ),
  ...[
    'await-file',
    'begin-file',
    'file-time',
    'yield-processor',
    'seed-properties',
    'runs',
    'skips',
    'take-turns',
    'lazy-maps',
  ].map((name) => `test/support/${name}.ts`),
]

export const imports = `import * as fs from 'node:fs'
import test from 'ava'
import * as fc from 'fast-check'
import { atNight, ifInstalled, inGate, rotate } from './support/skips.js'
`
export const planted = 'test/planted.test.ts'
export const ava = 'node_modules/ava/entrypoints/cli.js'
export const env = {
  ...process.env,
  NIGHT: undefined,
  SAMPLE: undefined,
  SEED: undefined,
  SMALL_RUNS: undefined,
  WHOLE_LISTS: undefined,
  ZOOSPEC_BUILT: undefined,
}

/** A checkout with one test file, in which nothing is built yet. */
export function checkoutWith(t: ExecutionContext, tests: string) {
  t.timeout(300_000)
  const cwd = temporaryFolder(t)
  for (const name of copied) cpSync(name, join(cwd, name), { recursive: true })
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'))
  mkdirSync(join(cwd, '.git'))
  // As many editors do, and with a time that doesn't give the change away.
  const save = (name: string, text: string) => {
    writeFileSync(join(cwd, '.saving'), text)
    utimesSync(join(cwd, '.saving'), 1, 1)
    renameSync(join(cwd, '.saving'), join(cwd, name))
  }
  save(planted, imports + tests)
  const node = (args: string[], SEED?: string) => {
    const { status, stdout, stderr } = runNode(args, { cwd, env: { ...env, SEED } })
    return { status, text: stdout + stderr, read: (name: string) => readFileSync(join(cwd, name), 'utf8') }
  }
  const npmTest = (SEED: string | undefined, ...flags: string[]) =>
    node(['tools/run.js', 'test', ...flags], SEED)
  return { cwd, save, node, npmTest }
}

/** Commits all files, in a repository that is made at the first call. */
export function commit(cwd: string, ...args: string[]): void {
  writeFileSync(join(cwd, '.gitignore'), 'node_modules\ndist\n.night\n*.log\n')
  const settings = ['-c', 'user.name=A', '-c', 'user.email=a@example.org', '-c', 'commit.gpgsign=false']
  for (const command of [
    ['init', '-q'],
    ['add', '.'],
    ['commit', '-qm', 'A change', ...args],
  ])
    execFileSync('git', [...settings, ...command], { cwd })
}
