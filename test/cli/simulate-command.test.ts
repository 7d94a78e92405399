/** `zoospec simulate`: runs, schedules from a file, and errors. */
// runner: computes, large
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { main as simulate } from '../../src/cli/simulate/simulate-command.js'
import { UsageError } from '../../src/cli/usage.js'
import { drawSchedule } from '../../src/simulate/ensemble/draw-schedule.js'
import { scheduleText } from '../../src/simulate/ensemble/schedule-file.js'
import { temporaryFile, temporaryFolder } from '../support/folders.js'
import { runCliCommand } from '../support/output.js'

/** What a run of the command prints, and its exit code. */
const run = (...args: readonly string[]) => runCliCommand((output) => simulate(args, output))

test('seeds are run one after the other, and added up', async (t) => {
  const { text, code } = await run('--seed', '5', '--seeds', '2', '--minutes', '1')
  t.is(code, 0)
  const lines = text.trim().split('\n')
  t.is(lines.length, 3)
  t.regex(lines[0]!, /^seed 5: no rule broken; \d+ faults, \d+ elections, \d+ writes, \d+ answers, \d+ reads/)
  t.regex(lines[2]!, /^2 runs, no rule broken: 0\.0\d simulated hours in \d/)
})

test('a schedule file runs with the servers’ logs, or as JSON', async (t) => {
  const file = temporaryFile(
    t,
    's.json',
    scheduleText(drawSchedule(3, { servers: 3, observers: 0, clients: 2, duration: 10_000 })),
  )
  const logged = await run('--schedule', file, '--log')
  t.is(logged.code, 0)
  t.regex(logged.text, /server \d info: leading: in sync with a quorum/)
  const { text } = await run('--schedule', file, '--json')
  t.like(JSON.parse(text), { seed: 3, violation: null })
})

test('PROOF-12, PROOF-55: --proof reports how far a run was compared with the proof', async (t) => {
  const fault = { type: 'reconfigure', voters: [1, 2], observers: [3], moved: [] } as const
  const schedule = {
    seed: 1,
    servers: 3,
    observers: 1,
    clients: 2,
    duration: 5000,
    faults: [{ at: 2000, fault }, { at: 4500, fault: { type: 'wipe', sid: 4, for: 100 } } as const],
  }
  const { code, text } = await run(
    '--schedule',
    temporaryFile(t, 's.json', scheduleText(schedule)),
    '--proof',
  )
  t.is(code, 0)
  t.regex(
    text,
    /within the proof: \d+ steps, .*, 1 reconfigs; the rest is not compared: at 4.500 s, server 4 loses its disk/,
  )
})

test('a fault of a configuration is refused without reconfigs', async (t) => {
  await t.throwsAsync(run('--faults', 'loseConfig'), { message: /expected reconfigure too/ })
})

test('clients use recipes, and their story is a part of the log', async (t) => {
  const file = join(temporaryFolder(t), 's.json')
  const schedule = { seed: 1, servers: 3, observers: 0, clients: 2, duration: 2000, faults: [] }
  writeFileSync(file, scheduleText({ ...schedule, recipes: ['lock'] }))
  const { code, text } = await run('--schedule', file, '--log')
  t.is(code, 0)
  t.regex(text, /^ +\d\.\d{3} s {2}client1 {2}has the lock with token 0x/m)
  writeFileSync(file, scheduleText({ ...schedule, recipes: ['bridge'] }))
  await t.throwsAsync(run('--schedule', file), {
    message: /s\.json: recipes\[0\] must be one of lock, shared-lock.* found "bridge"/,
  })
})

test('an error is reported with its place', async (t) => {
  const folder = temporaryFolder(t)
  const file = join(folder, 's.json')
  writeFileSync(file, '{"seed":1,"servers":3,"observers":0,"clients":1,"duration":1000,"faults":[{"at":-1}]}')
  const said = async (...args: readonly string[]) =>
    (await t.throwsAsync(() => run(...args), { instanceOf: UsageError })).message
  t.regex(await said('--schedule', file), /s\.json: faults\[0\]\.at must be .* found -1$/)
  await t.throwsAsync(() => run('--schedule', join(folder, 'none.json')), {
    message: /none\.json: there is no such file/,
  })
  t.regex(await said('--seeds', '2', '--log'), /^--log is for one run/)
  t.regex(await said('--schedule', file, '--seed', '2'), /^--seed can't be combined with --schedule/)
  t.regex(await said('--faults', 'crash,flood'), /^--faults has "flood"; expected names of crash, powerLoss/)
  t.regex(
    await said('--recipes', 'lock,bridge'),
    /^--recipes has "bridge"; expected names of lock, shared-lock/,
  )
  t.regex(await said('--servers', '1'), /^--servers is 1, too few for an ensemble/)
  t.is(await said('--servers', '0'), '--servers is "0"; expected a whole number of 1 to 9')
  t.is(await said('--minutes', '1.5'), '--minutes is "1.5"; expected a whole number of 1 to 100000')
})

test('--liveness reports what it has exercised, and refuses flags that do not fit', async (t) => {
  const { text, code } = await run('--liveness', '--clients', '1', '--faults', 'hungDisk')
  t.is(code, 0)
  t.regex(text, /quorum: \d, \d; permanent faults: hungDisk; probes: bulkWriter/)
  t.regex(text, /exercised: [1-9]\d* hung fsyncs, 0 dropped connections/)
  t.regex(text, /timed: \d+ rounds of writes \(longest wait: \d+ ticks?\), \d+ expiries/)
  await t.throwsAsync(run('--faults', 'hungDisk'), { instanceOf: UsageError, message: /needs --liveness/ })
  for (const other of [['--overload'], ['--recipes', 'lock'], ['--faults', 'reconfigure']])
    await t.throwsAsync(run('--liveness', ...other), { instanceOf: UsageError, message: /can't be combined/ })
})
