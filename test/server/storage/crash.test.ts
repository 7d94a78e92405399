/**
 * A server process under load, killed at random and restarted: every acknowledged write survives. `CRASH_ROUNDS=50` (npm run
 * crash) repeats it; SEED replays one.
 */
// runner: large
import { spawn, type ChildProcess } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { openAcl } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/recording-client.js'
import { Random } from '../../../src/base/random/random.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { cliPath } from '../../support/cli.js'
import { temporaryFolder } from '../../support/folders.js'
import { seed } from '../../support/runs.js'
import { withSlashes } from '../../support/with-slashes.js'

const rounds = Number(process.env['CRASH_ROUNDS'] ?? 4)
const outstanding = 40

async function start(file: string): Promise<{ child: ChildProcess; port: number }> {
  const args = [cliPath, 'serve', file, '--client-port', '0']
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  let text = ''
  const port = await new Promise<number>((found, fail) => {
    child.stdout.on('data', (bytes: Buffer) => {
      text += bytes.toString()
      const serving = /"port":(\d+).*"msg":"serving"/.exec(text)
      if (serving !== null) found(Number(serving[1]))
    })
    child.on('close', () => fail(new Error(`the server did not start:\n${text}`)))
  })
  return { child, port }
}

/** Writes without pause until the connection closes, and reports each acknowledged write. */
async function load(client: Client, round: number, acknowledged: Map<string, string>): Promise<void> {
  const lane = async (number: number) => {
    for (let turn = 0; ; turn++) {
      const path = `/r${round}-${number}-${turn >> 1}`
      const value = `${round}.${turn}`
      const data = Buffer.from(value)
      const reply =
        turn % 2 === 0
          ? await client.request({ op: 'create', path, data, acl: openAcl, flags: 0 })
          : await client.request({ op: 'setData', path, data, version: -1 })
      if (reply.err !== 0) throw new Error(`${path}: error ${reply.err}`)
      acknowledged.set(path, value)
    }
  }
  const lanes = await Promise.allSettled(Array.from({ length: outstanding }, (_, number) => lane(number)))
  for (const { reason } of lanes as PromiseRejectedResult[]) {
    if (/: error /.test(String(reason))) throw reason
  }
}

/** The acknowledged writes that are missing: the path is gone, or has neither their value nor that of the pending write. */
async function missing(port: number, acknowledged: ReadonlyMap<string, string>): Promise<string[]> {
  const client = await connectClient({ port })
  const lost: string[] = []
  const checks = [...acknowledged].map(async ([path, value]) => {
    const { result } = await client.request({ op: 'getData', path, watch: false })
    const found = result?.op === 'getData' ? Buffer.from(result.data ?? []).toString() : undefined
    const [round, turn] = value.split('.').map(Number) as [number, number]
    if (found !== value && found !== `${round}.${turn + 1}`) lost.push(`${path}: ${value}, found ${found}`)
  })
  await Promise.all(checks)
  await client.close()
  return lost
}

test(`killed at random moments, ${rounds} times, a server keeps every acknowledged write (seed ${seed})`, async (t) => {
  t.timeout(20_000 * (rounds + 1))
  const random = new Random(seed)
  const dataDir = temporaryFolder(t)
  const file = join(dataDir, 'zoo.cfg')
  // Snapshots and purges happen under load too.
  writeFileSync(
    file,
    `dataDir=${withSlashes(dataDir)}\nclientPortAddress=127.0.0.1\nsnapCount=500\npreAllocSize=256\n`,
  )
  const acknowledged = new Map<string, string>()
  for (let round = 0; round < rounds; round++) {
    const { child, port } = await start(file)
    t.teardown(() => void child.kill('SIGKILL'))
    const ended = new Promise((done) => child.on('close', done))
    const before = acknowledged.size
    const client = await connectClient({ port })
    const writing = load(client, round, acknowledged)
    // However busy the machine is: at least one write first.
    while (acknowledged.size === before) await new Promise((wake) => setTimeout(wake, 5))
    await new Promise((wake) => setTimeout(wake, random.part() * 250))
    child.kill('SIGKILL')
    await writing
    await ended
  }
  const { child, port } = await start(file)
  t.deepEqual(await missing(port, acknowledged), [])
  const ended = new Promise<number | null>((done) => child.on('close', done))
  child.kill('SIGTERM')
  // Windows has no signals: it kills the process.
  t.is(await ended, process.platform === 'win32' ? null : 0)
})
