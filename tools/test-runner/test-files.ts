/**
 * The test files, and how each of them runs. A file says so in a line such as `// runner: computes, alone`; see "Adding a test" in
 * CONTRIBUTING.md.
 */
import { readFileSync } from 'node:fs'
import { join, relative, resolve, sep } from 'node:path'
import { parseArgs } from 'node:util'
import { allSteps, type BuildStep, buildSteps } from '../build/build-steps.js'
import { BuildError, compileChanged } from '../build/compile-changed.js'
import { listFiles } from '../build/source-digests.js'
import { root } from '../checkout.js'

export type TestSet = 'quick' | 'long' | 'night'

export interface TestFile {
  /** The source, from the checkout. */
  readonly path: string
  readonly set: TestSet
  /** It reaches no socket and no other process, so it can wait for the processor. */
  readonly computes: boolean
  /** It shares its process with no other file. */
  readonly isAlone: boolean
  /** A plain `npm test` leaves it to the gate. */
  readonly isLarge: boolean
  readonly needs: readonly BuildStep[]
}

const markers = ['computes', 'alone', 'large', ...allSteps.map((step) => `needs ${step}`)]

export function parseTestFile(path: string, source: string): TestFile {
  const marked =
    /^\/\/ runner:(.*)/m
      .exec(source)?.[1]
      ?.split(',')
      .map((marker) => marker.trim()) ?? []
  const unknown = marked.find((marker) => !markers.includes(marker))
  if (unknown !== undefined)
    throw new BuildError(`${path}: the runner has no marker "${unknown}"; use ${markers.join(', ')}`)
  const set = setOf(path)
  const computes = marked.includes('computes')
  // These files start the product as users have it, and take longer than its build.
  const needsAll = set !== 'quick' && !computes
  const needs = allSteps.filter((step) => needsAll || marked.includes(`needs ${step}`))
  return { path, set, computes, isAlone: marked.includes('alone'), isLarge: marked.includes('large'), needs }
}

export const readTestFile = (path: string): TestFile =>
  parseTestFile(path, readFileSync(join(root, path), 'utf8'))

/** Exhaustive tests wait for the night. Slow ones, and those with Apache's server or stock clients, are long. */
export function setOf(path: string): TestSet {
  if (path.endsWith('.night.test.ts')) return 'night'
  return path.endsWith('.long.test.ts') || path.startsWith('test/interop/') ? 'long' : 'quick'
}

export const isTest = (path: string): boolean => path.endsWith('.test.ts')

export const listTests = (): readonly string[] => listFiles(root, 'test').filter(isTest)

/** The files of a plain `npm test`. */
export const listQuickTests = (): readonly string[] =>
  listTests().filter((path) => setOf(path) === 'quick' && !readTestFile(path).isLarge)

export const compiledPath = (path: string): string => `dist/${path.replace(/\.ts(?=$|:)/, '.js')}`

/** The source of a compiled file, from the checkout. Other paths only become relative. */
const sourcePath = (file: string): string =>
  relative(root, resolve(file))
    .replaceAll(sep, '/')
    .replace(/^dist\//, '')
    .replace(/\.js(?=$|:)/, '.ts')

export interface Selection {
  /** The test files that the arguments name. For a pattern, all that begin like it. */
  readonly named: readonly string[]
  /** ava's arguments, which name compiled files. */
  readonly compiled: readonly string[]
}

/** Finds the files, folders and patterns among ava's arguments. They may be sources, or in `dist/`. */
export function selectTests(args: readonly string[], tests: readonly string[]): Selection {
  const named = new Set<string>()
  const compiled = args.map((argument, at) => {
    const path = sourcePath(argument)
    const isOption = argument.startsWith('-') || ['--match', '-m'].includes(args[at - 1] ?? '')
    if (isOption || !/^test(\/|$)/.test(path)) return argument
    const [start = '', pattern] = path.split(/[*?{[:]/)
    const found = tests.filter((test) => `${test}/`.startsWith(pattern === undefined ? `${start}/` : start))
    if (found.length === 0)
      throw new BuildError(`${argument}: there is no such test; name a .test.ts file, or its folder`)
    for (const test of found) named.add(test)
    return relative('', join(root, compiledPath(path))).replaceAll(sep, '/')
  })
  return { named: [...named], compiled }
}

const optionsWithValues = {
  concurrency: { type: 'string', short: 'c' },
  config: { type: 'string' },
  match: { type: 'string', short: 'm' },
  'node-arguments': { type: 'string' },
  timeout: { type: 'string', short: 'T' },
} as const

/** Whether ava's arguments select files, also by a pattern that doesn't begin with `test/`. */
export const hasPatterns = (args: readonly string[]): boolean =>
  parseArgs({ args: [...args], options: optionsWithValues, strict: false }).positionals.length > 0

/** Builds what the tests need, so that no result comes from stale output. */
export function buildForTests(paths: readonly string[], sources = compileChanged(root)): void {
  buildSteps(
    paths.flatMap((path) => readTestFile(path).needs),
    sources,
  )
}
