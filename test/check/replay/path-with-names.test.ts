/** With symmetry, a counterexample still uses one name for a connection in all steps. */
// runner: computes, large
import test from 'ava'
import { check } from '../../../src/check/io/check.js'
import { engine } from '../../../src/check/io/engine.js'
import { formatPart } from '../../../src/check/model/changes.js'
import { deadlock } from '../../../src/check/model/findings.js'
import { counterexampleFrom } from '../../../src/check/replay/model-walk.js'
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

test('a deadlock calls each client what the steps call it', (t) => {
  const plain = {
    name: 'two',
    processes: ['client 1', 'client 2'],
    initial: () => [['idle', 'idle']],
    invariants: [],
    actions: (state: string[]) => (state.includes('stuck') ? [] : [{ client: 0 }, { client: 1 }]),
    next: (state: string[], { client }: { client: number }) => state.with(client, 'stuck'),
    tell: (_: string[], { client }: { client: number }) => ({
      text: `client ${client + 1} waits`,
      rules: [],
    }),
    show: ([one, two]: string[]) => ({ 'client 1': one!, 'client 2': two! }),
  }
  const reduced = {
    ...plain,
    next: (state: string[], action: { client: number }) => plain.next(state, action).sort(),
    unreduced: () => ({ bounds: {}, model: plain, key: (state: string[]) => state.toSorted().join() }),
  }
  const first = plain.initial()[0]!
  const action = { client: 0 }
  const found = deadlock(reduced, reduced.next(first, action))
  t.is(found.found, 'client 1: idle; client 2: stuck')
  const { steps, violation } = counterexampleFrom(
    reduced,
    { model: 'two', bounds: {} },
    first,
    [action],
    found,
  )
  t.like(steps, [{ text: 'client 1 waits' }])
  t.is(violation.found, 'client 1: stuck; client 2: idle')
})
