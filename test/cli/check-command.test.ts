/** `zoospec check`: requests to the engine, output and exit codes. */
// runner: large
import { atItsBounds } from '../support/at-its-bounds.js'
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { commandWord } from '../../src/base/text/shell-word.js'
import { engine } from '../../src/check/io/engine.js'
import { modelsFor } from '../../src/check/model/model-options.js'
import { InputError } from '../../src/check/model/input-error.js'
import { checkWith } from '../../src/cli/check/check-command.js'
import { replayWith } from '../../src/cli/replay/replay-command.js'
import { UsageError } from '../../src/cli/usage.js'
import { runCli } from '../support/cli.js'
import { temporaryFile, temporaryFolder } from '../support/folders.js'
import { kept } from '../support/output.js'
import { smallEngine, smallModels, type EngineRequests } from '../support/small-engine.js'
import { inGate } from '../support/skips.js'

const never = new AbortController().signal

function variantFile(t: ExecutionContext, bounds: string, machines = 'session: patch({})'): string {
  return temporaryFile(
    t,
    'change.ts',
    `import { defineVariant, patch } from 'zoospec/variant'
export const variant = defineVariant({ id: 'change', title: 'a change', forbidden: [], bounds: ${bounds}, machines: { ${machines} } })\n`,
  )
}

async function ask(...args: string[]): Promise<EngineRequests> {
  const requests: EngineRequests = []
  await checkWith(smallEngine(requests), args, kept(), never)
  return requests
}

test('without arguments every model is checked at its default bounds', async (t) => {
  const asked = await ask()
  t.deepEqual(
    asked.map(({ request }) => request),
    [
      { model: 'quiet', bounds: { servers: 1 } },
      { model: 'lease', bounds: { lease: false, servers: 1 } },
    ],
  )
  const { options } = asked[0]!
  t.true(options.workers >= 1)
  t.deepEqual(
    { ...options, workers: 0 },
    { walk: false, seed: 1, workers: 0, resume: false, maxViolations: 1 },
  )
})

test('flags give bounds to the models that have them, and say how to explore', async (t) => {
  const asked = await ask(
    ...'--lease --servers 5 --walk --seed 7 --workers 2 --depth 30 --states 1000 --max-violations 3'.split(
      ' ',
    ),
    ...'--model lease'.split(' '),
  )
  t.deepEqual(asked, [
    {
      request: { model: 'lease', bounds: { lease: true, servers: 5 } },
      options: {
        walk: true,
        seed: 7,
        workers: 2,
        depth: 30,
        states: 1000,
        maxViolations: 3,
        resume: false,
      },
    },
  ])
  const [resumed] = await ask(...'--checkpoint /tmp/kept --resume --model lease'.split(' '))
  t.like(resumed!.options, { checkpoint: join('/tmp/kept/lease'), resume: true })
  t.is((await ask('--no-lease', '--model=lease'))[0]?.request.bounds['lease'], false)
})

test('a variant is checked by the models that run its machines, at its bounds unless flags say otherwise', async (t) => {
  const file = variantFile(t, '{ servers: 4, lease: true }')
  const requests = (await ask('--variant', file)).map(({ request }) => request)
  t.deepEqual(requests[0], { model: 'lease', bounds: { lease: true, servers: 4 }, variant: file })
  t.deepEqual([...new Set(requests.map(({ model }) => model))], ['lease'])
  t.is((await ask('--variant', file, '--servers', '2'))[0]?.request.bounds['servers'], 2)
  const named = variantFile(t, "{ model: 'quiet', servers: 2 }", 'tree: patch({})')
  t.deepEqual((await ask('--variant', named))[0]?.request, {
    model: 'quiet',
    bounds: { servers: 2 },
    variant: named,
  })
})

test('a variant is checked in the models that run its machines and have all its bounds', (t) => {
  const models = [
    { name: 'one', about: '', machines: ['leader'], bounds: { crashes: { default: 1, about: '' } } },
    {
      name: 'two',
      about: '',
      machines: ['leader', 'session'],
      bounds: { epochs: { default: 1, about: '' } },
    },
    { name: 'three', about: '', machines: ['tree'], bounds: { epochs: { default: 1, about: '' } } },
  ]
  const names = (...bounds: string[]) => modelsFor(models, ['leader'], bounds).map(({ name }) => name)
  t.deepEqual(names(), ['one', 'two'])
  t.deepEqual(names('epochs'), ['two'])
  t.deepEqual(names('epochs', 'crashes'), ['one', 'two'])
})

test('a model of your own is named by its file, its bounds are whatever it takes', async (t) => {
  const [{ request } = { request: null }] = await ask(
    '--model',
    './mine.ts',
    '--bounds',
    'lease=true,size=3,mode=x',
  )
  t.deepEqual(request, { model: './mine.ts', bounds: { lease: true, size: 3, mode: 'x' } })
})

const wrong: readonly (readonly [args: string, message: RegExp])[] = [
  ['--sevrers 3', /^unknown flag --sevrers; did you mean --servers\?/],
  ['--servers three', /^--servers is "three"; expected a whole number from 1/],
  ['--model lease --servers 0', /^--servers is "0"; expected a whole number from 1/],
  ['--model lese', /^there is no model lese; there are lease, quiet; did you mean lease\?/],
  ['--model quiet --lease', /^quiet has no bound lease; there are servers/],
  ['--resume', /^--resume needs --checkpoint DIR/],
  ['--seed 3', /^--seed needs --walk/],
  ['--bounds a=1', /^--bounds is only for models of your own/],
  ['--model ./a.ts --bounds a', /^--bounds takes name=value,name=value; found "a"/],
  ['extra', /unexpected argument "extra"/],
  ['--raise-bounds --depth 3', /^--raise-bounds explores all states at each bound/],
]
for (const [args, message] of wrong) {
  test(`refused: check ${args}`, async (t) => {
    await t.throwsAsync(ask(...args.split(' ')), { instanceOf: UsageError, message })
  })
}

test('a variant that no model shows, or with a bound that no model has, is refused', async (t) => {
  await t.throwsAsync(ask('--variant', variantFile(t, '{}', 'acl: patch({})')), {
    message: /no model runs the machine acl/,
  })
  await t.throwsAsync(ask('--variant', variantFile(t, '{ server: 3 }')), {
    message: /the variant change names the bound server; .*did you mean servers\?/,
  })
})

test('a check that holds exits with 0 and reports its coverage; progress goes to standard error', async (t) => {
  const output = kept()
  t.is(await checkWith(smallEngine(), ['--verbose'], output, never), 0)
  t.regex(
    output.text(),
    /^holds: lease, no lease, servers 1\n {2}states +\d+ generated, \d+ distinct, depth \d+/m,
  )
  t.regex(output.text(), /explored +every state reachable within the bounds/)
  t.regex(output.text(), /\n2 models: 2 hold; [\d.]+ s\n$/)
})

inGate(test)(
  'walks that find nothing prove nothing: they say so, and exit with 0, as they did what was asked',
  async (t) => {
    const args = '--model session --walk --states 2000 --depth 20 --workers 1 --verbose'.split(' ')
    const output = kept()
    t.is(await checkWith(engine, args, output, never), 0)
    t.regex(output.text(), /^found nothing: session, sessions 2/)
    t.regex(output.text(), /states +[\d,]+ generated\n/)
    t.regex(
      output.text(),
      /explored +100 random walks of 20 steps, seed 1; states that they missed may violate something\n/,
    )
    const json = kept()
    await checkWith(engine, [...args, '--json'], json, never)
    t.is((JSON.parse(json.text()) as { verdict: string }).verdict, 'found nothing')
  },
)

test('walks of several models report none as holding', async (t) => {
  const walked = smallEngine()
  const runCheck: typeof walked.runCheck = async (...args) => ({
    ...(await walked.runCheck(...args)),
    verdict: 'found nothing',
  })
  const output = kept()
  t.is(await checkWith({ ...walked, runCheck }, ['--walk'], output, never), 0)
  t.regex(output.text(), /\n2 models: 2 found nothing; [\d.]+ s\n$/)
})

test('a violation exits with 1, is shown and saved, and replays', async (t) => {
  const out = join(temporaryFolder(t), 'found')
  const output = kept()
  t.is(await checkWith(smallEngine(), ['--model', 'lease', '--lease', '--out', out], output, never), 1)
  t.regex(output.text(), /^violated: lease with --lease and 1 server\n/)
  t.regex(
    output.text(),
    /violated after step 7: LEASE-9 at most one client works\n {2}client 1 and client 2 both work/,
  )
  t.regex(output.text(), /●◀─+grant/)
  t.deepEqual(readdirSync(out).sort(), [
    ...['itf.json', 'json', 'md', 'svg', 'txt'].map((form) => `lease-lease-9.${form}`),
    'report.md',
  ])
  const file = commandWord(join(out, 'lease-lease-9.txt'), process.platform)
  t.deepEqual(output.text().split('\n').slice(-6), [
    `saved: npx zoospec replay ${file}`,
    `       npx zoospec explore ${file}`,
    `report: ${join(out, 'report.md')}`,
    'verdict: violated, LEASE-9: at most one client works',
    `  npx zoospec replay ${file}`,
    '',
  ])
  const { vars, states } = JSON.parse(readFileSync(join(out, 'lease-lease-9.itf.json'), 'utf8')) as {
    vars: string[]
    states: Record<string, unknown>[]
  }
  t.is(states.length, 8)
  t.true(vars.includes('holder'))
  t.deepEqual(states.at(-1)?.['clients'], ['works', 'works'])
  for (const form of ['json', 'txt'])
    t.is(await replayWith(smallEngine(), [join(out, `lease-lease-9.${form}`)], kept()), 1)
})

test('for programs: one line of JSON a model, and nothing else', async (t) => {
  const output = kept()
  t.is(await checkWith(smallEngine(), ['--json', '--lease', '--out', temporaryFolder(t)], output, never), 1)
  const results = output
    .text()
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { format: string; verdict: string })
  t.deepEqual(
    results.map(({ format, verdict }) => [format, verdict]),
    [
      ['zoospec-check/1', 'holds'],
      ['zoospec-check/1', 'violated'],
    ],
  )
})

test('Ctrl-C: a summary of what was seen, what was not checked, and 3', async (t) => {
  const stop = new AbortController()
  const engine = smallEngine()
  const output = kept()
  const code = await checkWith(
    { ...engine, runCheck: (...args) => (stop.abort(), engine.runCheck(...args)) },
    [],
    output,
    stop.signal,
  )
  t.is(code, 3)
  t.regex(output.text(), /^unfinished: quiet[^]*part of the reachable states: it was interrupted/)
  t.regex(output.text(), /not checked: lease\n2 models: 0 hold, 1 unfinished/)
})

test('--resume continues with a variant as it was, not with one that has changed since', async (t) => {
  const path = temporaryFolder(t)
  const [file, beside, saved] = [join(path, 'change.ts'), join(path, 'beside.ts'), join(path, 'kept')]
  writeFileSync(beside, `export const title = 'a change'\n`)
  writeFileSync(
    file,
    `import { defineVariant, patch } from 'zoospec/variant'
import { title } from './beside.js'
export const variant = defineVariant({ id: 'change', title, forbidden: [], bounds: {}, machines: { wire: patch({ states: { connected: { on: { NOTIFY: { actions: null } } } } }) } })\n`,
  )
  const args = ['--variant', file, '--workers', '1', '--checkpoint', saved]
  const run = (...more: string[]) => checkWith(atItsBounds, [...args, '--no-beyond', ...more], kept(), never)
  t.is(await run('--depth', '2'), 3)
  t.is(await run('--resume'), 0)
  writeFileSync(beside, `export const title = 'another change'\n`)
  const error = await t.throwsAsync(run('--resume'), { name: 'CheckpointError', instanceOf: InputError })
  t.regex(
    error.message,
    /kept.wire was written before a change to \S*beside\.ts: .*start over: without --resume/,
  )
  t.is(await run(), 0)
})

test('--resume refuses a checkpoint in which any file is cut short, changed or missing', async (t) => {
  const saved = temporaryFolder(t)
  const args = ['--model', 'wire', '--workers', '1', '--checkpoint', saved]
  const run = (...more: string[]) => checkWith(engine, [...args, ...more], kept(), never)
  t.is(await run('--depth', '3'), 3)
  const files = readdirSync(join(saved, 'wire')).map((name) => join(saved, 'wire', name))
  const filled = files.filter((file) => readFileSync(file).length > 0)
  t.true(filled.some((file) => file.endsWith('-rows')))
  for (const file of filled) {
    const bytes = readFileSync(file)
    for (const damaged of [Buffer.alloc(0), bytes.subarray(0, -4), bytes.with(0, bytes[0]! ^ 1), null]) {
      if (damaged === null) rmSync(file)
      else writeFileSync(file, damaged)
      await t.throwsAsync(run('--resume'), { name: 'CheckpointError' }, file)
    }
    writeFileSync(file, bytes)
  }
  t.is(await run('--resume'), 0)
})

test('a broken variant is said in one message, with 2', (t) => {
  const file = variantFile(t, '{}', 'session: patch({ states: { atached: {} } })')
  const { status, stderr } = runCli(['check', '--variant', file])
  t.is(status, 2)
  t.regex(stderr, /change\.ts: machine session: there is no state atached; .*did you mean attached\?\n$/)
})

test('models that run the changed machines too check a variant within small bounds, or are named', async (t) => {
  const lamp = { about: '', machines: ['session'], onlyByName: true } as const
  const servers = { default: 3, about: '' }
  const requests: EngineRequests = []
  const small = smallEngine(requests)
  const models = [
    ...smallModels,
    { ...lamp, name: 'lamp', bounds: { servers }, small: { servers: 1 } },
    { ...lamp, name: 'large', bounds: { servers } },
  ]
  const output = kept()
  const file = variantFile(t, '{}')
  await checkWith({ ...small, models }, ['--variant', file], output, never)
  // A search of larger bounds has a limit.
  const atOwnBounds = requests.filter(({ options }) => options.states === undefined)
  t.deepEqual(
    atOwnBounds.map(({ request: { model, bounds } }) => [model, bounds['servers']]),
    [
      ['lease', 1],
      ['lamp', 1],
      ['large', 2],
    ],
  )
  t.notRegex(output.text(), /not run/)
  const named = kept()
  await checkWith({ ...small, models }, ['--variant', file, '--model', 'lease'], named, never)
  t.regex(named.text(), /\n {2}not run {6}lamp, large, which run the changed machines too/)
})
