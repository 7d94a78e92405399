/** `zoospec check --cluster`: processes that share the states, with a broker and a process that are lost on the way. */
// runner: alone
import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { freePort } from '../../src/base/io/free-ports.js'
import { cliPath } from '../support/cli.js'
import { temporaryFolder } from '../support/folders.js'
import { hasRedis, startRedis } from '../support/redis.js'
import { atNight, ifInstalled } from '../support/skips.js'

const onRedis = ifInstalled(hasRedis, 'redis-server', test.serial)
/** Minutes of work. */
const onRedisAtNight = atNight(onRedis)
const bounds = '--model ensemble --servers 3 --epochs 2 --transactions 1 --crashes 1'.split(' ')
/** Minutes of work, for runs that are interrupted. */
const endless = '--epochs 3 --transactions 2 --crashes 2'.split(' ')
/** Four million states: their table is a large part of a process's memory. */
const large = '--crashes 2 --no-symmetry'.split(' ')

interface Run {
  readonly process: ChildProcess
  readonly ended: Promise<{ readonly code: number | null; readonly text: string }>
  readonly errors: () => string
}

function check(...args: readonly string[]): Run {
  // Newer Nodes let the young generation grow by over 100 MB, at times that vary from run to run.
  const process_ = spawn(process.execPath, ['--max-semi-space-size=8', cliPath, 'check', ...bounds, ...args])
  let [text, errors] = ['', '']
  process_.stdout.on('data', (more) => (text += String(more)))
  process_.stderr.on('data', (more) => (errors += String(more)))
  const ended = new Promise<{ code: number | null; text: string }>((resolve) =>
    process_.on('close', (code) => resolve({ code, text })),
  )
  return { process: process_, ended, errors: () => errors }
}

const facts = (json: string) => {
  const { verdict, generated, distinct, depth, levels } = JSON.parse(json) as Record<string, unknown>
  return { verdict, generated, distinct, depth, levels }
}

onRedis('two processes come to the result of one (Debian: redis-server)', async (t) => {
  const port = await freePort()
  const redis = await startRedis(port)
  t.teardown(() => redis.kill())
  const small = ['--json', '--crashes', '0']
  const shared = [...small, '--cluster', `redis://127.0.0.1:${port}`]
  const runs = [check(...small), check(...shared, '--shard', '1/2'), check(...shared, '--shard', '2/2')]
  const [alone, first, second] = await Promise.all(runs.map(({ ended }) => ended))
  t.deepEqual([first!.code, second!.code], [0, 0], runs.map(({ errors }) => errors()).join('\n'))
  t.deepEqual(facts(first!.text), facts(alone!.text))
})

onRedisAtNight(
  'four processes come to the result of one, though one is killed and the broker restarts (Debian: redis-server)',
  async (t) => {
    t.timeout(900_000)
    const folder = temporaryFolder(t)
    const port = await freePort()
    let redis = await startRedis(port)
    t.teardown(() => redis.kill())
    const shared = ['--json', '--cluster', `redis://127.0.0.1:${port}`, '--checkpoint', folder]
    const start = (part: number) => check(...shared, '--shard', `${part}/4`)
    const parts = [1, 2, 3, 4].map(start)
    t.teardown(() => parts.forEach((part) => part.process.kill('SIGKILL')))
    while (!existsSync(join(folder, 'ensemble/part-2'))) await sleep(100)
    await sleep(1000)
    parts[1]!.process.kill('SIGKILL')
    parts[1] = start(2)
    await sleep(1500)
    // A part that starts after the end would wait for the next run.
    if (parts[0]!.process.exitCode !== null) return t.fail('the run has ended before its faults')
    redis.kill('SIGKILL')
    redis = await startRedis(port)
    const ends = await Promise.all(parts.map(({ ended }) => ended))
    t.deepEqual(
      ends.map(({ code }) => code),
      [0, 0, 0, 0],
      parts.map(({ errors }) => errors()).join('\n'),
    )
    const alone = await check('--json', '--workers', '1').ended
    t.deepEqual(facts(ends[0]!.text), facts(alone.text))
  },
)

onRedisAtNight('four processes finish what one of their size can not (Debian: redis-server)', async (t) => {
  t.timeout(900_000)
  const port = await freePort()
  const redis = await startRedis(port)
  t.teardown(() => redis.kill())
  // The memory of a process depends on the code and on Node, so the limit is measured. A part needs about 80 % of the whole.
  const unlimited = await check('--json', '--workers', '1', ...large).ended
  const { memoryBytes } = JSON.parse(unlimited.text) as { memoryBytes: number }
  const limited = [...large, '--max-memory', String(Math.round((0.9 * memoryBytes) / 1e6))]
  const alone = await check('--json', '--workers', '1', ...limited).ended
  t.regex((JSON.parse(alone.text) as { stopped: string }).stopped, /the memory is full/)
  const parts = Array.from({ length: 4 }, (_, at) =>
    check('--json', ...limited, '--cluster', `redis://127.0.0.1:${port}`, '--shard', `${at + 1}/4`),
  )
  const [first] = await Promise.all(parts.map(({ ended }) => ended))
  t.like(JSON.parse(first!.text), { verdict: 'holds', exhausted: true }, parts[0]!.errors())
  t.deepEqual(facts(first!.text), facts(unlimited.text))
})

onRedis('a process with other bounds is refused (Debian: redis-server)', async (t) => {
  const port = await freePort()
  const redis = await startRedis(port)
  t.teardown(() => redis.kill())
  const cluster = ['--cluster', `redis://127.0.0.1:${port}`]
  const first = check(...cluster, '--shard', '1/2')
  t.teardown(() => first.process.kill('SIGKILL'))
  const other = check(...cluster, '--shard', '2/2', '--crashes', '2')
  const { code } = await other.ended
  t.is(code, 2)
  t.regex(other.errors(), /part 2 can't take part in the run of part 1: crashes is 2, there 1/)
})

onRedisAtNight(
  'part 1 can be interrupted while another part is stopped (Debian: redis-server)',
  async (t) => {
    t.timeout(120_000)
    const port = await freePort()
    const redis = await startRedis(port)
    t.teardown(() => redis.kill())
    const [first, second] = [1, 2].map((part) =>
      check('--json', ...endless, '--cluster', `redis://127.0.0.1:${port}`, '--shard', `${part}/2`),
    ) as [Run, Run]
    t.teardown(() => second.process.kill('SIGKILL'))
    // They explore a level.
    while (!first.errors().includes('distinct')) await sleep(100)
    second.process.kill('SIGSTOP')
    while (!first.errors().includes('waiting for part 2 of 2')) await sleep(100)
    first.process.kill('SIGINT')
    const { code, text } = await first.ended
    t.is(code, 3)
    t.like(JSON.parse(text), { verdict: 'unfinished', stopped: 'interrupted' })
  },
)

onRedis("a part 1 that loses its Redis server's memory ends (Debian: redis-server)", async (t) => {
  t.timeout(120_000)
  const port = await freePort()
  const redis = await startRedis(port, ['--maxmemory', '1'])
  t.teardown(() => redis.kill())
  const first = check('--cluster', `redis://127.0.0.1:${port}`, '--shard', '1/2')
  t.is((await first.ended).code, 2)
  t.regex(first.errors(), /Raise its maxmemory/)
})

onRedisAtNight(
  'a checkpoint of other bounds is refused with the way out (Debian: redis-server)',
  async (t) => {
    t.timeout(120_000)
    const folder = temporaryFolder(t)
    const port = await freePort()
    const redis = await startRedis(port)
    t.teardown(() => redis.kill())
    const start = (...flags: readonly string[]) =>
      check(...flags, '--cluster', `redis://127.0.0.1:${port}`, '--shard', '1/1', '--checkpoint', folder)
    const first = start(...endless)
    while (!existsSync(join(folder, 'ensemble/part-1'))) await sleep(100)
    await sleep(1000)
    first.process.kill('SIGINT')
    t.is((await first.ended).code, 3)
    const second = start()
    t.is((await second.ended).code, 2)
    t.regex(second.errors(), /ensemble\/part-1\/. has request .*\nTo start over, choose another folder/)
  },
)
