/** A walk that builds only the successor it has drawn chooses among the same steps as an exploration. */
// runner: computes
import test from 'ava'
import { Random } from '../../../src/base/random/random.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import type { Move } from '../../../src/check/model/space.js'
import { findModel } from '../../../src/check/models/built-in-models.js'
import { seed } from '../../support/runs.js'

test("the election's moves lead to exactly its successors", async (t) => {
  const bounds = { ...defaultsOf(findModel('election')!), rounds: 3, crashes: 2, lapses: 1, epochs: 2 }
  const space = await spaceOf({ model: 'election', bounds })
  const random = new Random(seed)
  const describe = ({ kind, fault }: Omit<Move, 'process'>) => ({
    kind,
    fault,
    code: space.code(),
    row: [...space.next],
  })
  space.initial(() => {})
  for (let left = 80; left > 0; left--) {
    const all: ReturnType<typeof describe>[] = []
    const sampled: typeof all = []
    let moves: readonly Move[] = []
    space.sample!(
      (offered) => (moves = offered).length,
      () => t.fail(),
    )
    moves.forEach((move, at) =>
      space.sample!(
        () => at,
        () => sampled.push(describe(move)),
      ),
    )
    space.expand(() => all.push(describe(space)))
    t.deepEqual(sampled, all)
    if (all.length > 0) space.load(Int32Array.from(all[random.below(all.length)]!.row), 0)
  }
})
