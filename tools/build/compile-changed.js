/**
 * Brings the modules of `dist/` up to date: compiles each changed source by itself, without checking types, and removes the output
 * of deleted ones. It is JavaScript, with types in comments, because it runs before anything is compiled.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { changedPaths, digestSources, listFiles } from './source-digests.js'

/** A step of the build has failed. Its message is for the developer, and needs no stack. */
export class BuildError extends Error {
  /** @override */
  name = 'BuildError'
}

export const compiler = 'node_modules/typescript-7/bin/tsc'

const compiledFolders = ['spec', 'src', 'tools', 'test', 'docs/examples']
/** These files affect the output of every module. */
const settings = ['tsconfig.json', 'package-lock.json']

/** @param {string} path */
const isModule = (path) =>
  /(?<!\.d)\.ts$|^tools\/build\/[^/]*\.js$/.test(path) &&
  compiledFolders.some((folder) => path.startsWith(`${folder}/`)) &&
  !path.startsWith('src/site/browser/')

/** @param {string} path */
const withoutExtension = (path) => path.replace(/\.(d\.ts|ts|js|js\.map)$/, '')

/**
 * @param {string} checkout
 * @returns {import('./source-digests.js').Digests} the sources that `dist/` now stands for
 */
export function compileChanged(checkout) {
  const record = join(checkout, 'dist/.sources.json')
  const recorded = existsSync(record) ? readFileSync(record, 'utf8') : '{}'
  /** @type {import('./source-digests.js').Digests} */
  const before = JSON.parse(recorded)
  const sources = digestSources(checkout, before)
  const changed = new Set(changedPaths(before, sources))
  const modules = Object.keys(sources).filter(isModule)
  const missing = new Set(
    modules.filter((path) => !existsSync(`${checkout}/dist/${withoutExtension(path)}.js`)),
  )
  const stale = settings.some((path) => changed.has(path))
    ? modules
    : modules.filter((path) => changed.has(path) || missing.has(path))

  mkdirSync(join(checkout, 'dist'), { recursive: true })
  // Output that vanished may have taken declarations and bundles with it.
  if ([...missing].some((path) => path in before)) forgetSteps(checkout)
  if (missing.size > 0 || [...changed].some((path) => !(path in before && path in sources)))
    removeOtherOutput(checkout, modules.map(withoutExtension))
  if (stale.length > 0) {
    // If the compiler fails or is killed, these outputs match no source, not even the recorded one.
    const unknown = Object.fromEntries(stale.map((path) => [path, ['', '']]))
    replaceFile(record, JSON.stringify({ ...before, ...unknown }))
    // Without their built files, `zoospec serve` and `zoospec completion` load the modules.
    for (const file of ['src/cli/serve/serve.mjs', 'src/cli/completion.bash', '.built'])
      rmSync(join(checkout, 'dist', file), { force: true })
    compile(checkout, stale)
  }
  const text = JSON.stringify(sources)
  if (stale.length > 0 || text !== recorded) replaceFile(record, text)
  return sources
}

/**
 * @param {string} checkout
 * @param {readonly string[]} paths
 */
function compile(checkout, paths) {
  const project = join(checkout, `dist/.tsconfig-${process.pid}.json`)
  const alone = { noCheck: true, noResolve: true, lib: ['es5'], types: [] }
  const compilerOptions = { ...alone, declaration: false, incremental: false, tsBuildInfoFile: null }
  const files = paths.map((path) => `../${path}`)
  writeFileSync(project, JSON.stringify({ extends: '../tsconfig.json', compilerOptions, include: [], files }))
  const { status, stdout, stderr } = spawnSync(process.execPath, [compiler, '-p', project], {
    cwd: checkout,
    encoding: 'utf8',
  })
  rmSync(project)
  if (status !== 0) throw new BuildError(`${stdout}${stderr}The sources don't compile.`)
}

/**
 * Otherwise a deleted test would still run, and a deleted module could still be imported.
 * @param {string} checkout
 * @param {readonly string[]} names the modules that stay, without extensions
 */
function removeOtherOutput(checkout, names) {
  const dist = join(checkout, 'dist')
  const kept = new Set(names)
  const others = compiledFolders
    .flatMap((folder) => (existsSync(join(dist, folder)) ? listFiles(dist, folder) : []))
    .filter((path) => withoutExtension(path) !== path && !kept.has(withoutExtension(path)))
  for (const path of others) rmSync(join(dist, path))
  // If such a source returns, the compiler would take its declarations for written.
  if (others.length > 0) forgetSteps(checkout)
}

/** @param {string} checkout */
function forgetSteps(checkout) {
  for (const name of ['.tsbuildinfo', '.built']) rmSync(join(checkout, 'dist', name), { force: true })
}

/**
 * A test run beside this one never reads half a file.
 * @param {string} file
 * @param {string} text
 */
function replaceFile(file, text) {
  writeFileSync(`${file}.${process.pid}`, text)
  renameSync(`${file}.${process.pid}`, file)
}

/**
 * Ends the process after a failed build, and throws any other error again.
 * @param {unknown} error
 * @returns {never}
 */
export function exitForBuild(error) {
  // By name, because this module is also loaded from `dist/`.
  if (!(error instanceof Error && error.name === 'BuildError')) throw error
  console.error(error.message)
  return process.exit(1)
}
