/** With symmetry, a counterexample still uses one name for a connection in all steps. */
// runner: computes, large
import test from 'ava'
import { check } from '../../../src/check/io/check.js'
import { engine } from '../../../src/check/io/engine.js'
import { formatPart } from '../../../src/check/model/changes.js'
import { retrace } from '../../../src/check/run/retrace.js'
import { fileURLToPath } from 'node:url'

const variant = fileURLToPath(new URL('../changes/watches-outlive.js', import.meta.url))

test('a step changes the connection that it names, and the path replays', async (t) => {
  const bounds = { connections: 3, paths: 1, watches: 2, symmetry: true }
  const options = { walk: false, seed: 1, workers: 1, resume: false, maxViolations: 1 }
  const request = { model: 'watcher', bounds, variant }
  const result = await engine.runCheck(request, options, () => {}, new AbortController().signal)
  const [found] = result.violations
  t.is(found?.violation.rule, 'WATCHER-81', found?.violation.found)
  const { counterexample } = await retrace(engine, found!)
  const [watch, loss] = counterexample.steps
  const [, name] = /^(connection \d)/.exec(watch!.text)!
  t.true(watch!.changes.some(({ what }) => what === name))
  t.is(loss!.text, `${name} is lost`)
  t.is(counterexample.violation.found, `${name} is lost`)
  t.regex(JSON.stringify(counterexample.end?.[name!]), /data standard/)
})

test('an unreachable goal calls each client what the steps call it', async (t) => {
  t.timeout(120_000)
  const options = { model: 'lock', variant: 'spec/variants/kazoo-170.ts', bounds: { clients: 2 } }
  const { violation, end } = (await check(options)).counterexamples[0]!
  t.is(violation.kind, 'goal')
  for (const client of ['client 1', 'client 2'])
    t.true(violation.found.includes(`${client}: ${formatPart(end![client]!)}`), violation.found)
})
