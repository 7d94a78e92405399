/**
 * `npm run task growth`: measures how many states each model has, and by what factor they grow when a bound is raised, for
 * `state-growth.ts`. Runs of more than 20 s, or `--seconds N`, count with the states found until then. `-- MODEL ...` measures only these models.
 */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { boundsAbove } from '../../src/check/larger-bounds/raise-bounds.js'
import { measuredGrowth, measuredStates } from '../../src/check/larger-bounds/measured-growth.js'
import { systems } from '../../src/check/systems/systems-table.js'
import { engine } from '../../src/check/io/engine.js'
import { root } from '../checkout.js'
import { defaultsOf } from '../../src/check/model/model-options.js'

const { values, positionals: only } = parseArgs({
  allowPositionals: true,
  options: { seconds: { type: 'string', default: '20' } },
})
const timeLimit = Number(values.seconds) * 1000
const options = { walk: false, seed: 1, workers: 1, resume: false, maxViolations: 1 }

const states: Record<string, number> = {}
const growth: Record<string, Readonly<Record<string, number>>> = {}
for (const system of systems) {
  const { name: model } = system
  if (only.length > 0 && !only.includes(model)) {
    if (measuredStates[model] !== undefined) states[model] = measuredStates[model]
    if (measuredGrowth[model] !== undefined) growth[model] = measuredGrowth[model]
    continue
  }
  const usual = defaultsOf(system)
  const statesOf = async (bounds: typeof usual): Promise<number> => {
    const request = { model, bounds }
    return (await engine.runCheck(request, options, () => {}, AbortSignal.timeout(timeLimit))).distinct
  }
  const min = (states[model] = await statesOf(usual))
  const factors: Record<string, number> = (growth[model] = {})
  for (const { raised, bounds } of boundsAbove(usual, system)) {
    factors[raised] = Number(((await statesOf(bounds as typeof usual)) / min).toPrecision(2))
    process.stdout.write(`${model} ${raised}: ${factors[raised]}\n`)
  }
}

const path = join(root, 'src/check/larger-bounds/measured-growth.ts')
const text = `/** Made by \`npm run task growth\`. */

/** The distinct states of each model at its default bounds. */
export const measuredStates: Readonly<Record<string, number>> = ${JSON.stringify(states)}

/** How many times as many states a model has when a bound is raised from its default. */
export const measuredGrowth: Readonly<Record<string, Readonly<Record<string, number>>>> = ${JSON.stringify(growth)}
`
writeFileSync(path, text)
execFileSync('npx', ['oxfmt', path])
