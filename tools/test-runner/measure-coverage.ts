/** `npm run coverage`: `npm test -- --gate` under c8. Fails if a test does, or if a core folder is below a floor. Arguments go to the runner. */
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join, relative } from 'node:path'
import { root } from '../checkout.js'
import { type FileCoverage, validateCoverage } from './folder-coverage.js'

process.chdir(root)

/** Modules with nothing but types are not loaded, so `--all` would count their lines as missed. */
const withoutCode = ['dist/src', 'dist/spec']
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  )
  .filter((file) => file.endsWith('.js'))
  .filter((file) => {
    const text = readFileSync(file, 'utf8')
    return text.replace(/\/\*[^]*?\*\/|\/\/.*/g, '').trim() === 'export {};'
  })

rmSync('coverage', { recursive: true, force: true })
// The other settings are in .c8rc.json, which can't compute these exclusions.
const c8 = ['--all', ...withoutCode.map((file) => `--exclude=${file}`)]
// Counting slows computations down.
const runner = [
  process.execPath,
  'dist/tools/test-runner/run-tests.js',
  '--gate',
  '--timeout=15m',
  ...process.argv.slice(2),
]
const { status } = spawnSync(process.execPath, ['node_modules/c8/bin/c8.js', ...c8, ...runner], {
  stdio: 'inherit',
})
rmSync('coverage/tmp', { recursive: true, force: true })

const summary = JSON.parse(readFileSync('coverage/coverage-summary.json', 'utf8')) as Record<
  string,
  FileCoverage
>
const { table, missed } = validateCoverage(
  Object.fromEntries(Object.entries(summary).map(([path, file]) => [relative(root, path), file])),
)
console.log(['', table, '', ...missed, 'coverage/lcov-report/index.html shows each line.'].join('\n'))
process.exitCode = status === 0 && missed.length === 0 ? 0 : 1
