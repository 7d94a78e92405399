/** Counterexample files: written and read again, with errors that name the place. */
// runner: computes, alone
import { writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { isAbsolute, join } from 'node:path'
import test from 'ava'
import type { Counterexample, PathStep } from '../../../src/check/model/counterexample.js'
import {
  counterexampleFiles,
  readCounterexampleFile,
  requestFrom,
} from '../../../src/check/io/counterexample-files.js'
import { readJson, writeJson } from '../../../src/check/files/counterexample-json.js'
import { lineOfStep, readScenario, writeScenario } from '../../../src/check/files/counterexample-scenario.js'
import { isSameState } from '../../../src/check/replay/same-step.js'
import { InputError } from '../../../src/check/model/input-error.js'
import { stepLines } from '../../../src/check/model/step-lines.js'
import { temporaryFolder } from '../../support/folders.js'
import { bothWork, withCrash } from '../../support/lease-paths.js'

test('JSON: a written file reads back unchanged', (t) => {
  for (const counterexample of [bothWork(), withCrash()])
    t.deepEqual(readJson(writeJson(counterexample), 'x.json'), counterexample)
})

test('a written scenario reads back without its messages, and with only the differing part of each change', (t) => {
  const request = {
    model: 'ensemble',
    bounds: { servers: 3, lease: true, mode: 'fast' },
    variant: './a b.ts',
  }
  const counterexample: Counterexample = { ...bothWork(), request }
  const read = readScenario(writeScenario(counterexample), 'x.txt')
  const { steps, start, end, ...rest } = read
  const { steps: written, start: first, end: last = {}, ...same } = counterexample
  t.deepEqual(rest, same)
  t.true(isSameState(start, first) && isSameState(end ?? {}, last))
  const told = (each: PathStep) => ({
    ...each,
    changes: stepLines(each, read.processes),
    messages: [],
    process: 0,
  })
  t.deepEqual(steps.map(told), written.map(told))
})

test('a scenario whose lines end as on Windows is the same', (t) => {
  const text = writeScenario(withCrash())
  t.deepEqual(readScenario(text.replaceAll('\n', '\r\n'), 'x.txt'), readScenario(text, 'x.txt'))
})

test('a scenario tells the opening as one, and keeps every step of it', (t) => {
  const changes = [{ what: 'lock', field: 'asks', before: [], after: ['client 1', 'client 2'] }]
  const whole: Counterexample = { ...bothWork(), opening: { steps: 2, text: 'both ask', changes } }
  const text = writeScenario(whole)
  t.true(
    text.includes(`
# Steps 1 to 2, told as one.
client 1 asks for the lock  {"kind":"ask","client":0}
client 2 asks for the lock  {"kind":"ask","client":1}
----
both ask
lock: asks nothing -> client 1, client 2

`),
  )
  const { steps, opening } = readScenario(text, 'x.txt')
  t.deepEqual(
    steps.map(({ action }) => action),
    whole.steps.map(({ action }) => action),
  )
  t.deepEqual([opening?.steps, opening?.text], [2, 'both ask'])
  t.deepEqual(
    lineOfStep(text, 2),
    text.split('\n').indexOf('client 2 asks for the lock  {"kind":"ask","client":1}') + 1,
  )
})

test('files of the first format are read: each value of a state is one text there', (t) => {
  const start = { 'client 1': 'idle', lock: 'holder=nobody asks=[]' }
  const { end, ...first } = bothWork()
  t.not(end, undefined)
  const steps = first.steps.map((step) => ({ ...step, changes: [{ what: 'lock', before: 'a', after: 'b' }] }))
  const old = { ...first, format: 'zoospec-counterexample/1', start, steps }
  t.deepEqual(readJson(JSON.stringify(old), 'x.json'), old as unknown as Counterexample)
})

test('a scenario reads as prose: a header, a step a block, what it changed, what is broken', (t) => {
  t.is(
    writeScenario(withCrash()).split('\n\n').slice(0, 2).join('\n\n') + '\n',
    `# LEASE-9: at most one client works: broken in 6 steps.
model lease
bounds lease=true
processes client 1, client 2, lock
----
client 1: idle
client 2: idle
lock: holder nothing; asks nothing; grants nothing

client 1 asks for the lock  {"kind":"ask","client":0}
----
by LEASE-1
client 1: idle -> waits
lock: asks nothing -> client 1
client 1 to lock: ask
`,
  )
  t.true(
    writeScenario(withCrash()).endsWith(
      'broken invariant LEASE-9: at most one client works\n----\nclient 1 crashes and client 2 is given the lock\nclient 1: down\nclient 2: waits\nlock: holder client 2; asks nothing; grants client 2\n',
    ),
  )
})

test('a text with two spaces in it is still parted from its action', (t) => {
  const counterexample = bothWork()
  const odd = { ...counterexample.steps[0]!, text: 'a  {b}', action: { kind: 'a  b', of: ['  {}'] } }
  const [step] = readScenario(writeScenario({ ...counterexample, steps: [odd] }), 'x.txt').steps
  t.deepEqual([step?.text, step?.action], ['a {b}', odd.action])
})

const scenario = writeScenario(bothWork())
const wrongScenarios: readonly (readonly [what: string, text: string, message: RegExp])[] = [
  ['no header', '', /^x\.txt: line 1: there is no header/],
  [
    'a header without a model',
    scenario.replace('model lease', 'processes a'),
    /line 2: the header names no model/,
  ],
  [
    'an unknown header',
    scenario.replace('bounds ', 'bonds '),
    /line 3: the header has model, bounds.*found bonds/,
  ],
  [
    'a bound without a value',
    scenario.replace('lease=true', 'lease'),
    /line 2: a bound is written name=value/,
  ],
  [
    'a step without an action',
    scenario.replace('  {"kind":"expire"}', ''),
    /line \d+: a step ends with two spaces.*found the lease ends/,
  ],
  [
    'no violation',
    scenario.slice(0, scenario.lastIndexOf('broken ')),
    /the last block must name the violation/,
  ],
]
for (const [what, text, message] of wrongScenarios) {
  test(`a scenario is refused: ${what}`, (t) => {
    t.throws(() => readScenario(text, 'x.txt'), { instanceOf: InputError, message })
  })
}

const wrongJson: readonly (readonly [what: string, change: object | string, message: RegExp])[] = [
  ['no JSON', '{', /^x\.json: .*JSON/],
  [
    'another format',
    { format: 'zoospec-counterexample/3' },
    /format must be "zoospec-counterexample\/2", found "/,
  ],
  ['no model', { request: { bounds: {} } }, /request\.model must be text/],
  ['no steps', { steps: 3 }, /steps must be a list/],
  ['a field that nothing has', { stps: [] }, /the file has no field stps; .*did you mean steps\?/],
  ['a step without an action', { steps: [{ text: 'a' }] }, /steps\[0\]\.action must be given/],
  [
    'a violation of no kind',
    { violation: { ...bothWork().violation, kind: 'odd' } },
    /violation\.kind must be/,
  ],
]
for (const [what, change, message] of wrongJson) {
  test(`JSON is refused: ${what}`, (t) => {
    const text = typeof change === 'string' ? change : JSON.stringify({ ...bothWork(), ...change })
    t.throws(() => readJson(text, 'x.json'), { instanceOf: InputError, message })
  })
}

test('a counterexample becomes files, named by its model and rule; with its states, a trace for other tools too', (t) => {
  const names = (options: Parameters<typeof counterexampleFiles>[1]) =>
    counterexampleFiles(bothWork('./models/lease.ts'), options).map(({ name }) =>
      name.replace('lease-lease-9', ''),
    )
  t.deepEqual(names({ folder: '.', number: 2 }), ['-2.json', '-2.txt', '-2.svg', '-2.md'])
  const state = { event: null, text: 'the beginning', rules: [], outputs: [], state: { holder: 0 } }
  t.deepEqual(names({ folder: '.', trace: [state] }).at(-1), '.itf.json')
})

test('a variant that the package has is found from any folder', (t) => {
  const file = join(temporaryFolder(t), 'path.txt')
  const variant = 'spec/variants/zookeeper-4643.ts'
  writeFileSync(file, writeScenario({ ...bothWork(), request: { model: 'ensemble', bounds: {}, variant } }))
  const here = process.cwd()
  process.chdir(tmpdir())
  try {
    t.true(isAbsolute(readCounterexampleFile(file).request.variant ?? ''))
  } finally {
    process.chdir(here)
  }
})

test('files that a counterexample names are named from its own folder', (t) => {
  const request = { model: './models/lease.ts', bounds: {}, variant: 'variants/late.ts' }
  t.deepEqual(requestFrom(request, 'found/today'), {
    model: '../../models/lease.ts',
    bounds: {},
    variant: '../../variants/late.ts',
  })
})
