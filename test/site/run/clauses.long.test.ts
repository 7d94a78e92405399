/** Each step of a full diagram that runs quotes a clause that exists. */
// runner: computes, needs index
import { readFileSync } from 'node:fs'
import test from 'ava'
import type { SpecIndex } from '../../../src/base/rules/spec-index.js'
import { describeStep } from '../../../src/site/run/describe-step.js'
import {
  activeStates,
  type Arrow,
  arrowsIn,
  type Move,
  movesFrom,
  startIn,
} from '../../../src/site/run/moves.js'
import type { RunnableDiagram } from '../../../src/site/run/runnable.js'
import { runnables } from '../../../src/site/run/runnables.js'

const index = JSON.parse(readFileSync('dist/spec-index.json', 'utf8')) as SpecIndex
/** A rule with several clauses is not among these. */
const known = new Set(index.rules.flatMap(({ clauses }) => clauses.map(({ id }) => id)))

/** No full diagram shows a packet that its machine only lets pass. */
const isShown = ({ target, actions, description }: Arrow): boolean =>
  target !== undefined || actions.length > 0 || description !== undefined

for (const [name, fullDiagram] of runnables) {
  test(`${name}: each transition names its clause in meta.clause, if its rule has several`, (t) => {
    for (const { id, rules, clauses } of fullDiagram.machines.flatMap(arrowsIn).filter(isShown))
      for (const clause of clauses.length > 0 ? clauses : [rules[0]!])
        t.true(known.has(clause), `${id}: ${clause} is no clause`)
  })

  test(`${name}: each step quotes clauses, even if its poster chooses the rule`, (t) => {
    const quoted = new Set(
      [...reachableMoves(fullDiagram)].flatMap((move) => describeStep(fullDiagram, move).clauses),
    )
    t.true(quoted.size > 1)
    t.deepEqual(
      [...quoted].filter((id) => !known.has(id)),
      [],
    )
  })
}

function* reachableMoves(fullDiagram: RunnableDiagram): Generator<Move> {
  for (const situation of Object.values(fullDiagram.situations)) {
    const queue = [startIn(fullDiagram, situation)]
    const seen = new Set<string>()
    for (const state of queue)
      for (const move of movesFrom(fullDiagram, state)) {
        yield move
        // Clocks, rounds and zxids grow without end, so the same step into the same states is followed once.
        const key = [move.name, ...move.taken.map(({ id }) => id), ...activeStates(move.after)].join()
        const isRunning = move.after.snapshots.every(({ status }) => status === 'active')
        if (isRunning && !seen.has(key)) queue.push(move.after)
        seen.add(key)
      }
  }
}
