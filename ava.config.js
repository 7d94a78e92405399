import { basename, relative } from 'node:path'

const args = process.argv.slice(2)
let tests = { files: ['dist/test/**/*.test.js'] }

// The runner has built already, and a mutant's build must stay as it is.
if (process.env['ZOOSPEC_BUILT'] === undefined) {
  const { BuildError, compileChanged, exitForBuild } = await import('./tools/build/compile-changed.js')
  try {
    if (args.includes('--watch') || args.includes('-w'))
      throw new BuildError("ava's --watch wouldn't compile what you save; use npm run watch")
    const sources = compileChanged(import.meta.dirname)
    const { buildForTests, compiledPath, hasPatterns, listQuickTests, listTests, selectTests } =
      await import('./dist/tools/test-runner/test-files.js')
    const { chooseSample } = await import('./dist/tools/test-runner/choose-seed.js')
    process.env['SAMPLE'] = String(chooseSample(process.env['SAMPLE']))
    const { named } = selectTests(args, listTests())
    const isBare = !hasPatterns(args)
    const paths = isBare ? listQuickTests() : named.length > 0 ? named : listTests()
    buildForTests(paths, sources)
    if (isBare) tests = { files: paths.map(compiledPath), environmentVariables: { SMALL_RUNS: '1' } }
    // Only `npx ava test/…` names sources. The provider would slow down the start of every other process.
    if (named.length > 0 && !args.some((argument) => relative('', argument).startsWith('dist')))
      tests = {
        files: ['test/**/*.test.ts'],
        extensions: ['js'],
        typescript: { rewritePaths: { 'test/': 'dist/test/' }, compile: false },
      }
  } catch (error) {
    exitForBuild(error)
  }
}

/** The files that take the most time, the longest first: so none of them runs alone at the end while a processor idles. */
const longest = [
  'classes.night',
  'larger-worlds.night',
  'safe-changes.night',
  'corners.long',
  'communicating-long-',
  'careless-clients.long',
  'drawn-incidents.long',
  'no-false-alarm.long',
  'broken-peer.long',
  'silent-servers.long',
  'pages-in-projects.long',
  'recipes-under-faults.long',
  'checker-pages.long',
  'replay-in-project.long',
  'secured-ensembles.long',
  'zoospec-peer.long',
  'several-machines-page.long',
  'recipes.night',
  'compare-explorers.night',
  'ensembles.night',
  'typedoc.long',
]

const nameOf = (file) => basename(file, '.test.js')
const place = (file) => {
  const at = longest.findIndex((name) => nameOf(file).startsWith(name))
  return at === -1 ? longest.length : at
}

export default {
  ...tests,
  require: [
    './dist/test/support/file-time.js',
    './dist/test/support/yield-processor.js',
    './dist/test/support/seed-properties.js',
  ],
  timeout: '120s',
  concurrency: 4,
  workerThreads: false,
  // By name, not by folder: tests of one folder need the same, such as several Java servers each.
  sortTestFiles: (one, other) => place(one) - place(other) || nameOf(one).localeCompare(nameOf(other), 'en'),
}
