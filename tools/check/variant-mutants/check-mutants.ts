/**
 * `npm run task check:mutants`: checks 200 mutants of tree, ACLs, sessions and watches that clients notice, and fails if one holds.
 * `-- --count N --seed N` chooses others, and `-- --only TEXT` those with this text in their ids.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { outcomes } from './check-file.js'
import { MutantTrials, shuffleMutants, subsystems, type Trial } from './try-mutant.js'

const { values } = parseArgs({
  options: {
    count: { type: 'string', default: '200' },
    seed: { type: 'string', default: '1' },
    only: { type: 'string', default: '' },
  },
})
const [count, seed] = [Number(values.count), Number(values.seed)]
if (![count, seed].every((each) => Number.isInteger(each) && each > 0))
  throw new Error(
    `--count and --seed must be positive whole numbers, found ${values.count} and ${values.seed}`,
  )
const mutants = shuffleMutants(seed).filter(({ id }) => id.includes(values.only))
if (mutants.length === 0) throw new Error(`no mutant has "${values.only}" in its id`)

const folder = mkdtempSync(join(tmpdir(), 'zoospec-mutants-'))
process.on('exit', () => rmSync(folder, { recursive: true }))
const runner = await MutantTrials.create(folder, seed)
const trials: Trial[] = []
for (const mutant of mutants) {
  const trial = await runner.run(mutant)
  console.log(
    trial ? `${trial.outcome}: ${mutant.id}, replaces ${trial.replaced}` : `unnoticed: ${mutant.id}`,
  )
  if (trial?.outcome === 'holds') console.log(trial.program)
  if (trial !== null) trials.push(trial)
  if (trials.length === count) break
}

const rows = Object.entries(subsystems).map(([name, machines]) => [
  name,
  countOutcomes(trials.filter(({ mutant }) => machines.includes(mutant.machine))),
])
console.table({ ...Object.fromEntries(rows), all: countOutcomes(trials) })
if (trials.some(({ outcome }) => outcome === 'holds')) process.exitCode = 1

function countOutcomes(some: readonly Trial[]) {
  const counts = outcomes.map((name) => [name, some.filter(({ outcome }) => outcome === name).length])
  return { mutants: some.length, ...Object.fromEntries(counts) }
}
