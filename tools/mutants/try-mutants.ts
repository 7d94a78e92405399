/**
 * `npm run mutants`: makes each mistake in a copy of the build, runs tests there, and prints the test that notices it.
 * Exits with 1 if a listed mistake without an excuse goes unnoticed; with `--model`, if a model test finds less than 95 %.
 */
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { root } from '../checkout.js'
import { chooseSeed } from '../test-runner/choose-seed.js'
import { coreFolders } from '../test-runner/folder-coverage.js'
import { generateMutants, sampleMutants } from './generate.js'
import { clientMutants, mutants } from './list/index.js'
import { asClientsSee, distinctMutants, type Mutant, withoutExcuse } from './mutant.js'
import { isModelled, modelTestOf, quickTestsOf, subsystemOf } from './subsystems.js'
import { conformanceOf, runSuite, testsIn, type Verdict } from './suite.js'
import { formatScores, formatTable, type Row, scoreSubsystems } from './table.js'
import { makeWorkspace, type Workspace } from './workspace.js'

const usage = `usage: npm run mutants -- [options]
  --model           run only the model test of each mutant's subsystem
  --generated N     try N of Stryker's mutants in each directory of src/core, instead of the listed ones
  --conform         run only \`zoospec conform\`, on the mutants that clients can notice
  --subsystem NAME  only mutants of this subsystem, such as watcher
  --only TEXT       only mutants whose id or rule contains TEXT; may be repeated
  --jobs N          how many at once (default: half the processors)
  --seconds N       a mutant that takes longer counts as hung (default 120). A generated one
                    also does after four times the duration of its tests on the unchanged build
  --json            print the table as JSON
SEED sets the seed of the tests and of the sample (default 1).`

/** The share of its subsystem's listed mutants that a model test must find. */
const modelFloor = 0.95

const { values } = parseArgs({
  options: {
    model: { type: 'boolean', default: false },
    generated: { type: 'string' },
    conform: { type: 'boolean', default: false },
    subsystem: { type: 'string' },
    only: { type: 'string', multiple: true },
    jobs: { type: 'string', default: String(Math.max(1, availableParallelism() >> 1)) },
    seconds: { type: 'string', default: '120' },
    json: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
})
const seed = chooseSeed(process.env['SEED'])
const [seconds, jobs] = [Number(values.seconds), Number(values.jobs)]
const generated = values.generated === undefined ? undefined : Number(values.generated)

async function chooseMutants(): Promise<readonly Mutant[]> {
  const { model, conform, subsystem, only } = values
  const isChosen = (mutant: Mutant): boolean =>
    (subsystem === undefined || subsystemOf(mutant) === subsystem) &&
    (!model || isModelled(subsystemOf(mutant))) &&
    (only?.some((text) => [mutant.id, ...mutant.rules].some((name) => name.includes(text))) ?? true)
  if (generated === undefined) {
    const listed = conform
      ? clientMutants.map(asClientsSee)
      : model
        ? distinctMutants(mutants).map(withoutExcuse)
        : mutants
    return listed.filter(isChosen)
  }
  const folders = coreFolders.filter((name) => (subsystem ?? name) === name && (!model || isModelled(name)))
  const chosen: Mutant[] = []
  for (const folder of folders) {
    const all = (await generateMutants(folder)).filter(isChosen)
    console.error(`${folder} has ${all.length} mutants`)
    chosen.push(...sampleMutants(all, generated, seed))
  }
  return chosen
}

const scenarios = ['dist/test/compare/scenario/scenarios.test.js']
const comparison = ['dist/test/{model,compare/scenario}/**/*.test.js', '!dist/test/**/*.{long,night}.test.js']

/** The sets of test files that validate a mutant, the likeliest first. */
function testsFor(mutant: Mutant): readonly (readonly string[])[] {
  const subsystem = subsystemOf(mutant)
  const own = isModelled(subsystem) ? [[modelTestOf(subsystem)]] : []
  if (values.model) return own
  if (generated !== undefined) return [...own, ...quickTestsOf(subsystem)]
  return mutant.tests === undefined ? [scenarios, ...own, comparison] : [mutant.tests]
}

/** The seconds that each program has taken on the unchanged build. */
const usualSeconds = new Map<string, number>()

/** A listed mutant can have tests that run only with it, so the unchanged build says nothing about their duration. */
function secondsFor(program: string, mutant: Mutant | undefined): number {
  if (mutant === undefined) return seconds * 3
  return generated === undefined ? seconds : Math.min(seconds, 4 * usualSeconds.get(program)!)
}

/** Runs the sets in turn, until one doesn't pass. */
async function validate(
  { folder }: Workspace,
  sets: readonly (readonly string[])[],
  mutant?: Mutant,
): Promise<Verdict> {
  const programs = values.conform
    ? [conformanceOf(folder, root)]
    : sets.map((files) => testsIn(folder, files))
  let total = { outcome: 'passed' as const, tests: 0, seconds: 0 }
  for (const program of programs) {
    // The first word is a path, which differs between workspaces.
    const name = program.slice(1).join()
    const limit = secondsFor(name, mutant)
    const verdict = await runSuite(folder, { program, seconds: limit, seed, mutant: mutant?.id })
    if (mutant === undefined) usualSeconds.set(name, verdict.seconds)
    const sum = Math.round((total.seconds + verdict.seconds) * 10) / 10
    if (verdict.outcome !== 'passed') return { ...verdict, seconds: sum }
    total = { ...total, tests: total.tests + verdict.tests, seconds: sum }
  }
  return total
}

/** @returns undefined if the tests fail without a mutant */
async function tryMutants(
  chosen: readonly Mutant[],
  workspaces: readonly Workspace[],
): Promise<readonly Row[] | undefined> {
  console.error(
    `seed ${seed}. The unchanged build first: its tests must pass, or a failure would mean nothing`,
  )
  const sets = new Map(chosen.flatMap(testsFor).map((files) => [files.join(), files]))
  const base = await validate(workspaces[0]!, [...sets.values()])
  if (base.outcome !== 'passed') {
    console.error(
      `the unchanged build: ${base.outcome}`,
      'by' in base ? base.by : 'why' in base ? base.why : '',
    )
    return undefined
  }
  console.error(
    `  ${base.tests} tests passed in ${base.seconds} s; ${chosen.length} mutants, ${jobs} at once`,
  )

  const rows: Row[] = []
  const waiting = [...chosen]
  const work = async (workspace: Workspace): Promise<void> => {
    while (waiting.length > 0) {
      const mutant = waiting.shift()!
      const verdict = await workspace.withMutant(mutant, () => validate(workspace, testsFor(mutant), mutant))
      rows.push({ mutant, verdict })
      const result = { passed: 'SURVIVED', broken: 'BROKEN  ', failed: 'killed  ', hung: 'hung    ' }[
        verdict.outcome
      ]
      console.error(`  ${result} ${mutant.id} (${verdict.seconds} s, ${chosen.length - rows.length} left)`)
    }
  }
  await Promise.all(workspaces.map(work))
  return rows.sort((a, b) => chosen.indexOf(a.mutant) - chosen.indexOf(b.mutant))
}

function isAcceptable(rows: readonly Row[]): boolean {
  if (rows.some(({ verdict }) => verdict.outcome === 'broken')) return false
  // Many generated mutants are equivalent to the code, so their survivors are for reading.
  if (generated !== undefined) return true
  if (values.model) return scoreSubsystems(rows).every(({ killed, tried }) => killed >= modelFloor * tried)
  return rows.every(
    ({ mutant, verdict }) => (verdict.outcome === 'passed') === (mutant.survives !== undefined),
  )
}

async function main(): Promise<number> {
  if (values.help) {
    console.log(usage)
    return 0
  }
  if (!(seconds > 0) || ![jobs, generated ?? 1].every((count) => Number.isInteger(count) && count > 0)) {
    console.error(`--seconds, --jobs and --generated take positive numbers\n${usage}`)
    return 2
  }
  if (values.conform && (values.model || generated !== undefined)) {
    console.error(`--conform can't be combined with --model or --generated\n${usage}`)
    return 2
  }
  const chosen = await chooseMutants()
  if (chosen.length === 0) {
    console.error(`no mutant matches --subsystem and --only\n${usage}`)
    return 2
  }
  const workspaces = await Promise.all(Array.from({ length: jobs }, () => makeWorkspace(root)))
  try {
    const rows = await tryMutants(chosen, workspaces)
    if (rows === undefined) return 1
    const text = `${formatTable(rows)}\n\n${formatScores(scoreSubsystems(rows))}\nseed ${seed}`
    console.log(values.json ? JSON.stringify(rows, undefined, 2) : text)
    return isAcceptable(rows) ? 0 : 1
  } finally {
    await Promise.all(workspaces.map((workspace) => workspace.remove()))
  }
}

process.exitCode = await main()
