/**
 * `npm run generate scenarios:renew`: rewrites the kept counterexamples in the spec's current words, without a new search: the scenarios
 * of `docs/bugs` with their pictures, of `docs/findings`, and of `docs/walks`.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeScenario } from '../../src/check/files/counterexample-scenario.js'
import type { Counterexample } from '../../src/check/model/counterexample.js'
import { counterexampleFrom } from '../../src/check/replay/model-walk.js'
import { replay } from '../../src/check/replay/replay-counterexample.js'
import { addFootnotes } from '../../src/diagram/footnotes.js'
import { stepMarks } from '../../src/diagram/io/step-marks.js'
import { sequenceSvg } from '../../src/diagram/sequence/sequence-svg.js'
import { sequenceOf } from '../../src/diagram/sequence/sequence.js'
import { readCounterexampleFile, requestFrom } from '../../src/check/io/counterexample-files.js'
import { engine } from '../../src/check/io/engine.js'
import { retrace } from '../../src/check/run/retrace.js'
import { bugFolder, findingFolder, root, walkFolder } from '../checkout.js'

/** The same path in current words. Throws an Error if a step is no longer allowed. */
async function retold(file: string): Promise<Counterexample> {
  const kept = readCounterexampleFile(file)
  const walk = await engine.replayable(kept.request)
  // A finding can violate a rule only on Apache's server, not in the spec, and continue after the violation.
  const { violation } = replay(kept, walk)
  // A replay only counts the states that miss a goal; the search's words say more.
  const told =
    violation?.rule === kept.violation.rule && violation.kind !== 'goal' ? violation : kept.violation
  walk.start(kept.start)
  const actions = kept.steps.map(({ action }) => action)
  const again = counterexampleFrom(walk.plain, kept.request, walk.state, actions, told)
  return (await retrace(engine, kept.loop === undefined ? again : { ...again, loop: kept.loop }))
    .counterexample
}

process.chdir(root)
for (const folder of [bugFolder, findingFolder, walkFolder]) {
  for (const name of readdirSync(folder).filter((each) => each.endsWith('.txt'))) {
    const file = join(folder, name)
    const counterexample = await retold(file)
    const request = requestFrom(counterexample.request, folder)
    // The first line may be written by hand.
    const [title = ''] = readFileSync(file, 'utf8').split('\n', 1)
    writeFileSync(
      file,
      writeScenario({ ...counterexample, request }).replace(/^.*/, () => title),
    )
    const picture = file.replace(/txt$/, 'svg')
    if (!existsSync(picture)) continue
    const [, named = ''] = /<title>([^]*?)<\/title>/.exec(readFileSync(picture, 'utf8')) ?? []
    writeFileSync(picture, addFootnotes(sequenceSvg(sequenceOf(counterexample), named), stepMarks()))
  }
}
