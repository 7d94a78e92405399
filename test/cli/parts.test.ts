/** `--shard` and `zoospec merge`: the same work for every number of parts. */
// runner: large
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import test from 'ava'
import { checkWith } from '../../src/cli/check/check-command.js'
import { main as merge } from '../../src/cli/merge/merge-command.js'
import { PartRecord } from '../../src/cli/part/part-record.js'
import { main as simulate } from '../../src/cli/simulate/simulate-command.js'
import { InputError } from '../../src/check/model/input-error.js'
import { drawSchedule } from '../../src/simulate/ensemble/draw-schedule.js'
import type { Schedule } from '../../src/simulate/ensemble/fault.js'
import { search } from '../../src/simulate/ensemble/search.js'
import { engine } from '../../src/check/io/engine.js'
import { spaceOf } from '../../src/check/io/requested-space.js'
import { walk } from '../../src/check/io/walk-space.js'
import type { MergedReport } from '../../src/base/shards/merge-parts.js'
import type { PartReport } from '../../src/base/shards/part-report.js'
import { cliPath } from '../support/cli.js'
import { temporaryFolder } from '../support/folders.js'
import { kept, runCliCommand } from '../support/output.js'
import { onPosix } from '../support/skips.js'

type Command = (args: readonly string[], output: never) => Promise<number>

const checkCommand: Command = (args, output) => checkWith(engine, args, output, new AbortController().signal)

const run = (verb: Command, ...args: readonly string[]) =>
  runCliCommand((output) => verb(args, output as never))

const partWith = (fields: Partial<PartReport>): string =>
  JSON.stringify({
    format: 'zoospec-part/1',
    run: { verb: 'simulate', flags: {}, files: {} },
    part: { number: 1, of: 1 },
    state: 'done',
    pieces: 'seeds',
    planned: 1,
    ran: 1,
    findings: [],
    reached: [],
    seconds: 1,
    ...fields,
  })

test('seeds are the same runs, however many parts there are', async (t) => {
  const size = { servers: 3, observers: 0, clients: 1, duration: 4000 }
  const earlier = { reached: [], schedules: [drawSchedule(90, size), drawSchedule(91, size)] }
  const runs = async (of: number) => {
    const found: Schedule[] = []
    for (let number = 1; number <= of; number++)
      for await (const { schedule } of search(size, 5, 2, { shard: { number, of }, earlier }))
        found.push(schedule)
    return found.sort((a, b) => a.seed - b.seed)
  }
  const whole = await runs(1)
  t.is(whole.length, 2)
  t.deepEqual(await runs(2), whole)
})

test('a part reports its seeds, and the next run continues after them', async (t) => {
  const folder = temporaryFolder(t)
  const size = ['--clients', '1', '--minutes', '1']
  const part = await run(simulate as Command, ...size, '--shard', '1/1', '--report', folder)
  t.is(part.code, 0)
  t.regex(part.text, /^seed 1: no rule broken.*\npart 1\/1: wrote .*simulate-1-of-1\.json\n$/)
  const merged = await run(merge as Command, folder)
  t.regex(merged.text, /found nothing: 1 seeds in 1 of 1 parts/)
  const next = await run(simulate as Command, ...size, '--after', join(folder, 'merged.json'))
  t.regex(next.text, /^seed 2: /)
})

test('a run after others hands on what they reached', async (t) => {
  const folder = temporaryFolder(t)
  const size = ['--clients', '1', '--minutes', '1']
  const schedules = [drawSchedule(90, { servers: 3, observers: 0, clients: 1, duration: 60_000 })]
  const shared = { verb: 'simulate', flags: { seed: '1', seeds: '1' }, files: {} }
  const merged = { format: 'zoospec-merged/1', run: shared, reached: ['an old step'], schedules }
  writeFileSync(join(folder, 'merged.json'), JSON.stringify(merged))
  await run(simulate as Command, ...size, '--after', join(folder, 'merged.json'), '--report', folder)
  const report = JSON.parse(readFileSync(join(folder, 'simulate-1-of-1.json'), 'utf8')) as PartReport
  t.true(report.reached.includes('an old step'))
  t.deepEqual(report.schedules?.[0], JSON.parse(JSON.stringify(schedules[0])))
})

test('random walks continue from merged ones, and their parts count once', async (t) => {
  const folder = temporaryFolder(t)
  const bounds = ['--model', 'election', '--servers', '2', '--states', '2000', '--workers', '1']
  const walks = async (name: string, ...more: readonly string[]) => {
    for (const shard of ['1/2', '2/2'])
      await run(checkCommand, '--walk', ...bounds, '--shard', shard, '--report', join(folder, name), ...more)
    await run(merge as Command, join(folder, name))
    return JSON.parse(readFileSync(join(folder, name, 'merged.json'), 'utf8')) as MergedReport
  }
  const taken = ({ walked }: MergedReport) =>
    Object.values(walked!['election']!).reduce((sum, { taken }) => sum + taken, 0)
  const first = await walks('first')
  const second = await walks('second', '--after', join(folder, 'first/merged.json'))
  t.is(second.run.flags['seed'], '2')
  t.true(taken(second) > taken(first) && taken(second) < 2.5 * taken(first))
  const after = ['--after', join(folder, 'first/merged.json')]
  await t.throwsAsync(run(checkCommand, ...bounds, ...after), { message: /--after needs --walk/ })
  await t.throwsAsync(run(simulate as Command, ...after), {
    message: /is a merged report of zoospec check; expected one of zoospec simulate/,
  })
})

test('random walks are the same, however many parts and threads there are', async (t) => {
  const request = { model: 'counter', bounds: {} }
  const options = { request, seed: 3, walks: 12, depth: 12 }
  const generated = async (of: number) => {
    let sum = 0
    for (let number = 1; number <= of; number++)
      sum += (await walk(await spaceOf(request), { ...options, shard: { number, of } })).generated
    return sum
  }
  t.is(await generated(1), await generated(4))
})

test('an interrupted part is unfinished, with the models that it has not begun', async (t) => {
  const folder = temporaryFolder(t)
  const args = ['--shard', '1/1', '--report', folder]
  await checkWith(engine, args, kept(), AbortSignal.abort())
  const { text, code } = await run(merge as Command, folder)
  t.is(code, 3)
  t.regex(text, /part 1\/1 was stopped: 0 of \d+ models ran/)
})

onPosix(test)('a part that a batch system ends reports its walks', async (t) => {
  t.timeout(60_000)
  const folder = temporaryFolder(t)
  const args = ['check', '--walk', '--model', 'election', '--states', '1000000000', '--workers', '1']
  const part = spawn(process.execPath, [cliPath, ...args, '--report', folder])
  const ended = once(part, 'exit')
  while (!existsSync(join(folder, 'check-1-of-1.json'))) await setTimeout(50)
  await setTimeout(500)
  part.kill('SIGTERM')
  t.deepEqual(await ended, [3, null])
  const report = JSON.parse(readFileSync(join(folder, 'check-1-of-1.json'), 'utf8')) as PartReport
  t.is(report.state, 'stopped')
  t.true(Object.keys(report.walked!['election']!).length > 0)
})

onPosix(test)(
  'commands that show a finding again can be pasted, whatever the folder is called',
  async (t) => {
    const folder = join(temporaryFolder(t), "Tom's parts")
    mkdirSync(folder)
    const again = 'npx zoospec simulate --schedule {dir}/simulation-4.json --log'
    writeFileSync(join(folder, 'a.json'), partWith({ findings: [{ key: 'A-1', text: 'A-1', again }] }))
    const { text } = await run(merge as Command, folder)
    const [, words = ''] = /again: npx zoospec (.*)/.exec(text) ?? []
    const printed = execFileSync('sh', ['-c', `printf '%s\\n' ${words}`], { encoding: 'utf8' })
    t.deepEqual(printed.split('\n').slice(0, 3), [
      'simulate',
      '--schedule',
      join(folder, 'simulation-4.json'),
    ])
  },
)

test('a report of an earlier run doesn’t stand in for a part that never ran', async (t) => {
  const folder = temporaryFolder(t)
  const begin = (number: number) =>
    new PartRecord(
      { shard: { number, of: 3 }, folder },
      { verb: 'simulate', flags: {}, files: {} },
      0,
      'seeds',
    )
  const missing = async () =>
    (JSON.parse((await run(merge as Command, folder, '--json')).text) as MergedReport).missing
  begin(1).end()
  begin(2)
  // Parts that are missing or unfinished can run again within a run.
  for (const number of [2, 3]) begin(number).end()
  t.deepEqual(await missing(), [])
  begin(2).end()
  t.deepEqual(await missing(), [1, 3])
  for (const number of [1, 3]) begin(number).end()
  t.is((await run(merge as Command, folder)).code, 0)
})

test('only damaged reports of parts are in the way', async (t) => {
  const folder = temporaryFolder(t)
  writeFileSync(join(folder, 'simulate-1-of-1.json'), partWith({}))
  writeFileSync(join(folder, 'merged.json'), '{"format": "zoospec-mer')
  writeFileSync(join(folder, 'simulation-7.json'), '{"seed"')
  t.is((await run(merge as Command, folder)).code, 0)
  writeFileSync(join(folder, 'simulate-1-of-1.json'), '')
  await t.throwsAsync(run(merge as Command, folder), {
    message: /simulate-1-of-1\.json is damaged: .*\. Copy it again, or run its part again/,
  })
})

test('folders without reports, and with damaged or mixed ones, are refused', async (t) => {
  const folder = temporaryFolder(t)
  await t.throwsAsync(run(merge as Command, folder), {
    instanceOf: InputError,
    message: /has no reports of parts/,
  })
  await t.throwsAsync(run(merge as Command, join(folder, 'none')), { message: /is not a directory/ })
  const report = (seeds: string, number: number) =>
    JSON.stringify({
      format: 'zoospec-part/1',
      run: { verb: 'simulate', flags: { seeds }, files: {} },
      part: { number, of: 2 },
      state: 'done',
      pieces: 'seeds',
      planned: 1,
      ran: 1,
      findings: [],
      reached: [],
      seconds: 1,
    })
  writeFileSync(join(folder, 'a.json'), report('1', 1))
  writeFileSync(join(folder, 'b.json'), report('2', 2))
  await t.throwsAsync(run(merge as Command, folder), { message: /parts of different runs/ })
  writeFileSync(join(folder, 'b.json'), report('1', 2).slice(0, 40))
  await t.throwsAsync(run(merge as Command, folder), { message: /b\.json is damaged/ })
  writeFileSync(join(folder, 'b.json'), `\ufeff${report('1', 2)}`)
  t.is((await run(merge as Command, folder)).code, 0)
  t.true(readdirSync(folder).includes('merged.json'))
  t.like(JSON.parse(readFileSync(join(folder, 'merged.json'), 'utf8')), { format: 'zoospec-merged/1' })
})
