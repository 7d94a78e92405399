/** What `npm run task NAME` and `npm run generate NAME` run. */
import { allSteps, type BuildStep, usualSteps } from './build/build-steps.js'
import { compiler } from './build/compile-changed.js'

export interface Task {
  readonly about: string
  /** What is built first, beside the modules. The test runner builds what its tests need. */
  readonly needs?: readonly BuildStep[]
  /** Node's arguments. The user's follow them. */
  readonly command?: readonly string[]
}

const tool = (name: string, ...args: string[]): readonly string[] => [`dist/tools/${name}.js`, ...args]
const tests = (...args: string[]): readonly string[] => tool('test-runner/run-tests', ...args)

export const tasks: Readonly<Record<string, Task>> = {
  build: {
    about: 'builds the program and its libraries, and checks their types',
    needs: usualSteps,
    command: [compiler, '-p', 'tools/build/tsconfig.product.json'],
  },
  'build:site': { about: 'builds the site for zoospec explore', needs: ['site'] },
  prepare: {
    about: 'builds everything',
    // npm runs this script after an installation, but also before each `npx zoospec` in a checkout.
    needs: process.env['npm_command'] === 'exec' ? usualSteps : allSteps,
  },
  types: {
    about: 'checks the types, also those of tools and tests',
    needs: ['types'],
    command: [compiler, '-p', 'tools/build/tsconfig.check.json'],
  },
  test: { about: 'runs the quick tests, or the named ones', command: tests() },
  watch: { about: 'runs tests whenever a file is saved', command: tool('test-runner/watch-tests') },
  night: {
    about: 'runs the nightly tests, or with --minutes N a part of them; the next call continues',
    command: tool('test-runner/run-night'),
  },
  soak: {
    about: 'runs the seeded tests with fresh seeds, for --minutes N',
    command: tool('test-runner/soak-tests'),
  },
  coverage: {
    about: 'measures the coverage of the quick tests',
    needs: allSteps,
    command: tool('test-runner/measure-coverage'),
  },
  mutants: {
    about: 'breaks the implementation, and lists the tests that notice',
    needs: allSteps,
    command: tool('mutants/try-mutants'),
  },
  bench: {
    about: 'compares the speed with that of Apache ZooKeeper',
    needs: allSteps,
    command: tool('bench/bench-servers'),
  },
  site: {
    about: 'writes the site into site/, without the API',
    needs: allSteps,
    command: tool('build/write-site', 'site'),
  },
  pack: { about: 'packs zoospec', needs: allSteps, command: tool('build/pack-zoospec') },
  'pack:client': { about: 'packs zoospec-client', needs: ['types'], command: tool('build/pack-client') },
  crash: {
    about: 'kills a server under load 50 times, and simulates 1,000 crashes',
    command: tests(
      'CRASH_ROUNDS=50',
      'SIMULATED_CRASHES=1000',
      'test/server/storage/crash.test.ts',
      'test/simulate/crashes.test.ts',
    ),
  },
  seeds: {
    about:
      'simulates 500 ensembles with faults, 300 with a liveness phase, and 300 whose clients use recipes',
    command: tests(
      'SIMULATED_ENSEMBLES=500',
      'SIMULATED_RECIPES=300',
      'LIVENESS_SEEDS=300',
      'PROOF_SEEDS=100',
      'test/simulate/ensembles.test.ts',
      'test/simulate/liveness.test.ts',
      'test/simulate/recipes.test.ts',
      'test/simulate/proof-steps.test.ts',
      'test/simulate/changing-proof.test.ts',
    ),
  },
  schedules: {
    about: 'runs generated schedules on Apache ZooKeeper',
    command: tests('NIGHT=1', 'test/interop/peer-ports.test.ts', '--match', 'generated schedules*'),
  },
  fuzz: { about: 'sends a million frames to a server', command: tool('bench/fuzz-frames') },
  bugs: { about: 'reproduces the known bugs', command: tool('check/find-known-bugs') },
  'check:mutants': {
    about: 'checks mutants of tree, ACLs, sessions and watches as variants',
    command: tool('check/variant-mutants/check-mutants'),
  },
  'check:bounds': {
    about: 'checks the spec at larger bounds than the tests',
    command: tool('check/check-larger-bounds'),
  },
  growth: { about: 'measures how states multiply with each bound', command: tool('check/measure-growth') },
}

/** These files follow from the sources alone, so `npm run generate` renews them all. */
export const fromSources: Readonly<Record<string, Task>> = {
  scenarios: {
    about: "the spec's answers in the scenarios of spec/",
    command: tests(
      'UPDATE=1',
      ...['', 'election-', 'ensemble-'].map((kind) => `test/compare/scenario/${kind}scenarios.test.ts`),
      '--',
    ),
  },
  'scenarios:renew': {
    about: 'the wording of the counterexamples in docs/',
    command: tool('generate/renew-scenarios'),
  },
  diagrams: {
    about: 'the diagrams, and the pages of docs/machines',
    command: tool('generate/renew-diagrams'),
  },
  architecture: { about: 'the diagram of the layers', command: ['tools/lint/layer-picture.js'] },
  'model-features': { about: 'the features of each model', command: tool('generate/model-features') },
  deviations: {
    about: 'the lists of Apache’s bugs, from the notes of the rules',
    command: tool('generate/renew-deviations'),
  },
  'bytes-page': { about: 'the pages that show bytes', command: tool('generate/renew-bytes-page') },
  commands: {
    about: 'docs/commands.md, from each command’s help',
    command: tool('generate/renew-commands-page'),
  },
  edition: {
    about: "the spec's edition, if a requirement has changed",
    command: tool('generate/spec-editions'),
  },
}

/** The others run only by name: most record Apache's server, client libraries or a browser. */
export const generators: Readonly<Record<string, Task>> = {
  ...fromSources,
  traceability: {
    about: 'dist/traceability.md, the site’s page on the forms of each rule',
    needs: ['index'],
    command: tool('traceability/report-holes'),
  },
  'clients-page': {
    about: 'docs/client-libraries.md, from the installed libraries',
    needs: allSteps,
    command: tool('generate/renew-clients-page'),
  },
  findings: {
    about: 'the table of docs/deviations.md, from each release of Apache',
    needs: allSteps,
    command: ['dist/test/interop/findings/renew-table.js'],
  },
  incidents: {
    about: "the incidents of test/postmortem, from Apache's servers",
    command: tests(
      'RENEW_INCIDENTS=1',
      'APACHE=3.8.0',
      '--timeout=20m',
      'test/postmortem/made-incidents.night.test.ts',
    ),
  },
  picture: {
    about: "the README's animation and the site's preview, from a browser",
    needs: ['site'],
    command: tool('generate/record-animation'),
  },
}
