/** Random walks of a running full diagram, from each of its situations. */
import * as fc from 'fast-check'
import { choicesAmong } from '../../../src/site/run/choices.js'
import { type Move, movesFrom } from '../../../src/site/run/moves.js'
import { beginRun, type Run, stateAfter, writeRun } from '../../../src/site/run/run-address.js'
import { runnables } from '../../../src/site/run/runnables.js'
import { runs } from '../../support/runs.js'

const isLast = ({ after }: Move): boolean => after.snapshots.some(({ status }) => status === 'done')

/** @param observe makes a walk's observer, which throws at a wrong move */
export async function checkWalks(
  fullDiagram: string,
  observe: (run: Run) => (move: Move) => void,
  maxLength = 12,
): Promise<void> {
  const runnableDiagram = runnables.get(fullDiagram)!
  const starts = Object.keys(runnableDiagram.situations).map((situation) => beginRun(fullDiagram, situation))
  const picks = fc.array(fc.nat(9999), { minLength: 1, maxLength, size: 'max' })
  const walk = (start: number, picked: readonly number[]) => {
    const path: Move[] = []
    const run = { ...starts[start]!, path }
    const check = observe(run)
    for (const [at, pick] of picked.entries()) {
      const possible = movesFrom(runnableDiagram, stateAfter(run))
      // The main choices lead deeper, so they count three times.
      const main = choicesAmong(runnableDiagram, possible).main.flatMap(({ move }) => move ?? [])
      const all = [...possible, ...main, ...main]
      // Most walks would end after a few steps otherwise.
      const moves = at >= picked.length - 2 || all.every(isLast) ? all : all.filter((move) => !isLast(move))
      if (moves.length === 0) return
      path.push(moves[pick % moves.length]!)
      try {
        check(path.at(-1)!)
      } catch (cause) {
        throw new Error(`${writeRun(run)}: ${String(cause)}`, { cause })
      }
    }
  }
  await fc.assert(fc.property(fc.nat(starts.length - 1), picks, walk), {
    numRuns: runs(500),
    plugins: [fc.unbiased()],
  })
}
