/** `zoospec traces`: the walks take every kind of step, and the same seed gives the same file. */
// runner: computes
import test from 'ava'
import { UsageError } from '../../../src/cli/usage.js'
import { main as traces } from '../../../src/cli/traces/traces-command.js'
import { itfOf } from '../../../src/check/traces/itf-trace.js'
import { traceOf } from '../../../src/check/traces/spec-trace.js'
import { findStepKinds } from '../../../src/check/traces/step-kinds.js'
import { coveringWalks } from '../../../src/check/traces/covering-walks.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { kept } from '../../support/output.js'

const spaceOf = (name: string, bounds: Record<string, number | boolean>) => {
  const model = builtInModels.find((each) => each.name === name)!
  const usual = Object.fromEntries(
    Object.entries(model.bounds).map(([bound, { default: value }]) => [bound, value]),
  )
  return model.make({ ...usual, ...bounds }, undefined)
}

test('the first walks take every kind of step by each of its rules', (t) => {
  const space = spaceOf('session', { sessions: 1 })
  const { names, ways, isWhole } = findStepKinds(space, 50_000)
  t.true(isWhole)
  const rules = new Set(names.flatMap((name) => name.split(' ').filter((word) => /^[A-Z]+-\d+$/.test(word))))
  for (const rule of ['SESSION-17', 'SESSION-30', 'SESSION-42', 'SESSION-43']) t.true(rules.has(rule), rule)
  const taken = new Set<string>()
  for (const way of coveringWalks(space, ways, { seed: 1, count: ways.length, steps: 1 }))
    for (const { rules } of traceOf(space, way)) rules.forEach((rule) => taken.add(rule))
  t.deepEqual(
    [...rules].filter((rule) => !taken.has(rule)),
    [],
  )
  t.true(ways.length < names.length)
})

test('a search that may look at few states says so', (t) => {
  t.false(findStepKinds(spaceOf('session', {}), 10).isWhole)
})

test('a seed makes the same walks, another one others', (t) => {
  const space = spaceOf('watcher', { symmetry: false })
  const walked = (seed: number) =>
    [...coveringWalks(space, [], { seed, count: 3, steps: 20 })].map(({ codes }) => codes)
  t.deepEqual(walked(7), walked(7))
  t.notDeepEqual(walked(7), walked(8))
  t.true(walked(7).every((codes) => codes.length === 20))
})

test('the format has no null: a field is left out, a pick is None', (t) => {
  const step = { text: 'a step', rules: ['TREE-30'], outputs: [] }
  const { states, vars } = itfOf(
    [
      { ...step, event: null, state: { log: [], leader: null } },
      {
        ...step,
        event: { name: 'elect', leader: 2 },
        state: { log: [{ zxid: 1n, data: null }], leader: { sid: 2 } },
      },
    ],
    { source: 'a test', description: '' },
  ) as { states: Record<string, unknown>[]; vars: string[] }
  t.deepEqual(vars, ['log', 'leader', 'outputs', 'mbt::actionTaken', 'mbt::nondetPicks'])
  t.deepEqual(states[0]!['mbt::nondetPicks'], { leader: { tag: 'None', value: { '#tup': [] } } })
  t.deepEqual(states[0]!['leader'], { '#tup': [] })
  t.deepEqual(states[1]!['log'], [{ zxid: { '#bigint': '1' } }])
  t.deepEqual(states[1]!['mbt::nondetPicks'], { leader: { tag: 'Some', value: { '#bigint': '2' } } })
  t.is(states[1]!['mbt::actionTaken'], 'elect')
})

test('names keep their meaning from step to step', async (t) => {
  const output = kept()
  await traces(['--model', 'watcher', '--count', '3', '--states', '2000'], output)
  const [first = '', ...steps] = output.text().trim().split('\n')
  t.like(JSON.parse(first), { format: 'zoospec-traces/1', bounds: { symmetry: false }, seed: 1 })
  for (const line of steps) {
    const { event, state } = JSON.parse(line) as {
      event: { name: string; connection: number } | null
      state: { watches: { data: string; child: string }[][] }
    }
    if (event?.name !== 'lost') continue
    t.true(state.watches[event.connection]!.every(({ data, child }) => data === 'none' && child === 'none'))
  }
})

test('a command line that cannot be followed says why', async (t) => {
  const wrong = async (...args: string[]) =>
    (await t.throwsAsync(traces(args, kept()), { instanceOf: UsageError })).message
  t.is(await wrong(), '--model NAME is missing')
  t.is(
    await wrong('--model', 'sesion'),
    'there is no model sesion; there are ensemble, broadcast, election, composed, reconfiguration, restoration, service, session, lease, resignation, recovery, watcher, tree, acl, client, wire, lock, shared-lock, semaphore, membership, counter, barrier, queue, topic, value, answers; did you mean session?',
  )
  t.is(await wrong('--model', 'session', '--format', 'xml'), '--format is "xml"; expected itf or ndjson')
  t.is(
    await wrong('--model', 'session', '--format', 'itf'),
    '--format itf writes one file for each walk, and needs --out FOLDER',
  )
})

test('SESSION-72: a driver gets new leaders only if it asks for failovers', async (t) => {
  for (const flags of [[], ['--failovers']]) {
    const output = kept()
    await traces(['--model', 'session', '--sessions', '1', ...flags], output)
    t.is(output.text().includes('"new leader"'), flags.length > 0)
  }
})
