/**
 * `npm test`, `npm run test:long` and `npm run test:night`: runs ava once, with one seed, and exits with its result. Nothing is
 * repeated. One line of progress replaces the lines of passed tests, and skipped tests are counted by reason.
 *
 * `--computing` runs only the files that reach no socket and no other process, and `--communicating` only the others.
 * `--all-installed` fails the run if a test was skipped for a missing package.
 * `--times` lists the processor time of all files, each of which then has a process of its own.
 * `NAME=VALUE` sets a variable, which npm's shell on Windows can't. Other arguments go to ava.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, sep } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'
import { numbered } from '../../src/base/text/format-numbers.js'
import { root } from '../checkout.js'
import { chooseSeed } from './choose-seed.js'
import { onlyComputes, sharedFolder, shareProcesses, sourceReader } from './shared-processes.js'
import { parseFileTimes, slowestFiles, summarize, TestProgress, timesOfAll } from './test-progress.js'

process.chdir(root)
const own = ['--long', '--night', '--times', '--computing', '--communicating', '--all-installed'] as const
const has = (flag: (typeof own)[number]): boolean => process.argv.includes(flag)
const night = has('--night')
const long = night || has('--long')
const given: string[] = []
for (const argument of process.argv.slice(2)) {
  const [, name, value] = /^([A-Z_]+)=(.*)$/.exec(argument) ?? []
  if (name !== undefined) process.env[name] = value
  else if (!own.some((flag) => flag === argument)) given.push(argument)
}
const selected = given.some((argument) => !argument.startsWith('-'))
const seed = chooseSeed(process.env['SEED'])

/** Exhaustive tests wait for the night. Slow ones, and those with Apache's server or stock clients, are long. */
const setOf = (file: string): 'quick' | 'long' | 'night' => {
  if (file.endsWith('.night.test.js')) return 'night'
  return file.endsWith('.long.test.js') || file.startsWith('dist/test/interop/') ? 'long' : 'quick'
}
const sourceOf = sourceReader()
const allFiles = readdirSync('dist/test', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.test.js'))
  .map((file) => `dist/test/${file.replaceAll(sep, '/')}`)

/** The long tests, or the quick ones; at night all. */
function chosenTests(): readonly string[] {
  const files = allFiles.filter(
    (file) => !has(onlyComputes(file, sourceOf) ? '--communicating' : '--computing'),
  )
  if (night) return files
  const set = long ? 'long' : 'quick'
  const chosen = files.filter((file) => setOf(file) === set)
  if (has('--times')) return chosen
  const alone = chosen.filter(waitsLong)
  const others = chosen.filter((file) => !alone.includes(file))
  return [...alone, ...shareProcesses(others, set, sharedFolder, sourceOf)]
}

/** Such tests mostly wait for servers, which they can't do one after the other. Those of the site share a browser. */
const waitsLong = (file: string): boolean =>
  file.endsWith('.long.test.js') && !file.startsWith('dist/test/site/') && !onlyComputes(file, sourceOf)

const folder = mkdtempSync(join(tmpdir(), 'zoospec-test-times-'))
const times = join(folder, 'times')
const started = Date.now()

const chosen = selected ? [] : chosenTests()
const computing = chosen.filter((file) => onlyComputes(file, sourceOf))

/** ava's output is piped, so colours must be enabled explicitly. */
const colour = process.stdout.isTTY && process.env['NO_COLOR'] === undefined ? { FORCE_COLOR: '1' } : {}
const withoutMaps = pathToFileURL('dist/test/support/without-maps.js').href
const preload = selected ? [] : [`--node-arguments=--import=${withoutMaps}`]
const avaArguments = [...(night ? ['--timeout', '20m'] : []), ...preload, ...chosen, ...given]

process.stdout.write(`SEED=${seed}\n`)
const ava = spawn(process.execPath, [join(root, 'node_modules/ava/entrypoints/cli.mjs'), ...avaArguments], {
  env: {
    ...process.env,
    ...colour,
    // Node 20 reads them at each start, which takes longer than the rest of it. Only long tests install packages.
    ...(long || selected ? {} : { NODE_EXTRA_CA_CERTS: undefined }),
    ...(night ? { NIGHT: '1' } : {}),
    SEED: String(seed),
    // From Node 22 on, each module is compiled once for all processes.
    NODE_COMPILE_CACHE: join(folder, 'compiled'),
    ZOOSPEC_TEST_TIMES: times,
    ZOOSPEC_TEST_COMPUTING: computing.join(),
  },
  stdio: ['inherit', 'pipe', 'inherit'],
})
const ended = once(ava, 'close') as Promise<[number | null]>
const progress = new TestProgress(process.stdout, () => Date.now() - started)
for await (const line of createInterface({ input: ava.stdout })) progress.line(line)
progress.end()
const [code] = await ended

const fileTimes = parseFileTimes(existsSync(times) ? readFileSync(times, 'utf8') : '')
rmSync(folder, { recursive: true, force: true })
if (has('--times')) process.stdout.write(timesOfAll(fileTimes))
else if (!selected) process.stdout.write(slowestFiles(fileTimes, long))

for (const set of night || selected ? [] : long ? ['night'] : ['long', 'night']) {
  const { length } = allFiles.filter((file) => setOf(file) === set)
  process.stdout.write(`${numbered(length, 'more file')} in npm run test:${set}\n`)
}
const { text, isGreen } = summarize(progress, { code, seed, needsAllPackages: has('--all-installed') })
process.stdout.write(text)
process.exitCode = isGreen ? 0 : 1
