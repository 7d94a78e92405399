/** The kept counterexample of each known bug still violates its invariant, and the spec doesn't allow it. */
// runner: computes, alone
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { knownBugs, readStateCounts } from '../../../tools/check/known-bugs.js'
import { bugFolder, root, variantFile } from '../../../tools/checkout.js'
import { readCounterexampleFile } from '../../../src/check/io/counterexample-files.js'
import { replayWith } from '../../../src/cli/replay/replay-command.js'
import { engine } from '../../../src/check/io/engine.js'
import { kept as keptOutput } from '../../support/output.js'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { loadVariant } from '../../../src/check/io/variant-file.js'

process.chdir(root)

for (const id of knownBugs()) {
  const kept = readCounterexampleFile(join(bugFolder, `${id}.txt`))

  test(`${id}: its kept counterexample breaks ${kept.violation.rule}, and the spec does not allow it`, async (t) => {
    const actions = kept.steps.map(({ action }) => action)
    const { plain } = await spaceOf(kept.request)
    if (kept.violation.rule === plain.goal?.rule) {
      // No single state breaks a goal: the states behind it tell.
      const replayed = async (...more: readonly string[]) =>
        replayWith(engine, [join(bugFolder, `${id}.txt`), ...more], keptOutput())
      t.is(await replayed(), 1)
      t.is(await replayed('--variant', 'none'), 0)
      return
    }
    const walk = new ModelWalk(plain)
    t.is(walk.take(actions.slice(0, -1)).refusal, null)
    t.deepEqual(walk.broken(), [], 'a step earlier nothing is broken')
    t.is(walk.take(actions.slice(-1)).refusal, null)
    t.true(walk.broken().some(({ rule }) => rule === kept.violation.rule))

    const { model, bounds } = kept.request
    const spec = (await spaceOf({ model, bounds })).plain
    const onSpec = new ModelWalk(spec)
    t.true(
      onSpec.take(actions).refusal !== null || onSpec.broken().length === 0,
      'the spec breaks nothing there',
    )
  })

  test(`${id}: it has a description, contradicts a rule, and its search has a recorded size`, async (t) => {
    const { forbidden } = await loadVariant(variantFile(id))
    t.true(id in readStateCounts(), 'run npm run task bugs')
    t.true(forbidden.length > 0)
    t.true(readFileSync(join(root, 'spec/variants/README.md'), 'utf8').includes(`### ${id}\n`))
  })
}
