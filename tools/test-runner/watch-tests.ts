/**
 * `npm run watch`: whenever a file is saved, compiles it and runs its related tests, the closest one first. With arguments, it runs
 * the tests that they name instead. A new save ends a run, whose result would be stale.
 */
import { type FSWatcher, readFileSync, watch } from 'node:fs'
import { resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { duration, numbered } from '../../src/base/text/format-numbers.js'
import { BuildError, compileChanged, exitForBuild } from '../build/compile-changed.js'
import { changedPaths, type Digests, digestSources, listFolders } from '../build/source-digests.js'
import { root } from '../checkout.js'
import { chooseSample, chooseSeed } from './choose-seed.js'
import { parseImports, relatedTests } from './related-tests.js'
import { type AvaResult, runAva } from './run-ava.js'
import { outdatesStandby, type Standby, startStandby } from './standby.js'
import type { TestResult } from './ava-output.js'
import { buildForTests, listTests, readTestFile, selectTests, setOf } from './test-files.js'
import { summarize, TestProgress } from './test-progress.js'

/** Editors save in several steps. */
const settleMs = 20

process.chdir(root)
const given = process.argv.slice(2)
const seed = chooseSeed(process.env['SEED'])
const sample = chooseSample(process.env['SAMPLE'])
const env = { SEED: String(seed), SAMPLE: String(sample), NODE_COMPILE_CACHE: resolve('dist/.compile-cache') }
let standby: Standby | undefined
const imports = new Map<string, readonly string[]>()
/** Saved files whose tests haven't finished, the latest first. */
let untested: readonly string[] = []

function readImports(paths: readonly string[], sources: Digests): void {
  for (const path of paths.filter((each) => each.endsWith('.ts'))) {
    if (path in sources) imports.set(path, parseImports(path, readFileSync(path, 'utf8')))
    else imports.delete(path)
  }
}

function runFiles(
  paths: readonly string[],
  signal: AbortSignal,
  onResult: (result: TestResult) => void,
): Promise<AvaResult> {
  const isQuick = paths.every((path) => setOf(path) === 'quick')
  const ready = isQuick && paths.length === 1 && given.length <= 1 ? standby : undefined
  if (ready !== undefined) {
    standby = undefined
    signal.addEventListener('abort', ready.stop)
    return ready.run(paths[0]!, onResult)
  }
  const files = given.length > 0 ? [] : paths.map(readTestFile)
  const args = selectTests(given, paths).compiled
  return runAva({ files, sharesProcesses: files.length > 1, args, env, signal }, onResult)
}

/** Runs some tests, and prints one line. @returns whether they passed */
async function runStage(paths: readonly string[], savedAt: number, signal: AbortSignal): Promise<boolean> {
  const progress = new TestProgress(process.stdout, () => Date.now() - savedAt)
  const { code } = await runFiles(paths, signal, (result) => signal.aborted || progress.add(result))
  progress.end()
  if (signal.aborted) return false
  const { text, isGreen } = summarize(progress, { code, seed, sample, needsAllPackages: false })
  const name = paths.length > 1 ? `${paths[0]} and ${numbered(paths.length - 1, 'more file')}` : paths[0]
  console.log(
    `${isGreen ? '✔' : '✘'} ${duration((Date.now() - savedAt) / 1000)}  ${name}: ${text.split('\n').at(-2)}`,
  )
  return isGreen
}

async function test(savedAt: number, signal: AbortSignal): Promise<void> {
  try {
    const sources = compileChanged(root)
    const related = relatedTests(untested, imports)
    const stages =
      given.length > 0
        ? [selectTests(given, listTests()).named]
        : [related.slice(0, 1), related.slice(1)].filter(({ length }) => length > 0)
    if (stages.length === 0) console.log('No quick test is related to it. Name one: npm run watch -- FILE')
    for (const paths of stages) {
      buildForTests(paths, sources)
      if (!(await runStage(paths, savedAt, signal))) break
    }
    if (!signal.aborted) untested = []
  } catch (error) {
    if (!(error instanceof BuildError)) throw error
    console.log(error.message)
  }
  if (!signal.aborted) await getReady()
}

async function getReady(): Promise<void> {
  standby ??= await startStandby(env)
  console.log('Waiting for a save.')
}

/** Resolves at the next event in a folder of sources. */
function nextEvent(): Promise<void> {
  return new Promise((done) => {
    const end = (): void => {
      for (const watcher of watchers) watcher.close()
      done()
    }
    const watchers: FSWatcher[] = listFolders(root).map((folder) => watch(folder, end).on('error', end))
  })
}

async function watchTests(): Promise<never> {
  if (given.length > 0 && selectTests(given, listTests()).named.length === 0)
    throw new BuildError(`${given.join(' ')}: name a test file or its folder, or give no arguments`)
  let event = nextEvent()
  let sources = compileChanged(root)
  readImports(Object.keys(sources), sources)
  console.log(`SEED=${seed} SAMPLE=${sample}. Types are not checked here: npm run check does that.`)
  let current = new AbortController()
  let running = given.length > 0 ? test(Date.now(), current.signal) : getReady()
  for (;;) {
    await event
    const savedAt = Date.now()
    await sleep(settleMs)
    event = nextEvent()
    const before = sources
    sources = digestSources(root, before)
    const saved = changedPaths(before, sources)
    if (saved.length === 0) continue
    current.abort()
    await running
    readImports(saved, sources)
    untested = [...new Set([...saved, ...untested])]
    if (untested.some(outdatesStandby)) {
      standby?.stop()
      standby = undefined
    }
    console.log(`\nSaved: ${saved.length > 3 ? numbered(saved.length, 'file') : saved.join(', ')}`)
    current = new AbortController()
    running = test(savedAt, current.signal)
  }
}

await watchTests().catch(exitForBuild)
