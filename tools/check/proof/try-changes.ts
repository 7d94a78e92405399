/**
 * `node dist/tools/check/proof/try-changes.js COUNT SEED`: gives generated changes of the abstract protocol to the prover, with z3,
 * and to an independent search. The exit code is 1 if a proved change loses a write.
 */
import { refusedAxiom } from '../../../spec/proof/meaning.js'
import {
  changedProtocol,
  listChanges,
  type Protocol,
  type ProtocolChange,
} from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { openSolver } from '../../../src/check/io/solver/solvers.js'
import { prove } from '../../../src/check/proof/prove.js'
import type { Solver } from '../../../src/check/proof/smt-lib.js'
import { findLostWrite } from './find-lost-write.js'
import { generateChange } from './generate-changes.js'

const verdicts = ['proved', 'refuted', 'vacuous', 'unknown', 'refused', 'malformed'] as const

interface Outcome {
  readonly verdict: (typeof verdicts)[number]
  readonly says: string
  readonly loss?: readonly string[] | undefined
}

const [count = 0, seed = 0] = process.argv.slice(2).map(Number)
if (process.argv.length !== 4 || ![count, seed].every(Number.isSafeInteger) || count < 1) {
  console.error('usage: try-changes.js COUNT SEED, with whole numbers and a COUNT of at least 1')
  process.exit(2)
}

const z3 = await openSolver('z3')
const answers = new Map<string, Promise<string>>()
// Most changes share most obligations, so each script is solved once.
const solver: Solver = {
  name: z3.name,
  width: 1,
  solve(script, attempt) {
    const key = `${attempt} ${script}`
    if (!answers.has(key)) answers.set(key, z3.solve(script, attempt))
    return answers.get(key)!
  },
}

async function validate(change: ProtocolChange): Promise<Outcome> {
  let protocol: Protocol
  try {
    protocol = changedProtocol(zab, change)
  } catch (error) {
    return { verdict: 'malformed', says: (error as Error).message }
  }
  const verdict = refusedAxiom(protocol) === undefined ? (await prove(protocol, solver)).verdict : 'refused'
  // A missed loss matters only for a proved change, so the others get a shorter search.
  const loss = verdict === 'proved' ? findLostWrite(protocol, seed) : findLostWrite(protocol, seed, 150)
  return { verdict, says: listChanges(zab, protocol).join(', '), loss }
}

const outcomes: Outcome[] = []
for (let number = 1; number <= count; number++) {
  const { kind, change } = generateChange(seed, number)
  const outcome = await validate(change)
  const { verdict, says, loss } = outcome
  outcomes.push(outcome)
  console.error(`${number} ${verdict}${loss ? ', loses a write' : ''}: ${kind}: ${says}`)
  if (verdict === 'proved' && loss !== undefined) {
    console.log([`change ${number} is proved, and loses a write:`, ...loss].join('\n  '))
    process.exitCode = 1
  }
}
await z3.close()

console.log('verdict    changes  lose a write')
for (const verdict of verdicts) {
  const all = outcomes.filter((each) => each.verdict === verdict)
  const losing = verdict === 'malformed' ? 'not run' : all.filter(({ loss }) => loss).length
  console.log(`${verdict.padEnd(9)}${String(all.length).padStart(9)}${String(losing).padStart(14)}`)
}
