/**
 * `npm run task check:bounds`: explores the spec at larger bounds than the tests do, and prints a table. `-- --workers N` sets the threads.
 * `-- --pairs 20000` raises each default bound by one instead, then each pair of them, and explores so many states of each.
 */
import { parseArgs } from 'node:util'
import type { CheckResult } from '../../src/check/engine/check-result.js'
import { flagsBeyond } from '../../src/check/larger-bounds/raise-bounds.js'
import { builtInModels } from '../../src/check/models/built-in-models.js'
import { exploreSpace } from '../../src/check/io/explore-space.js'
import { sourceOf } from '../../src/check/io/requested-space.js'
import { amount, bytes, duration } from '../../src/base/text/format-numbers.js'
import { largerBounds } from './larger-bounds.js'
import { exploreRaised, raisedAlone, raisedInPairs } from './raised-bounds.js'
import { defaultsOf } from '../../src/check/model/model-options.js'

const { values } = parseArgs({
  options: { workers: { type: 'string', default: '2' }, pairs: { type: 'string' } },
})
const print = (cells: readonly string[]) => process.stdout.write(`| ${cells.join(' | ')} |\n`)
const printResult = (model: string, bounds: string, result: CheckResult) => {
  const { verdict, distinct, depth, seconds, memoryBytes } = result
  print([model, bounds, verdict, amount(distinct), `${depth}`, duration(seconds), bytes(memoryBytes)])
}

print(['model', 'bounds', 'verdict', 'distinct states', 'depth', 'time', 'memory'])
print(Array<string>(7).fill('---'))
if (values.pairs === undefined) await checkListed()
else await checkPairs(Number(values.pairs))

async function checkListed(): Promise<void> {
  for (const { model, bounds } of largerBounds) {
    const builtIn = builtInModels.find(({ name }) => name === model)!
    const request = { model, bounds: { ...defaultsOf(builtIn), ...bounds } }
    const result = await exploreSpace(sourceOf(request), { request, workers: Number(values.workers) })
    printResult(model, formatBounds(bounds), result)
  }
}

async function checkPairs(states: number): Promise<void> {
  for (const builtIn of builtInModels)
    for (const raised of [...raisedAlone(builtIn), ...raisedInPairs(builtIn)]) {
      const flags = flagsBeyond(raised.bounds, defaultsOf(builtIn))
      printResult(builtIn.name, flags, await exploreRaised(builtIn, raised, states))
    }
}

/** Bounds as flags of `zoospec check`. */
function formatBounds(bounds: Readonly<Record<string, number | boolean | string>>): string {
  const flags = Object.entries(bounds).map(([name, value]) =>
    typeof value === 'boolean' ? `--${value ? '' : 'no-'}${name}` : `--${name} ${String(value)}`,
  )
  return flags.length === 0 ? 'the usual ones' : `\`${flags.join(' ')}\``
}
