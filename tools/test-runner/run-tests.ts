/**
 * `npm test`, `npm run test:long` and `npm run test:night`: builds what the tests need, runs ava once, with one seed, and exits with
 * its result. Nothing is repeated. One line of progress replaces the lines of passed tests, and skipped tests are counted by reason.
 *
 * `--computing` runs only the files that are marked with `computes`, and `--communicating` only the others.
 * `--background` runs only those that are marked with both `computes` and `large`, and `--foreground` only the others.
 * `--all-installed` implies `--gate`, and fails the run if a test was skipped for a missing package.
 * `--gate` adds the large runs of the quick tests. Named files always have them.
 * `--times` lists the processor time of all files. `--save-times=FILE` appends it to a file, for `print-slowest.ts`.
 * `NAME=VALUE` sets a variable, which npm's shell on Windows can't. Other arguments go to ava.
 */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { numbered } from '../../src/base/text/format-numbers.js'
import { exitForBuild } from '../build/compile-changed.js'
import { root } from '../checkout.js'
import { chooseSample, chooseSeed } from './choose-seed.js'
import { encodeFileTimes, formatTimes } from './file-times.js'
import { runAva, lazyMaps } from './run-ava.js'
import { buildForTests, listTests, readTestFile, selectTests, setOf, type TestSet } from './test-files.js'
import { summarize, TestProgress } from './test-progress.js'

const flags = [
  '--long',
  '--night',
  '--gate',
  '--times',
  '--computing',
  '--communicating',
  '--background',
  '--foreground',
  '--all-installed',
] as const
const has = (flag: (typeof flags)[number]): boolean => process.argv.includes(flag)

const saveTimes = '--save-times='
const timesFile = process.argv.find((each) => each.startsWith(saveTimes))?.slice(saveTimes.length)

const slowerSets: Readonly<Record<TestSet, readonly TestSet[]>> = {
  quick: ['long', 'night'],
  long: ['night'],
  night: [],
}

async function runTests(given: readonly string[]): Promise<boolean> {
  const seed = chooseSeed(process.env['SEED'])
  const sample = chooseSample(process.env['SAMPLE'])
  const set = has('--night') ? 'night' : has('--long') ? 'long' : 'quick'
  const tests = listTests()
  const { named, compiled } = selectTests(given, tests)
  const isSelected = given.some((argument) => !argument.startsWith('-'))
  const isSmall = set === 'quick' && !isSelected && !has('--gate') && !has('--all-installed')
  const inSet = (isSelected ? [] : tests)
    .filter((path) => set === 'night' || setOf(path) === set)
    .map(readTestFile)
    .filter(({ computes }) => !has(computes ? '--communicating' : '--computing'))
    .filter(({ computes, isLarge }) => !has(computes && isLarge ? '--foreground' : '--background'))
  const files = inSet.filter(({ isLarge }) => !(isSmall && isLarge))
  if (process.env['ZOOSPEC_BUILT'] === undefined)
    buildForTests(!isSelected ? files.map(({ path }) => path) : named.length > 0 ? named : tests)

  const args = [...(set === 'night' ? ['--timeout=20m'] : []), ...(isSelected ? [] : [lazyMaps]), ...compiled]
  const isAllQuick = set === 'quick' && named.every((path) => setOf(path) === 'quick')
  const env = {
    ...(isAllQuick && process.platform === 'linux' ? { TMPDIR: linkTemporaryFolder() } : {}),
    ...(set === 'night' ? { NIGHT: '1' } : {}),
    SMALL_RUNS: isSmall ? '1' : undefined,
    SEED: String(seed),
    SAMPLE: String(sample),
  }
  console.log(`SEED=${seed} SAMPLE=${sample}`)
  const started = Date.now()
  const progress = new TestProgress(process.stdout, () => Date.now() - started)
  const { code, times } = await runAva({ files, sharesProcesses: set !== 'night', args, env }, (result) =>
    progress.add(result),
  )
  progress.end()

  if (has('--times')) process.stdout.write(formatTimes(times))
  if (timesFile !== undefined) appendFileSync(timesFile, encodeFileTimes(times))
  if (files.length < inSet.length)
    console.log(`${numbered(inSet.length - files.length, 'more file')} in npm test -- --gate`)
  for (const slower of isSelected ? [] : slowerSets[set]) {
    const { length } = tests.filter((path) => setOf(path) === slower)
    console.log(`${numbered(length, 'more file')} in npm run test:${slower}`)
  }
  const { text, isGreen } = summarize(progress, {
    code,
    seed,
    sample,
    needsAllPackages: has('--all-installed'),
  })
  process.stdout.write(text)
  return isGreen
}

/** On macOS the temporary folder lies behind a symbolic link. With this one, a test that would fail there fails on Linux too. */
function linkTemporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'tests-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }))
  mkdirSync(join(folder, 'private/var'), { recursive: true })
  symlinkSync('private/var', join(folder, 'var'))
  return join(folder, 'var')
}

process.chdir(root)
const given: string[] = []
for (const argument of process.argv.slice(2)) {
  const [, name, value] = /^([A-Z_]+)=(.*)$/.exec(argument) ?? []
  if (name !== undefined) process.env[name] = value
  else if (!flags.some((flag) => flag === argument) && !argument.startsWith(saveTimes)) given.push(argument)
}
process.exitCode = (await runTests(given).catch(exitForBuild)) ? 0 : 1
