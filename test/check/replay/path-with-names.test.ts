/** With symmetry, a counterexample still uses one name for a connection in all steps. */
// runner: computes, large
import test from 'ava'
import { engine } from '../../../src/check/io/engine.js'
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
