/**
 * `npm run task check:mutants`: checks 200 mutants of tree, ACLs, sessions and watches as variants, and fails if one holds although
 * clients notice it. `-- --count N --seed N` chooses others, and `-- --only TEXT` those of them with this text in their ids.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { outcomes } from './check-file.js'
import { chooseMutants, isFalseHolds, MutantTrials, subsystems, type Trial } from './try-mutant.js'

const { values } = parseArgs({
  options: {
    count: { type: 'string', default: '200' },
    seed: { type: 'string', default: '1' },
    only: { type: 'string', default: '' },
  },
})
const seed = Number(values.seed)
if (!Number.isInteger(seed)) throw new Error(`--seed must be a whole number, found ${values.seed}`)
const mutants = chooseMutants(Number(values.count), seed).filter(({ id }) => id.includes(values.only))
if (mutants.length === 0) throw new Error('--count and --only select no mutant')

const folder = mkdtempSync(join(tmpdir(), 'zoospec-mutants-'))
process.on('exit', () => rmSync(folder, { recursive: true }))
const runner = new MutantTrials(folder, seed)
const trials: Trial[] = []
for (const mutant of mutants) {
  const trial = await runner.run(mutant)
  const { outcome, program, replaced } = trial
  trials.push(trial)
  console.log(`${outcome}, ${program ? 'noticed' : 'unnoticed'}: ${mutant.id}, replaces ${replaced}`)
  if (isFalseHolds(trial)) console.log(program)
}

const rows = Object.entries(subsystems).map(([name, machines]) => [
  name,
  count(trials.filter(({ mutant }) => machines.includes(mutant.machine))),
])
console.table({ ...Object.fromEntries(rows), all: count(trials) })
if (trials.some(isFalseHolds)) process.exitCode = 1

function count(some: readonly Trial[]) {
  return {
    mutants: some.length,
    noticed: some.filter(({ program }) => program !== undefined).length,
    ...Object.fromEntries(
      outcomes.map((name) => [name, some.filter(({ outcome }) => outcome === name).length]),
    ),
    'false holds': some.filter(isFalseHolds).length,
  }
}
