/** The pool of probes: its outcomes don't depend on the number of threads, or on which of them is fastest. */
// runner: computes
import { setImmediate as nextTurn } from 'node:timers/promises'
import test from 'ava'
import { oneThread } from '../../../src/check/engine/engine-options.js'
import type { Engine } from '../../../src/check/run/context.js'
import { probeAll } from '../../../src/check/run/search/run-probes.js'
import { firstStates } from '../../../src/check/larger-bounds/probe.js'
import { smallEngine, smallModels } from '../../support/small-engine.js'
import { signal } from './search-beyond.js'

const subject = { request: { model: 'lease', bounds: { lease: false, servers: 1 } }, model: smallModels[0]! }
const probes = [1, 2, 3, 4, 5, 6].map((servers) => firstStates({ servers, lease: servers > 2 }))

/** Earlier probes take longer. */
async function runWith(workers: number) {
  let [running, maxRunning] = [0, 0]
  const on: Engine = {
    ...smallEngine(),
    async runCheck(request, _options, onProgress, stop) {
      maxRunning = Math.max(maxRunning, ++running)
      for (let turn = Number(request.bounds['servers']); turn < 7; turn++) await nextTurn()
      running--
      return smallEngine().runCheck(request, oneThread, onProgress, stop)
    },
  }
  const outcomes = await probeAll(subject, probes, { on, workers, signal })
  return { maxRunning, found: outcomes.map(({ bounds, broken }) => [bounds['servers'], broken !== null]) }
}

for (const workers of [1, 2, 6])
  test(`${workers} workers run as many probes at once, and the first violation of the plan counts`, async (t) => {
    t.deepEqual(await runWith(workers), {
      maxRunning: workers,
      found: [
        [1, false],
        [2, false],
        [3, true],
      ],
    })
  })
