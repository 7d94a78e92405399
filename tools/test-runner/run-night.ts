/**
 * `npm run task night`, which `.ci/run --night` calls: runs the nightly files that haven't passed on this commit. Each file gets its
 * own run of ava, whose exit code is then that file's alone.
 */
import { randomInt } from 'node:crypto'
import { parseArgs } from 'node:util'
import { numbered } from '../../src/base/text/format-numbers.js'
import { compileChanged, exitForBuild } from '../build/compile-changed.js'
import { changedPaths, digestSources } from '../build/source-digests.js'
import { root } from '../checkout.js'
import { chooseSample, chooseSeed } from './choose-seed.js'
import { formatTimes } from './file-times.js'
import { listNightJobs, type NightJob } from './night-jobs.js'
import {
  addResult,
  beginRecord,
  type JobResult,
  type NightRun,
  readRecord,
  recordFile,
} from './night-record.js'
import { lazyMaps, runAva } from './run-ava.js'
import { countReasons, failsGate } from './skip-reasons.js'
import { buildForTests, readTestFile } from './test-files.js'
import { TestProgress } from './test-progress.js'
import { hashTree, listUncommitted } from './tree-hash.js'

const usage = `npm run task night -- [--minutes N]
With --minutes, it starts no file after that time. The next call continues with the files that haven't passed on this commit.
Exit codes: 0: the whole night has passed; 1: a test has failed, in any part; 2: wrong use; 3: files remain.`

/** As in `ava.config.js`. */
const concurrency = 4

/** @returns the exit code */
async function runPart(minutes: number): Promise<number> {
  const uncommitted = listUncommitted()
  if (uncommitted !== '')
    return refuse(
      `${uncommitted}\nAll parts of a nightly run must test the same commit: commit or remove these changes.`,
    )
  const { run, results } = continueOrBegin()
  const hasPassed = (job: string): boolean => results.some((each) => each.job === job && each.failed === 0)
  const hasRun = (job: string): number => Number(results.some((each) => each.job === job))
  const jobs = listNightJobs()
  // Files that have failed come last, so that they can't use up each part.
  const open = jobs.filter(({ name }) => !hasPassed(name)).sort((a, b) => hasRun(a.name) - hasRun(b.name))
  console.log(
    `SEED=${run.seed} SAMPLE=${run.sample}: ${open.length} of ${numbered(jobs.length, 'file')} to run`,
  )
  const sources = compileChanged(root)
  buildForTests(
    open.map(({ path }) => path),
    sources,
  )

  const started = performance.now()
  const progress = new TestProgress(process.stdout, () => performance.now() - started)
  let changed: readonly string[] = []
  const mayStart = (): boolean => changed.length === 0 && performance.now() - started < minutes * 60_000
  const record = (result: JobResult): void => {
    if (changed.length === 0) changed = changedPaths(sources, digestSources(root, sources))
    if (changed.length > 0) return
    results.push(result)
    addResult(result)
  }
  const work = async (): Promise<void> => {
    // The first files start even if the time is very short, so each part makes progress.
    do {
      const job = open.shift()
      if (job !== undefined) record(await runFile(job, run, progress))
    } while (open.length > 0 && mayStart())
  }
  await Promise.all(Array.from({ length: concurrency }, work))
  progress.end()
  if (changed.length > 0)
    console.log(`${changed.join(', ')} changed during this part, so later results don't count.`)

  process.stdout.write(
    formatTimes(
      results.flatMap(({ times }) => times),
      20,
    ),
  )
  const remaining = jobs.filter(({ name }) => !hasPassed(name)).length
  const failures = [...new Set(results.filter(({ failed }) => failed > 0).map(({ job }) => job))]
  for (const job of failures) console.log(`FAILED${hasPassed(job) ? ', and passed later' : ''}: ${job}`)
  console.log(formatTotals(results, run))
  console.log(`${remaining} of ${numbered(jobs.length, 'file')} remain`)
  return failures.length > 0 ? 1 : remaining > 0 ? 3 : 0
}

function continueOrBegin(): { readonly run: NightRun; readonly results: JobResult[] } {
  const { SEED, SAMPLE } = process.env
  const tree = hashTree()
  const record = readRecord(tree)
  const run = {
    tree,
    seed: SEED ? chooseSeed(SEED) : (record?.run.seed ?? randomInt(2 ** 30)),
    sample: SAMPLE || record === undefined ? chooseSample(SAMPLE) : record.run.sample,
  }
  if (record === undefined) {
    console.log('No part has run on this commit, so a new night begins.')
    beginRecord(run)
    return { run, results: [] }
  }
  const { seed, sample } = record.run
  if (run.seed !== seed || run.sample !== sample)
    refuse(`This night has SEED=${seed} SAMPLE=${sample}. To begin another one, delete ${recordFile}.`)
  return record
}

async function runFile(
  { name, path, release }: NightJob,
  run: NightRun,
  progress: TestProgress,
): Promise<JobResult> {
  let [passed, failed] = [0, 0]
  const skipped: string[] = []
  const fail = (title: string): void => {
    failed++
    progress.add({ outcome: 'failed', title: `${name} › ${title}` })
  }
  const env = {
    NIGHT: '1',
    SMALL_RUNS: undefined,
    APACHE: release,
    SEED: `${run.seed}`,
    SAMPLE: `${run.sample}`,
  }
  // ava's timeout is the longest time between two results, and here no other file has one.
  const args = ['--timeout=60m', lazyMaps]
  const { code, times } = await runAva(
    { files: [readTestFile(path)], sharesProcesses: false, args, env },
    (result) => {
      if (result.outcome === 'failed') return fail(result.title)
      if (result.outcome === 'skipped' && [...countReasons([result.title]).keys()].some(failsGate))
        return fail(`must run, but did not: ${result.title}`)
      if (result.outcome === 'skipped') skipped.push(result.title)
      if (result.outcome === 'passed') passed++
      progress.add(result)
    },
  )
  if (code !== 0 && failed === 0) fail(`ava ended with ${code ?? 'a signal'}`)
  return { job: name, passed, failed, skipped, times }
}

/** The passed and skipped tests of each job's last run, and the failures of all its runs. */
function formatTotals(results: readonly JobResult[], { seed, sample }: NightRun): string {
  const latest = [...new Map(results.map((each) => [each.job, each])).values()]
  const passed = latest.reduce((sum, each) => sum + each.passed, 0)
  const failed = results.reduce((sum, each) => sum + each.failed, 0)
  const skipped = latest.flatMap((each) => each.skipped)
  return [
    ...Array.from(countReasons(skipped), ([reason, count]) => `${count} skipped: ${reason}`),
    `All parts so far, with SEED=${seed} SAMPLE=${sample}:`,
    `${passed} passed, ${failed} failed, ${skipped.length} skipped`,
  ].join('\n')
}

function refuse(message: string): never {
  console.error(message)
  return process.exit(2)
}

function parseMinutes(): number {
  try {
    const { minutes } = parseArgs({ options: { minutes: { type: 'string' } } }).values
    const limit = Number(minutes ?? Infinity)
    if (limit > 0) return limit
    throw new RangeError(`--minutes must be a number above 0, found "${minutes}"`)
  } catch (error) {
    return refuse(`${(error as Error).message}\n${usage}`)
  }
}

process.chdir(root)
if (process.argv.includes('--help')) console.log(usage)
else process.exitCode = await runPart(parseMinutes()).catch(exitForBuild)
