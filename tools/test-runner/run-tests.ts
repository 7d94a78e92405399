/**
 * `npm test`, `npm run test:long` and `npm run test:night`: ava with one line of progress instead of a line for each test.
 * Failures are printed like ava prints them. At the end it lists the slowest files: for quick tests only if they use too much
 * processor time. `--times` lists all files, each of which then has a process of its own.
 * `--computing` runs only the files that reach no socket and no other process, and `--communicating` only the others.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'
import { failedFiles, parseFileTimes, slowestFiles, TestProgress, timesOfAll } from './test-progress.js'
import { onlyComputes, sharedFolder, shareProcesses, sourceReader } from './shared-processes.js'
import { root } from '../checkout.js'

process.chdir(root)
const night = process.argv[2] === '--night'
const long = night || process.argv[2] === '--long'
const wantsTimes = process.argv.includes('--times')
const own = ['--times', '--computing', '--communicating']
const given = process.argv.slice(long ? 3 : 2).filter((argument) => !own.includes(argument))
const selected = given.some((argument) => !argument.startsWith('-'))

/** Exhaustive tests wait for the night. Slow ones, and those with Apache's server or stock clients, are long. */
const setOf = (file: string): 'quick' | 'long' | 'night' => {
  if (file.endsWith('.night.test.js')) return 'night'
  return file.endsWith('.long.test.js') || file.startsWith('dist/test/interop/') ? 'long' : 'quick'
}
const sourceOf = sourceReader()
/** The long tests, or the quick ones; at night all. */
function chosenTests(): readonly string[] {
  const files = readdirSync('dist/test', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.test.js'))
    .map((file) => join('dist/test', file))
    .filter(
      (file) => !process.argv.includes(onlyComputes(file, sourceOf) ? '--communicating' : '--computing'),
    )
  if (night) return files
  const set = long ? 'long' : 'quick'
  const chosen = files.filter((file) => setOf(file) === set)
  if (wantsTimes) return chosen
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

/** @returns ava's exit code, how many tests passed, and those that failed if nothing else went wrong */
async function run(
  args: readonly string[],
): Promise<{ code: number; passed: number; failed: readonly string[] }> {
  const ava = spawn(process.execPath, [join(root, 'node_modules/ava/entrypoints/cli.mjs'), ...args], {
    env: {
      ...process.env,
      ...colour,
      // Node 20 reads them at each start, which takes longer than the rest of it. Only long tests install packages.
      ...(long || selected ? {} : { NODE_EXTRA_CA_CERTS: undefined }),
      ...(night ? { NIGHT: '1' } : {}),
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
  return { code: code ?? 1, passed: progress.passed, failed: progress.hasBroken ? [] : progress.failed }
}

const withoutMaps = pathToFileURL('dist/test/support/without-maps.js').href
const preload = selected ? [] : [`--node-arguments=--import=${withoutMaps}`]
const first = await run([...(night ? ['--timeout', '20m'] : []), ...preload, ...chosen, ...given])
let { code } = first

// Real servers have real timeouts, which the load of other tests can exceed. So failed files run again alone.
const again = selected ? [] : failedFiles(first.failed, (path) => existsSync(join(root, path)))
if (again.length > 0 && again.length <= 12) {
  process.stdout.write(`\nOnce more, one at a time:\n${again.map((file) => `  ${file}\n`).join('')}`)
  ;({ code } = await run(['--concurrency', '1', ...again]))
  // ava has counted the second run alone.
  if (code === 0) process.stdout.write(`  ${first.passed + first.failed.length} tests passed in all\n`)
}

const fileTimes = parseFileTimes(readTimes())
if (wantsTimes) process.stdout.write(timesOfAll(fileTimes))
else if (!selected) process.stdout.write(slowestFiles(fileTimes, long))
rmSync(folder, { recursive: true, force: true })
process.exitCode = code

function readTimes(): string {
  try {
    return readFileSync(times, 'utf8')
  } catch {
    return ''
  }
}
