/**
 * `npm run task bugs`: finds each known bug with the checker, and writes the counterexamples to `docs/bugs` and the
 * sizes of the searches to `known-bugs-states.json`. `npm run task bugs -- ID ...` does this for some bugs.
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { requestFrom } from '../../src/check/io/counterexample-files.js'
import { engine } from '../../src/check/io/engine.js'
import { exploreSpace } from '../../src/check/io/explore-space.js'
import { retrace } from '../../src/check/run/retrace.js'
import { writeScenario } from '../../src/check/files/counterexample-scenario.js'
import type { Counterexample } from '../../src/check/model/counterexample.js'
import { defaultsOf, modelsFor } from '../../src/check/model/model-options.js'
import { sequenceOf } from '../../src/diagram/sequence/sequence.js'
import { addFootnotes } from '../../src/diagram/footnotes.js'
import { stepMarks } from '../../src/diagram/io/step-marks.js'
import { sequenceSvg } from '../../src/diagram/sequence/sequence-svg.js'
import { builtInModels } from '../../src/check/models/built-in-models.js'
import { loadVariant } from '../../src/check/io/variant-file.js'
import { knownBugs, readStateCounts, statesFile } from './known-bugs.js'
import { bugFolder, root, variantFile } from '../checkout.js'

interface FoundBug {
  readonly id: string
  readonly title: string
  readonly distinct: number
  readonly seconds: number
  readonly counterexample: Counterexample
}

/** Throws an Error if the bug isn't found. */
async function find(id: string): Promise<FoundBug> {
  const file = variantFile(id)
  const variant = await loadVariant(file)
  const changed = Object.keys(variant.machines)
  const { model, ...own } = variant.bounds
  const [shown] = modelsFor(builtInModels, changed, Object.keys(own))
  const builtIn = builtInModels.find(({ name }) => name === (model ?? shown?.name))
  if (builtIn === undefined) throw new Error(`${id}: no model runs ${changed.join(', ')}`)
  const bounds = { ...defaultsOf(builtIn), ...own }
  const request = { model: builtIn.name, bounds, variant: file }
  const { violations, distinct, seconds } = await exploreSpace(builtIn.make(bounds, variant), { request })
  const [found] = violations
  if (found === undefined) throw new Error(`${id}: no violation at its bounds`)
  const { counterexample } = await retrace(engine, found)
  return { id, title: variant.title, distinct, seconds, counterexample }
}

function keep({ id, title, counterexample }: FoundBug): void {
  mkdirSync(bugFolder, { recursive: true })
  writeFileSync(
    join(bugFolder, `${id}.txt`),
    writeScenario({ ...counterexample, request: requestFrom(counterexample.request, bugFolder) }),
  )
  writeFileSync(
    join(bugFolder, `${id}.svg`),
    addFootnotes(sequenceSvg(sequenceOf(counterexample), `${id}: ${title}`), stepMarks()),
  )
}

process.chdir(root)
const asked = process.argv.slice(2)
const counts = { ...readStateCounts() }
for (const id of asked.length > 0 ? asked : knownBugs()) {
  const bug = await find(id)
  keep(bug)
  counts[id] = bug.distinct
  const { counterexample, distinct, seconds } = bug
  const { violation, steps } = counterexample
  process.stdout.write(
    `${id.padEnd(26)} ${violation.rule.padEnd(13)} ${steps.length} steps, ${distinct.toLocaleString('en-US')} states, ${seconds.toFixed(1)} s\n`,
  )
}
writeFileSync(statesFile, `${JSON.stringify(counts, [...knownBugs()], 2)}\n`)
