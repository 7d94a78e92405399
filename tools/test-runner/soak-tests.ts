/** `npm run task soak`: runs seeded tests with fresh seeds, and lists the failing seeds of each file. */
import { randomInt } from 'node:crypto'
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { numbered } from '../../src/base/text/format-numbers.js'
import { exitForBuild } from '../build/compile-changed.js'
import { root } from '../checkout.js'
import { chooseSample } from './choose-seed.js'
import { runAva, lazyMaps } from './run-ava.js'
import { evenParts } from './shared-processes.js'
import { buildForTests, listTests, readTestFile, selectTests, setOf, type TestFile } from './test-files.js'
import { TestProgress } from './test-progress.js'
import { listVaryingTests } from './varying-tests.js'

const usage = `npm run task soak -- [--minutes N] [--seeds N] [FILE…]
  --minutes N   starts no test after N minutes
  --seeds N     stops after N seeds
  FILE          test files or folders; by default, all quick tests that depend on the seed`

const filesPerBatch = 12
const maxWorkers = 8
const sample = chooseSample(process.env['SAMPLE'])

interface Options {
  readonly minutes: number
  readonly seeds: number
  readonly files: readonly TestFile[]
}

/** One run of ava. */
interface Job {
  readonly seed: number
  readonly batch: readonly TestFile[]
}

interface Tally {
  runs: number
  readonly failingSeeds: number[]
}

async function soak(options: Options): Promise<boolean> {
  const tallies = new Map<string, Tally>(
    options.files.map(({ path }) => [path, { runs: 0, failingSeeds: [] }]),
  )
  buildForTests([...tallies.keys()])
  const firstSeed = randomInt(1_000_000, 1_000_000_000)
  console.log(`${numbered(tallies.size, 'file')}, from SEED=${firstSeed} on`)
  const started = performance.now()
  const progress = new TestProgress(process.stdout, () => performance.now() - started)
  const jobs = planJobs(options, firstSeed, started + options.minutes * 60_000)
  const work = async (): Promise<void> => {
    for (const job of jobs) {
      for (const path of await runJob(job, progress)) tallies.get(path)!.failingSeeds.push(job.seed)
      for (const { path } of job.batch) tallies.get(path)!.runs++
    }
  }
  await Promise.all(Array.from({ length: Math.min(availableParallelism(), maxWorkers) }, work))
  progress.end()
  for (const [path, tally] of tallies) console.log(`${path}: ${formatTally(tally)}`)
  const { passed, failed, skipped } = progress
  if (failed > 0)
    console.log(
      `SEED=N SAMPLE=${sample} npm test -- FILE repeats a failure. Keep it as an example in its test.`,
    )
  console.log(`${passed} passed, ${failed} failed, ${skipped.length} skipped`)
  return failed === 0 && passed > 0
}

function* planJobs({ files, seeds }: Options, firstSeed: number, deadline: number): Generator<Job> {
  const isShared = ({ isAlone, set }: TestFile): boolean => !isAlone && set === 'quick'
  const batches = [
    ...evenParts(files.filter(isShared), filesPerBatch),
    ...files.filter((file) => !isShared(file)).map((file) => [file]),
  ]
  for (let seed = firstSeed; seed < firstSeed + seeds; seed++)
    for (const batch of batches) {
      if (performance.now() >= deadline) return
      yield { seed, batch }
    }
}

/** @returns the files that failed. A failure that names no file, such as a dead process, counts for the whole batch */
async function runJob({ seed, batch }: Job, progress: TestProgress): Promise<ReadonlySet<string>> {
  const paths = batch.map(({ path }) => path)
  const failed = new Set<string>()
  const fail = (title: string): void => {
    const named = paths.filter((path) => title.startsWith(`${path} › `))
    for (const path of named.length > 0 ? named : paths) failed.add(path)
    progress.add({ outcome: 'failed', title: `SEED=${seed} ${title}` })
  }
  const { code } = await runAva(
    {
      files: batch,
      sharesProcesses: true,
      args: ['--timeout=20m', '--concurrency=1', lazyMaps],
      env: { SEED: String(seed), SAMPLE: String(sample), SMALL_RUNS: undefined },
    },
    (result) => (result.outcome === 'failed' ? fail(result.title) : progress.add(result)),
  )
  if (code !== 0 && failed.size === 0) fail(`${paths.join(', ')}: ava ended with ${code ?? 'a signal'}`)
  return failed
}

function formatTally({ runs, failingSeeds }: Tally): string {
  if (runs === 0) return 'not run in this time'
  if (failingSeeds.length === 0) return `${numbered(runs, 'seed')} passed`
  return `${failingSeeds.length} of ${numbered(runs, 'seed')} FAILED: ${failingSeeds.toSorted((a, b) => a - b).join(' ')}`
}

function parseOptions(): Options {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: { minutes: { type: 'string' }, seeds: { type: 'string' } },
    })
    if ((values.minutes ?? values.seeds) === undefined) throw new RangeError('give --minutes or --seeds')
    const paths = positionals.length > 0 ? positionals.flatMap(findNamedTests) : findSeededQuickTests()
    return {
      minutes: parseLimit('minutes', values.minutes),
      seeds: parseLimit('seeds', values.seeds),
      files: [...new Set(paths)].map(readTestFile),
    }
  } catch (error) {
    console.error(`${(error as Error).message}\n${usage}`)
    return process.exit(2)
  }
}

function parseLimit(flag: string, given: string | undefined): number {
  const limit = Number(given ?? Infinity)
  if (limit > 0) return limit
  throw new RangeError(`--${flag} must be a number above 0, found "${given}"`)
}

function findNamedTests(name: string): readonly string[] {
  const { named } = selectTests([name], listTests())
  if (named.length > 0) return named
  throw new RangeError(`${name}: there is no such test; name a file or folder below test/`)
}

const findSeededQuickTests = (): readonly string[] =>
  listVaryingTests().filter((path) => setOf(path) === 'quick')

process.chdir(root)
if (process.argv.includes('--help')) console.log(usage)
else process.exitCode = (await soak(parseOptions()).catch(exitForBuild)) ? 0 : 1
